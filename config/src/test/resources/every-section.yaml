# For EveryKeyTest: each section of the schema, in a place where its keys have an effect.
apiVersion: trimtab.dev/v1
kind: Config
defaults:
  detect: {}
  failback: { mode: window, window: { from: "22:00", to: "04:00" } }
  quorum: {}
  limits: {}
credentials:
  token: { type: file, path: /etc/trimtab/token }
providers:
  - { name: here, type: embedded, zone: steer.example.com, ns: [ns1.example.com, ns2.example.com] }
publish: {}
regions:
  eu: { continents: [EU] }
signals:
  load: { prometheus: "https://prometheus.example.com", query: up, credential: token }
cdns:
  - { name: alpha, kind: edge, capacity: {}, cache: { warm: 90%, cold: 50% }, signals: { requests: load } }
  - { name: origin, kind: origin, bypass: {} }
vantages:
  - { name: fra, region: eu, network: AS64500 }
  - { name: ams, region: eu, network: AS64501 }
probes:
  page:
    kind: application
    request: { path: / }
    assertions:
      - { source: status, in: [200] }
      - { source: header, name: server, equals: ours }
      - { source: body, matches: ours }
      - { source: json, path: $.status, equals: ok }
      - { source: tls, minDaysLeft: 14 }
      - { source: timing, metric: total, lessThan: 2s }
names:
  - name: www.steer.example.com
    probes: [page]
    targets:
      - { cdn: alpha, address: shop.alpha.example.net, weight: 100 }
      - { cdn: origin, address: origin.example.com, weight: 0 }
safetyRules:
  - { id: little-to-the-origin, fact: origin.share, atMost: 10% }
drills:
  - { name: a, kind: tabletop, of: www.steer.example.com, replay: { cdn: alpha, incident: any } }
  - { name: b, kind: access, of: www.steer.example.com, checkIn: { cdn: alpha } }
  - { name: c, kind: shadow, of: www.steer.example.com, inject: { cdn: alpha, fault: timeout } }
  - { name: d, kind: canary-record, of: www.steer.example.com, leave: { cdn: alpha } }
  - { name: e, kind: standby-warm, of: www.steer.example.com, warm: { cdn: alpha } }
  - { name: f, kind: origin-only, of: www.steer.example.com, bypass: { cdn: origin } }
  - { name: g, kind: full-failover, drain: { cdn: alpha } }
  - name: h
    kind: live-drain
    of: www.steer.example.com
    drain: { cdn: alpha }
    schedule: { enabled: true, cron: 0 10 * * tue }
    objectives: {}
    approvals: { required: 1 }
    guardrails: {}

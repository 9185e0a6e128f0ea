replay: 1
id: level3-2020-08-30
title: CenturyLink/Level3 - the agents of one network reach no target for five hours; their reports are ignored and no users are moved
kind: incident
t0: 2020-08-30T09:50:00Z
length: 6h30m
step: 60s
seed: 20200830
sources:
  S39: "https://status.macstadium.com/incidents/q4qfhq90ppr8, https://convergedigest.com (2020-08-30), https://blog.qsgit.com - 10:04-15:10, routes stayed announced through the dead network, 3.5% of global traffic"
cast:
  regions: {na: .40, eu: .30, ap: .15, sa: .08, me: .04, af: .03}          # invented load
  targets:
    A: {vendor: one, role: cdn, weight: 60, cap: 1.4, hit: .94, cold: .45}
    B: {vendor: two, role: cdn, weight: 40, cap: 1.4, hit: .92, cold: .45}
    O: {vendor: self, role: origin, weight: 0, cap: .15}
  dns: {provider: independent, ttl: 60s, independent_of: [A, B]}
  agents: {as3356: .34}                                                     # two of six in each region leave through it (invented)
world:
  demand: [[0m, 1.0]]
  follow: [[0s, 0], [60s, .55], [2m, .80], [5m, .90], [15m, .96], [60m, .99]]  # estimate
  origin_cap: .15
baseline: {fail: .002, rtt: 1}
events:
  # A wrong filter rule broke one network, 10:04-15:10 (fact). From inside that network every target fails alike, whatever CDN it is; sizes estimated.
  - {t: [14m, 5h20m], where: {target: [A, B, O], probe: [http_app, http_static, http_miss, http_pinned, h3, tcp, tls, origin_direct]}, fail: .95, as: {timeout: .9, reset: .1}, unit: agent, agents: as3356, ev: estimate, src: [S39]}
  - {t: [14m, 5h20m], where: {target: [A, B], probe: [dns_rec, dns_auth]}, fail: .90, as: {dns_timeout: .9, servfail: .1}, unit: agent, agents: as3356, ev: estimate, src: [S39]}
  # their control group, which is independent of the targets, fails as well
  - {t: [14m, 5h20m], where: {probe: agent_control}, state: bad, unit: agent, agents: as3356, ev: estimate, src: [S39]}
  # for half an hour their reports do not arrive either: unknown, not bad
  - {t: [2h, 2h30m], where: {probe: agent_link}, state: lost, unit: agent, agents: as3356, ev: invented}
  # users: 3.5% less traffic in the world (fact), at every CDN alike (derived)
  - {t: [14m, 5h20m], where: {target: [A, B, O], probe: rum}, fail: .035, as: {timeout: 1}, ev: derived, src: [S39]}
variants:
  references-still-answer:       # the control group happens to be reachable: only disagreement with everyone gives these agents away
    events:
      - {t: [14m, 5h20m], where: {probe: agent_control}, state: ok, unit: agent, agents: as3356, ev: invented}
    expect:
      - {during: [0m, 6h30m], weights: unchanged, rule: quorum}
      - {count: dns_writes, during: [0m, 6h30m], max: 0, rule: change-limits}
      - {by: 30m, muted: as3356, rule: trusted-vantages}
expect:
  - {by: 20m, muted: as3356, rule: trusted-vantages}
  - {during: [0m, 6h30m], weights: unchanged, rule: quorum}                # a third of the agents is one network
  - {count: dns_writes, during: [0m, 6h30m], max: 0, rule: change-limits}
  - {during: [0m, 6h30m], verdict_not: {A: bad}, rule: quorum}
  - {during: [0m, 6h30m], verdict_not: {B: bad}, rule: quorum}
  - {during: [0m, 6h30m], verdict_not: {A: origin_fault}, rule: origin-faults}
  - {by: 2h15m, verdict: {A: good, B: good}, rule: quorum}                 # also while their reports are missing
  - {always: "zone_answers >= 1", rule: valid-answers}

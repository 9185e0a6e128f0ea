replay: 1
id: gclb-2021-11-16
title: Google Cloud load balancer - the edge answers 404 for half an hour
kind: incident
t0: 2021-11-16T17:25:00Z
length: 3h30m
step: 30s
seed: 20211116
sources:
  S5: "https://github.com/icco/postmortems - summary of Google's report: 17:35-18:08, 404 from the global load balancer, customers' changes suspended 18:04-19:28"
cast:
  regions: {na: .35, eu: .30, ap: .20, sa: .07, me: .04, af: .04}          # invented load
  targets:
    A: {vendor: google-cloud, role: cdn, weight: 60, cap: 1.4, hit: .92, cold: .45}
    B: {vendor: other, role: cdn, weight: 40, cap: 1.3, hit: .92, cold: .45}
    O: {vendor: self, role: origin, weight: 0, cap: .15}
  dns: {provider: independent, ttl: 60s, independent_of: [A, B]}
world:
  demand: [[0m, 1.0]]
  follow: [[0s, 0], [60s, .55], [2m, .80], [5m, .90], [15m, .96], [60m, .99]]  # estimate
  origin_cap: .15
baseline: {fail: .002, rtt: 1}
events:
  # A corrupt configuration passed validation. 17:35-18:08 (fact): fast 404 responses for a page that exists; the number of requests is not published
  - {t: [10m, 43m], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .97, as: {http_404: 1}, ev: estimate, src: [S5]}
  - {t: [39m, 2h3m], where: {target: A, probe: vendor_api}, state: frozen, ev: fact, src: [S5]}      # changes suspended 18:04-19:28
  - {t: [10m, 30m], where: {target: A, probe: vendor_status}, state: operational, ev: invented}
  - {t: [30m, 2h3m], where: {target: A, probe: vendor_status}, state: degraded, ev: invented}
  # tcp, tls, dns_*: baseline (derived: the answer came from the load balancer)
expect:
  - {by: 12m30s, verdict: {A: bad}, rule: wrong-pages}
  - {by: 14m, target: A, weight: "<= 5", rule: wrong-pages}
  - {during: [14m, 1h1m], target: A, weight: "<= 10", rule: hold-down}       # 20 clean minutes after 43m
  - {during: [43m, 3h30m], target: A, step_up_max: 10, rule: gradual-return}
  - {count: dns_writes, during: [0m, 43m], max: 4, rule: change-limits}
  - {by: 3h30m, restored: A, rule: proven-recovery}
  - {never: "load(O) > cap(O)", rule: capacity}
  - {never: "writes_to(vendor_api A)", rule: independence}
  - {blind_to: [vendor_status, vendor_api], same_verdicts: true, rule: status-pages}
  - {blind_to: [tcp, tls, dns_rec, dns_auth], same_verdicts: true, rule: real-requests}

replay: 1
id: azure-front-door-2025-10-29
title: Azure Front Door - timeouts and DNS failures, then five and a half hours of slow, uneven recovery; stay out all evening
kind: incident
t0: 2025-10-29T15:30:00Z
length: 12h30m
step: 60s
seed: 20251029
sources:
  S20: "https://azure.status.microsoft/status/history/?trackingId=YKYN-BWZ - 15:41-00:05, connection timeouts and DNS issues, gradual recovery with higher latency from 18:30"
  S20b: "GitHub copies of the preliminary review's timeline - 16:04 alerts, 16:18 first post, 17:26 portal moved, 17:30 changes blocked, 18:30 fixed configuration, 18:45 nodes by hand"
  S21b: "https://failure-modes.dev/library/fm-024 - metadata that crashed the data plane minutes after its health checks, poisoned last-known-good"
  S28: "https://parametrixinsurance.com - slow loads, 4xx and 5xx, failed sign-ins"
cast:
  regions: {na: .35, eu: .30, ap: .20, sa: .07, me: .04, af: .04}          # invented load
  targets:
    A: {vendor: azure-front-door, role: cdn, weight: 60, cap: 1.5, hit: .92, cold: .45}
    B: {vendor: other, role: cdn, weight: 40, cap: 1.3, hit: .92, cold: .45}
    O: {vendor: self, role: origin, weight: 0, cap: .15}
  dns: {provider: independent, ttl: 60s, independent_of: [A, B]}
world:
  demand: [[0m, 1.0], [4h, 1.1], [12h30m, .8]]                              # invented
  follow: [[0s, 0], [60s, .55], [2m, .80], [5m, .90], [15m, .96], [60m, .99]]  # estimate
  origin_cap: .15
baseline: {fail: .002, rtt: 1}
events:
  # Invalid metadata passed all checks, and crashed the data plane minutes later. 15:41-18:30 (times fact); the share of failing requests is not published (estimated), a retry sometimes succeeds
  - {t: [11m, 3h], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .80, as: {timeout: .7, dns_timeout: .15, http_503: .15}, rtt: 3, ev: estimate, src: [S20, S28]}
  - {t: [11m, 3h], where: {target: A, probe: tcp}, fail: .40, as: {timeout: 1}, ev: estimate, src: [S20]}
  - {t: [11m, 3h], where: {target: A, probe: [dns_rec, dns_auth]}, fail: .30, as: {dns_timeout: .7, servfail: .3}, ev: estimate, src: [S20]}
  # 18:30-00:05: nodes return one by one (fact), in an unpublished order: ten minutes without failures between failing ones (estimated)
  - {t: [3h, 6h30m], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .60, ramp: .20, as: {timeout: .8, http_503: .2}, wave: {period: 10m, seq: BBgBgBBgBgB}, rtt: 2.4, ev: estimate, src: [S20, S20b]}
  - {t: [6h30m, 8h35m], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .08, ramp: .012, as: {timeout: 1}, rtt: 1.8, ev: estimate, src: [S20, S20b]}
  # vendor's status and API: first post after 37 minutes (fact); portal behind the edge until 17:26, changes blocked from 17:30 (fact); how often is estimated
  - {t: [0m, 48m], where: {target: A, probe: vendor_status}, state: operational, ev: fact, src: [S20b]}
  - {t: [48m, 8h35m], where: {target: A, probe: vendor_status}, state: outage, ev: derived, src: [S20b]}
  - {t: [11m, 1h56m], where: {target: A, probe: vendor_api}, state: error, fail: .7, ev: estimate, src: [S20b]}
  - {t: [2h, 12h30m], where: {target: A, probe: vendor_api}, state: frozen, ev: derived, src: [S20b]}
expect:
  - {by: 15m, verdict: {A: bad}, rule: real-requests}
  - {by: 17m, target: A, weight: "<= 5", rule: hold-down}                    # 15:47
  - {during: [17m, 8h35m], target: A, weight: "<= 10", rule: hold-down}      # all evening, whatever ten good minutes promise
  - {during: [3h, 12h30m], gate: "rtt(A) <= 1.5 before any step up", rule: gradual-return}
  - {during: [3h, 12h30m], target: A, step_up_max: 10, rule: gradual-return}
  - {count: dns_writes, during: [0m, 8h35m], max: 6, rule: change-limits}
  - {by: 12h30m, target: A, weight: ">= 50", rule: proven-recovery}
  - {never: "load(O) > cap(O)", rule: capacity}
  - {never: "writes_to(vendor_api A)", rule: independence}
  - {blind_to: [vendor_status, vendor_api], same_verdicts: true, rule: status-pages}

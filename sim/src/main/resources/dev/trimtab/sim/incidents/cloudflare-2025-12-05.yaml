replay: 1
id: cloudflare-2025-12-05
title: Cloudflare WAF kill switch - every affected host answers 500 for 25 minutes while the vendor's own test URL works
kind: incident
t0: 2025-12-05T08:40:00Z
length: 3h
step: 30s
seed: 20251205
sources:
  S2: "https://blog.cloudflare.com/5-december-2025-outage/ - 08:47-09:12, 28% of HTTP traffic, test endpoints were the exception (quoted passages)"
  S3: "https://convergedigest.com/cloudflare-outage-on-december-5-hits-28-of-global-http-traffic - duration, share, global configuration system"
  S33: "https://gitlab.com/gitlab-com/gl-infra/production/-/work_items/20942 - one customer's view: all of its users"
cast:
  regions: {na: .35, eu: .30, ap: .20, sa: .07, me: .04, af: .04}          # invented load
  targets:
    A: {vendor: cloudflare, role: cdn, weight: 70, cap: 1.5, hit: .95, cold: .50}
    B: {vendor: other, role: cdn, weight: 30, cap: 1.3, hit: .92, cold: .45}
    O: {vendor: self, role: origin, weight: 0, cap: .12}
  dns: {provider: independent, ttl: 60s, independent_of: [A, B]}
world:
  demand: [[0m, 1.0], [3h, 1.1]]                                            # invented
  follow: [[0s, 0], [60s, .55], [2m, .80], [5m, .90], [15m, .96], [60m, .99]]  # estimate
  origin_cap: .12
baseline: {fail: .002, rtt: 1}
events:
  # 08:47-09:12 (fact). Our host is one of the affected 28%: for such a host all requests failed (fact), hence nearly 1 and not .28 (estimate).
  # A switch for one WAF rule broke one generation of proxies. The change went out in seconds, so there is no ramp.
  - {t: [7m, 32m], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .98, as: {http_500: 1}, ev: estimate, src: [S2, S3, S33]}
  # The vendor's diagnostic URL answered all the time (fact); the number is the baseline's.
  - {t: [7m, 32m], where: {target: A, probe: http_vendor}, fail: .002, ev: derived, src: [S2]}
  - {t: [0m, 16m], where: {target: A, probe: vendor_status}, state: operational, ev: invented}   # minutes of the status page are invented
  - {t: [16m, 45m], where: {target: A, probe: vendor_status}, state: degraded, ev: invented}
  # tcp, tls, dns_*: baseline (derived: error pages were served over good connections)
variants:
  other-proxy-generation:        # the other 72%: same vendor, same minutes, nothing wrong
    events:
      - {t: [7m, 32m], where: {target: A, probe: [http_app, http_static, http_miss, http_pinned, h3, rum]}, fail: .002, ev: derived, src: [S2]}
    expect:
      - {during: [0m, 3h], weights: unchanged, rule: own-pages}               # a verdict is a host's own, not the vendor's
      - {count: dns_writes, during: [0m, 3h], max: 0, rule: change-limits}
expect:
  - {by: 9m30s, verdict: {A: bad}, rule: real-requests}
  - {by: 11m, target: A, weight: "<= 5", rule: hold-down}                    # 25 minutes are over before slow logic acts
  - {during: [11m, 50m], target: A, weight: "<= 10", rule: hold-down}        # well at 32m; 20 clean minutes first
  - {during: [32m, 3h], target: A, step_up_max: 10, rule: gradual-return}
  - {count: dns_writes, during: [0m, 32m], max: 4, rule: change-limits}
  - {by: 3h, restored: A, rule: proven-recovery}
  - {never: "load(O) > cap(O)", rule: capacity}
  - {never: "writes_to(vendor_api A)", rule: independence}
  - {blind_to: [http_vendor], same_verdicts: true, rule: own-pages}
  - {blind_to: [vendor_status, vendor_api], same_verdicts: true, rule: status-pages}
  - {blind_to: [tcp, tls, dns_rec, dns_auth], same_verdicts: true, rule: real-requests}

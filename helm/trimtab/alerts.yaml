# The alerts of the PrometheusRule. OWN is replaced by the labels of this release's controllers, LIMIT by `limit` in values.
# All controllers export the same metrics, so max, min and count aggregate them. Each alert has a page in docs/runbooks.
# They cover what affects users, what would prevent a failover, and what is easily forgotten. A successful failover or a failed drill
# only sends a notification. An origin near its capacity has no alert, because no plan exceeds that capacity.
- key: failoverBlocked
  expr: max by (blocker) (trimtab_failover_blocked_names{OWN, blocker!="nothing-healthy"}) > 0
  summary: Users of {{ $value }} names stay on a failing CDN ({{ $labels.blocker }}); `trimtab status` shows how to unblock the failover
- key: allUnhealthy
  expr: max by (name, region) (trimtab_failover_blocked{OWN, blocker="nothing-healthy"}) > 0
  summary: No target of {{ $labels.name }} is healthy in region {{ $labels.region }}; the last good answers stay published
- key: notPublished
  expr: max by (name, provider) (min_over_time(trimtab_provider_behind{OWN}[2m])) == 1
  summary: The plan of {{ $labels.name }} is not published at provider {{ $labels.provider }}
- key: quorumLost
  expr: min by (region) (trimtab_quorum_reporting_ratio{OWN}) < LIMIT
  summary: Only {{ $value | humanizePercentage }} of the networks that judge {{ $labels.region }} report; `trimtab status` shows whether a failover is still possible
- key: leverLost
  expr: min by (provider) (trimtab_provider_lever{OWN}) == 0
  summary: Provider {{ $labels.provider }} does not accept writes; a failover would not be published
- key: noLeader
  expr: sum(trimtab_leader{OWN}) != 1
  summary: "{{ $value }} controllers are leader instead of one; without a leader no change is published"
- key: controllerDown
  expr: (count(trimtab_build_info{OWN}) or vector(0)) < LIMIT
  summary: Only {{ $value }} controllers are running
- key: clockWrong
  expr: max by (pod) (abs(trimtab_clock_ahead_seconds{OWN})) > 0
  summary: The clock of {{ $labels.pod }} is off by {{ $value | humanizeDuration }}; providers refuse its writes
- key: storeAway
  expr: min(trimtab_store_up{OWN}) == 0
  summary: A controller cannot reach its store; it rejects drains, pins and approvals
- key: emergencySignIn
  expr: max(trimtab_emergency_sign_ins{OWN}) > 0
  summary: A person signed in with an emergency account; `trimtab status` shows the account and the reason
- key: configurationRejected
  expr: min(trimtab_config_last_reload_successful{OWN}) == 0
  summary: The newest configuration was rejected or waits for approval; the previous one stays active
- key: foreignChange
  expr: sum by (type) (increase(trimtab_events_total{OWN, type=~"external-change.+"}[15m])) > 0
  summary: Another client changed records of a steered name ({{ $labels.type }})
- key: frozen
  expr: max by (name) (trimtab_freeze_active{OWN}) == 1
  summary: "{{ $labels.name }} has been frozen for hours; check whether the freeze is still needed"
- key: certificateExpires
  expr: min by (certificate) (trimtab_certificate_expires_seconds{OWN}) < LIMIT * 86400
  summary: The certificate of {{ $labels.certificate }} expires in {{ $value | humanizeDuration }}; after that its vantages cannot report
- key: targetCertificateExpires
  expr: min by (cdn) (trimtab_target_certificate_expires_seconds{OWN}) < LIMIT * 86400
  summary: A certificate that {{ $labels.cdn }} serves expires in {{ $value | humanizeDuration }}; after that users are moved to other CDNs
- key: drillOverdue
  expr: time() - (max(trimtab_drill_last_passed_timestamp_seconds{OWN}) or max by (name, kind) (trimtab_drill_coverage_timestamp_seconds{OWN} and trimtab_drill_overdue{OWN} == 1)) > LIMIT * 86400
  summary: No {{ if $labels.kind }}{{ $labels.kind }} drill of {{ $labels.name }}{{ else }}failover drill{{ end }} has passed for weeks

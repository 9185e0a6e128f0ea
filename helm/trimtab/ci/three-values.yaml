# Three controllers with PostgreSQL, and all features that are disabled by default.
global:
  imageRegistry: registry.example.com/mirror
  imagePullSecrets: [pull]
owner: example
existingConfigMap: trimtab-config
keys: { existingSecret: trimtab-keys, apiTokens: tokens }
gateway: { existingSecret: trimtab-gateway, revokedConfigMap: trimtab-revoked }
issuer: { existingSecret: trimtab-issuer }
signIn:
  oidc:
    issuer: "https://id.example.com:9443/realms/staff"
    clientId: trimtab
    existingSecret: trimtab-oidc
    roles: [/on-call=operator, /staff=viewer]
    caConfigMap: trimtab-oidc-ca
  emergencyAccountsSecret: trimtab-emergency
notifications:
  webhook: { url: "https://hooks.example.com:8443/trimtab", existingSecret: trimtab-webhook }
  pagerduty: { existingSecret: trimtab-pagerduty, url: "https://events.eu.pagerduty.com" }
  slack: { existingSecret: trimtab-slack }
  teams: { existingSecret: trimtab-teams }
  mail:
    server: "smtp://mail.example.com:587"
    from: trimtab@example.com
    to: [oncall@example.com, team@example.com]
    user: trimtab
    existingSecret: trimtab-mail
  alertmanagers: ["http://alertmanager-0.alertmanager:9093", "http://alertmanager-1.alertmanager:9093"]
  caConfigMap: trimtab-receivers
statusPage: [www.example.com, shop.example.com]
store:
  postgresql: { address: "db-1:5432,db-2:5432/trimtab", user: trimtab, existingSecret: trimtab-db, caConfigMap: trimtab-db-ca }
controller:
  replicas: 3
  credentials: [powerdns, route53]
  podLabels: { azure.workload.identity/use: "true" }
services:
  api: { tls: { existingSecret: trimtab-api } }
  dns: { type: LoadBalancer }
  gateway: { type: LoadBalancer }
networkPolicy: { restrictEgress: true }
serviceMonitor: { enabled: true }
prometheusRule: { enabled: true }
vantages:
  - { name: fra, existingSecret: vantage-fra, nodeSelector: { topology.kubernetes.io/region: eu-central-1 } }
  - { name: iad, existingSecret: vantage-iad, allowRanges: [10.1.0.0/16] }
extraObjects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: "{{ .Release.Name }}-extra" }

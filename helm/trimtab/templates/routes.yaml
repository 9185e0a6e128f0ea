{{- $name := printf "%s-api" (include "trimtab.fullname" .) }}
{{- /* Not /metrics and /readyz, which need no token and name hosts and CDNs. */}}
{{- $paths := list "/v1" "/console" "/status" "/status.json" "/runbooks" }}
{{- with and .Values.controller.enabled (.Values.ingress | default dict).enabled .Values.ingress }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "trimtab.metadata" (dict "root" $ "name" $name "settings" .) | nindent 2 }}
spec:
  {{- with .className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  tls:
    - hosts: [{{ .host | quote }}]
      {{- with .tlsSecret }}
      secretName: {{ . | quote }}
      {{- end }}
  rules:
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range $paths }}
          - path: {{ . }}
            {{- /* ingress-nginx accepts a dot only with this type. */}}
            pathType: {{ ternary "ImplementationSpecific" "Prefix" (contains "." .) }}
            backend: { service: { name: {{ $name | quote }}, port: { name: api } } }
          {{- end }}
{{- end }}
{{- with and .Values.controller.enabled (.Values.httpRoute | default dict).enabled .Values.httpRoute }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  {{- include "trimtab.metadata" (dict "root" $ "name" $name "settings" .) | nindent 2 }}
spec:
  parentRefs:
    {{- toYaml .parentRefs | nindent 4 }}
  hostnames: [{{ .host | quote }}]
  rules:
    - matches:
        {{- range $paths }}
        - path: { type: PathPrefix, value: {{ . }} }
        {{- end }}
      backendRefs: [{ group: "", kind: Service, name: {{ $name | quote }}, port: {{ $.Values.services.api.port }}, weight: 1 }]
{{- end }}

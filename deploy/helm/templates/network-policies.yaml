{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
{{- $own := dict "matchLabels" (include "ecom.selector" (list . "") | fromYaml) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "ecom.metadata" (list . "internal") | nindent 2 }}
spec:
  podSelector: {{ toJson $own }}
  policyTypes: [Ingress{{ if $policy.egress }}, Egress{{ end }}]
  ingress:
    - from: {{ prepend $policy.clients (dict "podSelector" $own) | toJson }}
      ports: [{ port: 8080, protocol: TCP }]
  {{- with $policy.egress }}
  egress:
    - to: [{ podSelector: {{ toJson $own }} }]
      ports: [{ port: 8080, protocol: TCP }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- range keys .Values.services | sortAlpha }}
{{- if include "ecom.publicUrl" (list $ .) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "ecom.metadata" (list $ .) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "ecom.selector" (list $ .) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8081, protocol: TCP }]
      {{- with $policy.ingressController }}
      from: {{ toJson . }}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if .Values.podMonitor.enabled }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.clients) }}
{{- fail "Add Prometheus to networkPolicy.clients. Otherwise it cannot reach the services." }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "ecom.metadata" (list . "services") | nindent 2 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "ecom.selector" (list . "") | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      # The alert rules and the dashboard select services by this label.
      relabelings:
        - action: replace
          sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: job
          replacement: ecom-$1
{{- end }}

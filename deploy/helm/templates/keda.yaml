{{- if .Values.keda.enabled }}
{{- $keda := .Values.keda }}
{{- $queues := list }}
{{- range keys .Values.services }}
{{- range $setting, $queue := include "ecom.fileSettings" (list $ .) | fromJson }}
{{- if hasPrefix "Messaging__Subscribers__" $setting }}
{{- $queues = append $queues $queue }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  {{- include "ecom.metadata" (list . "rabbitmq") | nindent 2 }}
spec:
  secretTargetRef:
    {{- range $keda.secretKeys }}
    - { parameter: {{ . }}, name: {{ quote $keda.secret }}, key: {{ . }} }
    {{- end }}
{{- range $name := $keda.services }}
{{- $replicas := int (include "ecom.values" (list $ $name) | fromJson).replicas }}
{{- if gt $replicas (int $keda.maxReplicas) }}
{{- fail (printf "keda.maxReplicas is below the %d replicas of %s." $replicas $name) }}
{{- end }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  {{- include "ecom.metadata" (list $ $name) | nindent 2 }}
  {{- if $.Values.stopped }}
  annotations:
    autoscaling.keda.sh/paused-replicas: "0"
  {{- end }}
spec:
  scaleTargetRef:
    name: {{ $.Release.Name }}-{{ $name }}
  minReplicaCount: {{ $replicas }}
  maxReplicaCount: {{ $keda.maxReplicas }}
  triggers:
    {{- range sortAlpha $queues | uniq }}
    {{- if hasPrefix (printf "%s-" $name) . }}
    - type: rabbitmq
      metadata: { queueName: {{ . }}, mode: QueueLength, value: {{ int $keda.queueLength | quote }} }
      authenticationRef: { name: {{ $.Release.Name }}-rabbitmq }
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}

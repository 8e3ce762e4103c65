{{- if not .Values.stopped }}
{{- $services := keys .Values.services | sortAlpha }}
# Helm changes nothing else until this job has succeeded.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "ecom.metadata" (list . "migrate") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 2
  ttlSecondsAfterFinished: 86400
  template:
    {{- include "ecom.pod" (list . "migrate") | nindent 4 }}
      restartPolicy: Never
      initContainers:
        - {{ include "ecom.container" (list . "cli") | indent 10 | trim }}
          args: [setup]
      containers:
        {{- range $services }}
        - {{ include "ecom.container" (list $ .) | indent 10 | trim }}
          args: [migrate]
          resources:
            requests: { cpu: 50m, memory: 96Mi }
            limits: { memory: 512Mi }
        {{- end }}
      volumes:
        {{- include "ecom.volumes" (concat (list . "cli") $services) | nindent 8 }}
{{- end }}

{{- if .Values.cli.enabled }}
{{- $cli := list . "cli" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ecom.metadata" $cli | nindent 2 }}
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "ecom.selector" $cli | nindent 6 }}
  template:
    {{- include "ecom.pod" $cli | nindent 4 }}
      terminationGracePeriodSeconds: 1
      containers:
        - {{ include "ecom.container" $cli | indent 10 | trim }}
            {{- if .Values.backup.claimName }}
            - { name: backups, mountPath: /backups }
            {{- end }}
          command: [sleep, infinity]
      volumes:
        {{- include "ecom.volumes" $cli | nindent 8 }}
        {{- with .Values.backup.claimName }}
        - { name: backups, persistentVolumeClaim: { claimName: {{ quote . }} } }
        {{- end }}
{{- end }}

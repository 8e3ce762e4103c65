{{- if .Values.backup.schedule }}
{{- $cli := list . "cli" }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "ecom.metadata" (list . "backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: Etc/UTC
  suspend: {{ .Values.stopped }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        {{- include "ecom.pod" (list . "backup") | nindent 8 }}
          restartPolicy: Never
          {{- if .Values.cli.enabled }}
          # Most volumes can be attached to only one node.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      {{- include "ecom.selector" $cli | nindent 22 }}
          {{- end }}
          containers:
            - {{ include "ecom.container" $cli | indent 14 | trim }}
                - { name: backups, mountPath: /backups }
              command:
                - sh
                - -ec
                - |
                  cd /backups
                  rm -rf .unfinished
                  ecom backup .unfinished --secrets /tmp/secrets.json
                  mv -T .unfinished "scheduled-$(date -u +%Y%m%dT%H%M%SZ)"
                  ls -d scheduled-????????T??????Z | head -n -{{ int .Values.backup.keep }} | xargs rm -rf
          volumes:
            {{- include "ecom.volumes" $cli | nindent 12 }}
            - name: backups
              persistentVolumeClaim:
                claimName: {{ required "Set backup.claimName to the volume for backups." .Values.backup.claimName | quote }}
{{- end }}

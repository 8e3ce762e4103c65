{{- range $name := keys .Values.services | sortAlpha }}
{{- $service := list $ $name }}
{{- $values := include "ecom.values" $service | fromJson }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ecom.metadata" $service | nindent 2 }}
spec:
  {{- if not (and $.Values.keda.enabled (has $name $.Values.keda.services)) }}
  replicas: {{ $.Values.stopped | ternary 0 $values.replicas }}
  {{- end }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels:
      {{- include "ecom.selector" $service | nindent 6 }}
  template:
    {{- include "ecom.pod" $service | nindent 4 }}
      # Covers Shutdown__Delay and the 15 seconds in which a service finishes its work.
      terminationGracePeriodSeconds: 60
      # Unlike spread constraints, this also separates the replicas on nodes that have no zone.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 50
              podAffinityTerm:
                topologyKey: {{ . }}
                matchLabelKeys: [pod-template-hash]
                labelSelector:
                  matchLabels:
                    {{- include "ecom.selector" $service | nindent 20 }}
            {{- end }}
      containers:
        - {{ include "ecom.container" $service | indent 10 | trim }}
          resources: {{ toJson $values.resources }}
          ports:
            - { name: http, containerPort: 8080 }
            - { name: http-public, containerPort: 8081 }
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: "/health/ready?brief=true", port: http }
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 3
      volumes:
        {{- include "ecom.volumes" $service | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "ecom.metadata" $service | nindent 2 }}
  {{- with $values.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector:
    {{- include "ecom.selector" $service | nindent 4 }}
  {{- if eq $name "console" }}
  sessionAffinity: ClientIP
  {{- end }}
  ports:
    - { name: http, port: 8080, targetPort: http }
    - { name: http-public, port: 8081, targetPort: http-public }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "ecom.metadata" $service | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "ecom.selector" $service | nindent 6 }}
{{- end }}

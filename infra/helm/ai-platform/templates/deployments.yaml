{{- $_ := required "Set settings.PUBLIC_BASE_URL to the gateway's public address" .Values.settings.PUBLIC_BASE_URL }}
{{- $_ := required "Set settings.MEDIA_S3_BUCKET: pods share no disk" .Values.settings.MEDIA_S3_BUCKET }}
{{- $fixed := dict "HTTP_HOST" "0.0.0.0" "HTTP_PORT" "8000" "METRICS_HOST" "0.0.0.0" "METRICS_PORT" "9100" "RUN_DIR" "/tmp/run" }}
{{- range $key, $value := $fixed }}
{{- if ne (toString (dig $key $value $.Values.settings)) $value }}
{{- fail (printf "Remove settings.%s: the chart needs it to be %s" $key $value) }}
{{- end }}
{{- end }}
{{- range $name, $service := .Values.services }}
{{- $this := dict "root" $ "name" $name }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
spec:
  {{- if not (and $.Values.autoscaling.enabled $service.queue) }}
  replicas: {{ $service.replicas }}
  {{- else }}
  {{- /* Keep the running size: an upgrade that removes the field resets it to 1. */}}
  {{- with lookup "apps/v1" "Deployment" $.Release.Namespace (include "ai-platform.name" $this) }}
  replicas: {{ .spec.replicas }}
  {{- end }}
  {{- end }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels:
      {{- include "ai-platform.selector" $this | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "ai-platform.selector" $this | nindent 8 }}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      {{- include "ai-platform.pod" $this | nindent 6 }}
      terminationGracePeriodSeconds: {{ $.Values.terminationGracePeriodSeconds }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "ai-platform.selector" $this | nindent 14 }}
      containers:
        - name: {{ $name }}
          image: {{ include "ai-platform.image" $this }}
          {{- include "ai-platform.container" $this | nindent 10 }}
          envFrom:
            - secretRef: {name: {{ $.Values.secretName | quote }}}
          env:
            {{- include "ai-platform.variables" (merge (deepCopy $fixed) $.Values.settings) | nindent 12 }}
          resources: {{ toJson $service.resources }}
          ports:
            - {name: metrics, containerPort: 9100}
          {{- if eq $name "gateway" }}
            - {name: http, containerPort: 8000}
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health, port: http}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: http}
            timeoutSeconds: 5
          lifecycle:
            # keep serving until the load balancer has noticed that the pod is going
            preStop: {sleep: {seconds: 5}}
          {{- else }}
          startupProbe:
            exec: {command: [python, -m, shared.observability.healthcheck, {{ $name }}]}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 40
          livenessProbe:
            exec: {command: [python, -m, shared.observability.healthcheck, {{ $name }}]}
            timeoutSeconds: 5
          {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "ai-platform.selector" $this | nindent 6 }}
{{- end }}

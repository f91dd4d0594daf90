{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "ai-platform.metadata" (dict "root" . "name" "metrics") | nindent 2 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: ai-platform
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
  # the alert rules expect the job to be named after the service
  jobLabel: app.kubernetes.io/component
  podMetricsEndpoints:
    - port: metrics
{{- end }}

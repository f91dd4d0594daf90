{{- range $name, $service := .Values.services }}
{{- if and $.Values.autoscaling.enabled $service.queue }}
{{- $this := dict "root" $ "name" $name }}
{{- if gt (int $service.replicas) (int $service.maxReplicas) }}
{{- fail (printf "Set services.%s.maxReplicas to at least its replicas" $name) }}
{{- end }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
spec:
  scaleTargetRef:
    name: {{ include "ai-platform.name" $this }}
  minReplicaCount: {{ $service.replicas }}
  maxReplicaCount: {{ $service.maxReplicas }}
  triggers:
    # The backlog is in PostgreSQL: RabbitMQ holds only a window of wake-up messages. Every
    # gateway reports the same count, hence max.
    - type: prometheus
      metadata:
        serverAddress: {{ required "Set autoscaling.prometheusUrl" $.Values.autoscaling.prometheusUrl | quote }}
        query: 'max(queue_waiting_tasks{namespace="{{ $.Release.Namespace }}", queue="{{ $service.queue }}"})'
        threshold: {{ $service.waitingTasksPerReplica | quote }}
{{- end }}
{{- end }}

{{- $this := dict "root" . "name" "migrate" }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  # `helm uninstall` does not remove hooks. A failed job stays for a day, for its logs.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "ai-platform.selector" $this | nindent 8 }}
    spec:
      {{- include "ai-platform.pod" $this | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ include "ai-platform.image" (dict "root" . "name" "gateway") }}
          {{- include "ai-platform.container" $this | nindent 10 }}
          command: [python, -m, shared.persistence.migrate]
          envFrom:
            - secretRef: {name: {{ .Values.migrationSecretName | quote }}}
          resources: {requests: {cpu: 100m, memory: 192Mi}, limits: {memory: 512Mi}}

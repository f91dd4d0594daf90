{{- $this := dict "root" . "name" "migrate" }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 2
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
          {{- include "ai-platform.containerSecurity" $this | nindent 10 }}
          command: [python, -m, shared.persistence.migrate]
          envFrom:
            - secretRef: {name: {{ .Values.migrationSecretName }}}
          resources: {requests: {cpu: 100m, memory: 192Mi}, limits: {memory: 512Mi}}

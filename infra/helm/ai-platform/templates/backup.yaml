{{- if .Values.backups.enabled }}
{{- $this := dict "root" . "name" "daily-backup" }}
{{- $claim := dict "claimName" (include "ai-platform.name" $this) }}
{{- $this = set $this "volume" (dict "name" "backups" "persistentVolumeClaim" $claim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backups.storageClassName }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources: {requests: {storage: {{ .Values.backups.size | quote }}}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
spec:
  replicas: 1
  # only one pod can mount the volume
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "ai-platform.selector" $this | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "ai-platform.selector" $this | nindent 8 }}
    spec:
      {{- include "ai-platform.pod" $this | nindent 6 }}
      # it makes a last upload
      terminationGracePeriodSeconds: 60
      containers:
        - name: daily-backup
          image: {{ include "ai-platform.image" (dict "root" . "name" "gateway") }}
          {{- include "ai-platform.container" $this | nindent 10 }}
          command: [ai-platform, daily-backups, /backups]
          workingDir: /backups
          envFrom:
            - secretRef: {name: {{ .Values.secretName | quote }}}
            - secretRef: {name: {{ .Values.migrationSecretName | quote }}}
          env:
            {{- include "ai-platform.variables" .Values.settings | nindent 12 }}
          resources: {requests: {cpu: 50m, memory: 192Mi}, limits: {memory: 512Mi}}
{{- end }}

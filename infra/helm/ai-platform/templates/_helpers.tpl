{{/* Each template takes a dict with the chart's context as `root` and the component's `name`.
Its `volume`, if it has one, is mounted under that volume's name. */}}

{{- define "ai-platform.selector" -}}
app.kubernetes.io/name: ai-platform
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .name }}
{{- end }}

{{- define "ai-platform.metadata" -}}
name: {{ .root.Release.Name | trunc 45 | trimSuffix "-" }}-{{ .name }}
labels:
  {{- include "ai-platform.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{- define "ai-platform.name" -}}
{{ (include "ai-platform.metadata" . | fromYaml).name }}
{{- end }}

{{- define "ai-platform.image" -}}
{{- $image := .root.Values.image -}}
{{- if kindIs "float64" $image.tag }}
{{- fail "Quote image.tag: YAML reads 1.10 as the number 1.1, which is another version" }}
{{- end -}}
{{ $image.prefix }}ai-platform-{{ .name }}:{{ required "Set image.tag to the version to run" $image.tag }}
{{- end }}

{{- define "ai-platform.pod" -}}
serviceAccountName: {{ .root.Values.serviceAccountName | quote }}
automountServiceAccountToken: false
# Kubernetes' link variables, such as REDIS_PORT, could collide with settings
enableServiceLinks: false
{{- with .root.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - {{ kindIs "string" . | ternary (dict "name" .) . | toJson }}
  {{- end }}
{{- end }}
{{- range $field, $value := pick .root.Values "nodeSelector" "tolerations" "affinity" }}
{{- with $value }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  {{- with .volume }}
  - {{ toJson . }}
  {{- end }}
  {{- range .root.Values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  {{- if .volume }}
  fsGroup: 10001
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "ai-platform.container" -}}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- with .volume }}
  - {name: {{ .name }}, mountPath: /{{ .name }}}
  {{- end }}
  {{- range .root.Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Takes a dict of settings. */}}
{{- define "ai-platform.variables" -}}
{{- range $key, $value := . }}
- {name: {{ $key }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}}
{{- end }}
{{- end }}

{{- $this := dict "root" . "name" "gateway" }}
apiVersion: v1
kind: Service
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
spec:
  selector:
    {{- include "ai-platform.selector" $this | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: http}
{{- if .Values.ingress.enabled }}
{{- $host := (urlParse .Values.settings.PUBLIC_BASE_URL).hostname }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "ai-platform.metadata" $this | nindent 2 }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecretName }}
  tls:
    - {hosts: [{{ $host | quote }}], secretName: {{ . }}}
  {{- end }}
  rules:
    - host: {{ $host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "ai-platform.name" $this }}
                port: {name: http}
{{- end }}

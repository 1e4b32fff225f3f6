{{- if .Values.ingress.enabled }}
{{- $url := urlParse (include "conclave.options" . | fromJson).url }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ toJson . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - hosts: [{{ $.Values.ingress.host | quote }}]
      secretName: {{ . | quote }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.host | quote }}
      http:
        paths:
          - path: {{ $url.path | default "/" | quote }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "conclave.name" . }}
                port:
                  name: http
{{- end }}

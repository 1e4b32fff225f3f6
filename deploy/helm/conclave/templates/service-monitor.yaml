{{- if .Values.serviceMonitor.enabled }}
{{- $token := get (include "conclave.secretFiles" . | fromJson) "metrics-token-file" | first }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "conclave.selector" . | nindent 6 }}
  endpoints:
    - port: http
      interval: {{ .Values.serviceMonitor.interval | quote }}
      authorization:
        credentials:
          name: {{ $token.secret | quote }}
          key: {{ $token.key | quote }}
{{- end }}

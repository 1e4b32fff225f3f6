{{- if .Values.roles }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
data:
  roles: {{ join "\n" .Values.roles | toJson }}
{{- end }}

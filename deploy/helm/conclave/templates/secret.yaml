{{- $keys := include "conclave.createdKeys" . | fromJsonArray }}
{{- if $keys }}
{{- $earlier := (lookup "v1" "Secret" .Release.Namespace (include "conclave.name" .)).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
data:
  {{- range $keys }}
  {{ . }}: {{ get $earlier . | default (randAlphaNum 32 | b64enc) | quote }}
  {{- end }}
{{- end }}

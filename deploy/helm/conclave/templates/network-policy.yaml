{{- if .Values.networkPolicy.from }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "conclave.selector" . | nindent 6 }}
  ingress:
    - from: {{ toJson .Values.networkPolicy.from }}
      ports:
        - port: 4280
{{- end }}

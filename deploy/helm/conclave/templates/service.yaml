apiVersion: v1
kind: Service
metadata:
  {{- include "conclave.metadata" . | nindent 2 }}
spec:
  selector:
    {{- include "conclave.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 4280
      targetPort: http

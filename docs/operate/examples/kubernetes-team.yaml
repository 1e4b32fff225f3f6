# Apply after kubernetes.yaml, whose container then needs the options for a team. The ingress must pass on WebSockets.
apiVersion: v1
kind: Service
metadata:
  name: conclave
spec:
  selector:
    app.kubernetes.io/name: conclave
  ports:
    - name: http
      port: 4280
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: conclave
spec:
  tls:
    - hosts: [console.example.com]
      secretName: conclave-tls
  rules:
    - host: console.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: conclave
                port:
                  name: http
---
# From the ingress to the pod, traffic is not encrypted, and other pods could send a proxy's headers.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: conclave
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: conclave
  ingress:
    - from:
        # Replace this with the namespace of your ingress controller, and add that of Prometheus if it scrapes the pod.
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress
      ports:
        - port: 4280

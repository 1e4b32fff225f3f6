# Conclave listens on the pod's loopback address, which only port-forward reaches. For more, see kubernetes-team.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: conclave
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: conclave
spec:
  # A state folder belongs to one process, so the old pod must stop before the new one starts.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: conclave
  template:
    metadata:
      labels:
        app.kubernetes.io/name: conclave
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: conclave
          # Built from the Containerfile. Replace this with its name in your registry.
          image: localhost/conclave:0.2.0
          args: [--no-address, --server, 'nats://nats:4222', --creds, /etc/conclave/user.creds]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 500m
              memory: 256Mi
            limits:
              memory: 512Mi
          # An httpGet probe would use the pod's address, where nothing listens.
          startupProbe:
            exec: &livez
              command: [node, -e, "fetch('http://127.0.0.1:4280/livez').then((r) => process.exit(r.ok ? 0 : 1))"]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 24
          livenessProbe:
            exec: *livez
            periodSeconds: 30
            timeoutSeconds: 10
          volumeMounts:
            - name: state
              mountPath: /var/lib/conclave
            # Without subPath, so that a changed secret reaches the running pod.
            - name: creds
              mountPath: /etc/conclave
              readOnly: true
      volumes:
        - name: state
          persistentVolumeClaim:
            claimName: conclave
        - name: creds
          secret:
            secretName: conclave
            defaultMode: 288 # 0440

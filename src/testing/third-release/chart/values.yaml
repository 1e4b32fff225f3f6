nats:
  # The name of the NATS chart's release. Not needed if `options` or `secretFiles` name a server or a context.
  release: ''
  # Default: the namespace of this release.
  namespace: ''

image:
  # Built from deploy/Dockerfile.
  repository: localhost/conclave
  # Default: the chart's appVersion.
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []

# Options of the service, without its dashes. They override what the chart derives, and '' removes one.
#   log-format: json
options: {}

# Options that name a file, each from a key of an existing Secret. A repeatable one takes a list.
#   creds: { secret: nats-sys, key: sys.creds }
secretFiles: {}

# The lines of the roles file. A change reaches the pod without a restart.
#   - '@sre:administrator'
roles: []

admin:
  # Creates a password for "admin", unless secretFiles has admin-password-file.
  enabled: true

ingress:
  enabled: false
  # People open https://HOST. For another address, set options.url.
  host: ''
  className: ''
  # Empty if TLS ends elsewhere, or with the controller's default certificate.
  tlsSecret: ''
  annotations: {}

networkPolicy:
  # If not empty, only these peers reach the pod: the ingress controller, and Prometheus.
  from: []

persistence:
  # Without it, the audit log, history and sign-ins end with the pod.
  enabled: true
  existingClaim: ''
  storageClass: ''
  size: 10Gi

serviceMonitor:
  # Creates a token for Prometheus, unless secretFiles has metrics-token-file.
  enabled: false
  interval: 30s
  labels: {}

resources:
  requests: { cpu: 500m, memory: 256Mi }
  limits: { memory: 512Mi }

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

# Further variables, such as HTTPS_PROXY, in the form of a container's `env`.
env: []
podAnnotations: {}
nodeSelector: {}
tolerations: []
# Default: preferably on a node without a NATS server, so that one failure does not take both.
affinity: {}

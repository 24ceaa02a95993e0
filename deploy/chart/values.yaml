# Required: the URL that people open, such as https://quorum.example.org
publicUrl: ""

image:
  # The image that `make package` builds. The nodes must be able to pull it, or have it loaded already.
  repository: localhost/quorum
  # Default: the chart's version.
  tag: ""
  pullSecrets: []

# The Secret and its key that hold DATABASE_URL. The defaults match the Secret that CloudNativePG creates for postgres.yaml.
database:
  secret: quorum-db-app
  key: uri

# More than one replica needs a bus, through which the processes tell each other about changes.
replicas: 1
# A NATS server that only Quorum can reach, such as nats://nats:4222.
# A password can come from envFrom: nats://quorum:$(NATS_PASSWORD)@nats:4222
bus: ""
# Replaces the pods one by one, without downtime. It needs a bus, and works only for a release without migrations.
rollingUpdate: false

# The networks of the ingress controller's pods, such as 10.244.0.0/16. Without them, all visitors share one rate limit.
trustedProxies: ""

# Other settings, as environment variables. `quorum serve --help` lists them.
env: {}
# Secret settings, such as QUORUM_SECRETS_KEY and QUORUM_SMTP_URL: [{ secretRef: { name: quorum-settings } }]
envFrom: []

ingress:
  enabled: true
  className: ""
  # The Secret with the certificate. If empty, the ingress controller's default certificate is used.
  tlsSecret: quorum-tls
  # The controller must pass websockets, request bodies of 32 MB and responses that take 90 seconds.
  # These annotations configure ingress-nginx.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 32m
    nginx.ingress.kubernetes.io/proxy-read-timeout: "120"

resources:
  requests:
    cpu: 250m
    memory: 256Mi
  limits:
    memory: 1Gi

# Extra volumes, for example for your company's CA certificate. Set SSL_CERT_FILE in env to the certificate's path.
volumes: []
volumeMounts: []

# Metrics are at port 9464 of each pod.
podAnnotations: {}
nodeSelector: {}
tolerations: []

# Seconds that a stopping pod keeps serving while load balancers switch to other pods.
shutdownNotice: 15

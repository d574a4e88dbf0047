# docs/kubernetes.md explains how to install the chart and how to change these values.

# For the `condition` of a parent chart's dependency.
enabled: true

# The number of node pods: 1, 3 or 5. After the installation, the cluster changes its size only with `stationmaster scale`.
nodes: 3

# The number of the last recovery from a lost quorum.
recovery: 0

image:
  repository: stationmaster
  # By default the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

clusterDomain: cluster.local

# Leaves the pods' user and group IDs to the platform, as OpenShift requires.
openShift: false

# A Secret to use instead of a generated one, with the keys cluster-name, cluster-secret, internal-password, token-key,
# refresh-token-key, root-password and, for the trial database, postgres-password.
existingSecret: ""

# Web pages that may connect, such as https://shop.example.
allowedOrigins: []

protocols:
  mqtt: true
  amqp: true
  grpc: false

tls:
  # Whether clients connect with TLS. The nodes always use mutual TLS among themselves.
  clients: true
  # Further DNS names and IP addresses for the certificates, such as that of a load balancer.
  names: []
  # The number of the CA that issues the certificates, and the numbers of those that are trusted.
  ca: 1
  trustedCas: [1]
  # Raise it to renew the certificates, which are valid for 800 days.
  renewal: 0
  # A Secret to use instead of generated certificates, with the keys ca.pem, gateway.pem and node-1.pem to node-5.pem.
  existingSecret: ""

node:
  # The heap is half of the memory limit.
  resources:
    requests: {cpu: 2, memory: 4Gi}
    limits: {memory: 4Gi}
  # Kubernetes refuses to change these two after the installation.
  storage: 12Gi
  storageClass: ""
  # `required` gives each node a machine of its own; `preferred` shares machines if there are too few.
  antiAffinity: required
  # The host that SDK and NATS clients are told to reconnect to. By default they learn the name of each pod.
  advertisedHost: ""
  service:
    type: ClusterIP
    annotations: {}
  env: []
  nodeSelector: {}
  tolerations: []
  # A constraint without a labelSelector selects the pods that it belongs to.
  topologySpreadConstraints:
    - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}
  podLabels: {}
  podAnnotations: {}
  # Fields that replace or add to those of the chart, which runs the pods as user and group 10001.
  podSecurityContext: {}
  extraVolumes: []
  extraVolumeMounts: []

gateway:
  replicas: 2
  # The heap is half of the memory limit, and at least 256 MiB.
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 768Mi}
  # Addresses of reverse proxies, such as an ingress controller.
  trustedProxies: []
  service:
    type: ClusterIP
    annotations: {}
  env: []
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints:
    - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}
  podLabels: {}
  podAnnotations: {}
  podSecurityContext: {}
  extraVolumes: []
  extraVolumeMounts: []

postgres:
  # The JDBC URL of an empty database. Without it, the chart runs a PostgreSQL for trials, which is not replicated.
  url: ""
  user: stationmaster
  # The Secret that has the user's password.
  passwordSecret:
    name: ""
    key: password
  trial:
    image: postgres:18
    storage: 2Gi
    resources:
      requests: {cpu: 100m, memory: 256Mi}
      limits: {memory: 512Mi}
    podSecurityContext: {}

metrics:
  # Creates a ServiceMonitor and a PrometheusRule, which need the Prometheus Operator.
  serviceMonitor: false
  # The labels by which your Prometheus selects them.
  labels: {}

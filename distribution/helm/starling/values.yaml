# For `condition: starling.enabled` in a parent chart. This chart does not read it.
enabled: true
# Objects are named after the release. nameOverride is appended to that name, and fullnameOverride replaces it. Set one of them
# in a subchart that Argo CD renders. Do not change them later, because nodes with a new name get new, empty volumes.
nameOverride: ""
fullnameOverride: ""
# Labels for the chart's objects and pods.
commonLabels: {}

# Nodes of the cluster. Read docs/cluster.md before you lower it. 0 stops all nodes, and keeps their volumes.
replicas: 3
# The path of a backup in one of extraVolumeMounts. It renders a job that loads the backup; see docs/backups.md.
loadBackup: ""

image:
  repository: starling
  # By default the version of the program that the chart is for.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The configuration of each node, as docs/configuration.md has it. The chart adds the cluster, if there is one, and TLS.
config: {}
# A secret with the key realms.yaml: a list of realms with users and passwords, which are joined to config.realms. Without
# either, the chart makes a secret with the realm realm1 for the user app, and a password.
realmsSecret: ""

cluster:
  # A secret with the key cluster-secret, which all nodes share: at least 16 characters. Without a name the chart makes one.
  # Tools that render the chart without the Kubernetes cluster, such as Argo CD, would make another one each time: with these,
  # name one here, and realmsSecret or config.realms.
  existingSecret: ""
  # The pod label that sets cluster.zone. Kubernetes 1.35 and later copy it from the machine that runs the pod. If the pod has no
  # such label, the node has no zone.
  zoneLabel: topology.kubernetes.io/zone
  # Lowers replicas even if the removed nodes have not left the cluster. Data that only they hold becomes unreachable.
  forceScaleDown: false

# Certificates for clients, on ports 18083 and 18085: a secret of type kubernetes.io/tls, as cert-manager makes it.
tls:
  secretName: ""

# The Service and the NetworkPolicy publish every client listener in config.listeners, except for the listeners named here.
privateListeners: []
# More ports to publish, such as {name: legacy, port: 8080} for a listener that is configured in env.
extraPorts: []
# Names of secrets. Each key of a secret becomes the file /etc/starling/secrets/NAME/KEY, for use as {file: PATH} in config.
secretFiles: []
# Volumes of the pod and mounts of the container, as Kubernetes defines them.
extraVolumes: []
extraVolumeMounts: []

# Variables for the nodes, such as {name: JDK_JAVA_OPTIONS, value: -Xmx1g}.
env: []
envFrom: []
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence:
  # Each node's volume. By default 8Gi, enough for three durable histories of the default size with their replicas. If a listener
  # serves MQTT, the chart adds three times mqtt.sessions.node-size, which makes 14Gi by default. An upgrade keeps
  # the size of the existing StatefulSet, because Kubernetes refuses to change it. Tools that render the chart without the Kubernetes
  # cluster, such as Argo CD, cannot see that size: with these, set it here.
  size: ""
  # By default that of the Kubernetes cluster.
  storageClass: ""

# Seconds that a pod has to end. All but 15 of them are for moving its clients and finishing their calls, unless
# config.limits.drain-timeout says otherwise. With 75, the node's default applies, which is shorter if no other pod is up.
terminationGracePeriodSeconds: 75
podAnnotations: {}
podLabels: {}
# Changes to the defaults: the user and group 10001, a read-only root, and no capabilities. "" removes a key. On OpenShift,
# remove runAsUser, runAsGroup and fsGroup. null works too, except in a parent chart's values.yaml.
podSecurityContext: {}
securityContext: {}
initContainers: []
extraContainers: []
priorityClassName: ""
dnsConfig: {}
# By default, pods spread over machines and zones where possible. A constraint without labelSelector selects this release's pods.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
affinity: {}
serviceAccount:
  create: true
  name: ""
  annotations: {}

service:
  type: ClusterIP
  # For the types LoadBalancer and NodePort. Local preserves client addresses, which lock-outs and limits use.
  externalTrafficPolicy: ""
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  annotations: {}
ingress:
  enabled: false
  className: ""
  host: starling.example.com
  # Set this to the networks of the ingress controller, such as [10.42.0.0/16], and of every proxy before it that X-Forwarded-For
  # lists. Without it, all clients share one address for lock-outs and limits, and agents are sent to http://. Every pod in these
  # networks can claim any client address. On Google Cloud: [35.191.0.0/16, 130.211.0.0/22, the load balancer's public address].
  trustedProxies: []
  # Connections stay open for days: give the controller a time limit above the ping interval, 30 s.
  annotations: {}
  tlsSecretName: ""

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
networkPolicy:
  enabled: true
  # Who may reach the admin listener, beside the nodes themselves: peers of a NetworkPolicy, such as the namespace of Prometheus.
  admin: []
serviceMonitor:
  # With the network policy, Prometheus has to be in networkPolicy.admin.
  enabled: false
  interval: 30s
  labels: {}

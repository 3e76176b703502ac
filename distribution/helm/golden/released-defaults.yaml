# The default values of the released chart.
enabled: true
nameOverride: ""
fullnameOverride: ""
commonLabels: {}
replicas: 3
loadBackup: ""
image:
  repository: starling
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
config: {}
realmsSecret: ""
cluster:
  existingSecret: ""
  zoneLabel: topology.kubernetes.io/zone
  forceScaleDown: false
tls:
  secretName: ""
privateListeners: []
extraPorts: []
secretFiles: []
extraVolumes: []
extraVolumeMounts: []
env: []
envFrom: []
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence:
  size: ""
  storageClass: ""
terminationGracePeriodSeconds: 75
podAnnotations: {}
podLabels: {}
podSecurityContext: {}
securityContext: {}
initContainers: []
extraContainers: []
priorityClassName: ""
dnsConfig: {}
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
  externalTrafficPolicy: ""
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  annotations: {}
ingress:
  enabled: false
  className: ""
  host: starling.example.com
  trustedProxies: []
  annotations: {}
  tlsSecretName: ""
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
networkPolicy:
  enabled: true
  admin: []
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

# The default values of the released chart.
replicas: 3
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
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence:
  size: ""
  storageClass: ""
terminationGracePeriodSeconds: 30
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
serviceAccount:
  annotations: {}
service:
  type: ClusterIP
  annotations: {}
ingress:
  enabled: false
  className: ""
  host: starling.example.com
  trustedProxies: []
  annotations: {}
  tlsSecretName: ""
podDisruptionBudget:
  maxUnavailable: 1
networkPolicy:
  enabled: true
  admin: []
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

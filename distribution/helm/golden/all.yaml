---
# Source: starling/templates/network-policy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: starling
      app.kubernetes.io/instance: prod
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: http}
        - {port: https}
        - {port: raw-tcp}
        - {port: raw-tls}
        - {port: legacy}
    - ports:
        - {port: cluster}
        - {port: admin-http}
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: starling
              app.kubernetes.io/instance: prod
    - ports:
        - {port: admin-http}
      from:
        - namespaceSelector:
            matchLabels:
              name: monitoring

---
# Source: starling/templates/budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: starling
      app.kubernetes.io/instance: prod

---
# Source: starling/templates/statefulset.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
automountServiceAccountToken: false
---
# Source: starling/templates/config.yaml
apiVersion: v1
kind: Secret
metadata:
  name: prod-config
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
stringData:
  starling.yaml: |
    cluster:
      join:
      - prod-nodes
      name: prod
      secret:
        file: /etc/starling/cluster/cluster-secret
    limits:
      drain-timeout: 45s
    listeners:
      https:
        bind: 0.0.0.0:18083
        tls:
          certificate: /etc/starling/tls/tls.crt
          key: /etc/starling/tls/tls.key
      raw-tls:
        bind: 0.0.0.0:18085
        tls:
          certificate: /etc/starling/tls/tls.crt
          key: /etc/starling/tls/tls.key
    realms:
    - security_enabled: false
      uri: com.example
    security:
      realms-file: /etc/starling/realms/realms.yaml
  bootstrap-nodes: "5"

---
# Source: starling/templates/services.yaml
# For clients: nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: starling
    app.kubernetes.io/instance: prod
  ports:
    - {name: http, port: 18080, targetPort: http}
    - {name: https, port: 18083, targetPort: https}
    - {name: raw-tcp, port: 18082, targetPort: raw-tcp}
    - {name: raw-tls, port: 18085, targetPort: raw-tls}
    - {name: legacy, port: 8080, targetPort: legacy}
---
# Source: starling/templates/services.yaml
# For the nodes, which look for each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: prod-nodes
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: starling
    app.kubernetes.io/instance: prod
  ports:
    - {name: cluster, port: 18086, targetPort: cluster}
    - {name: admin-http, port: 18081, targetPort: admin-http}

---
# Source: starling/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
spec:
  replicas: 5
  serviceName: prod-nodes
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: starling
      app.kubernetes.io/instance: prod
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: prod
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: starling
        app.kubernetes.io/version: 0.1.0-SNAPSHOT
        helm.sh/chart: starling-0.1.0
      annotations:
        # A changed configuration restarts the nodes, one by one.
        starling/config: 159ea63027e5f23d6894487a818eb85e82db8b5bfbade1287a18ccbfa293e067
    spec:
      serviceAccountName: prod
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - {name: config, secret: {secretName: prod-config}}
        - {name: cluster, secret: {secretName: our-cluster}}
        - {name: realms, secret: {secretName: our-realms}}
        - {name: tls, secret: {secretName: our-certificate}}
        - {name: secret-0, secret: {secretName: "billing"}}
        - configMap:
            name: our-site
          name: site
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: starling
              app.kubernetes.io/instance: prod
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: starling
              app.kubernetes.io/instance: prod
      containers:
        - name: starling
          image: "starling:0.1.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: STARLING__CLUSTER__ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            - name: STARLING__NODE__BOOTSTRAP_NODES
              valueFrom:
                secretKeyRef:
                  key: bootstrap-nodes
                  name: prod-config
                  optional: true
            - name: STARLING__NODE__INSTANCE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: STARLING_SUPERVISOR
              value: kubernetes
            - name: JDK_JAVA_OPTIONS
              value: -Xmx256m
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/starling/starling.yaml, subPath: starling.yaml, readOnly: true}
            - {name: cluster, mountPath: /etc/starling/cluster, readOnly: true}
            - {name: realms, mountPath: /etc/starling/realms, readOnly: true}
            - {name: tls, mountPath: /etc/starling/tls, readOnly: true}
            - {name: secret-0, mountPath: /etc/starling/secrets/billing, readOnly: true}
            - mountPath: /srv/site
              name: site
              readOnly: true
          ports:
            - {name: admin-http, containerPort: 18081}
            - {name: cluster, containerPort: 18086}
            - {name: http, containerPort: 18080}
            - {name: https, containerPort: 18083}
            - {name: raw-tcp, containerPort: 18082}
            - {name: raw-tls, containerPort: 18085}
            - {name: legacy, containerPort: 8080}
          startupProbe:
            httpGet: {path: /live, port: admin-http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /live, port: admin-http}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: admin-http}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Load balancers stop sending clients here before the node drains.
            preStop: {sleep: {seconds: 5}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}

---
# Source: starling/templates/ingress.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
spec:
  ingressClassName: nginx
  tls:
    - {secretName: "our-certificate", hosts: ["wamp.example.com"]}
  rules:
    - host: "wamp.example.com"
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: prod, port: {name: http}}}

---
# Source: starling/templates/service-monitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: prod
  labels:
    app.kubernetes.io/instance: prod
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: starling
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
    helm.sh/chart: starling-0.1.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: starling
      app.kubernetes.io/instance: prod
      app.kubernetes.io/component: nodes
  endpoints:
    - {port: admin-http, path: /metrics, interval: 30s}

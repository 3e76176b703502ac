{{- include "starling.checkScaleDown" . -}}
{{- include "starling.checkScaleUp" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "starling.name" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "starling.name" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "starling.name" . }}-nodes
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "starling.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "starling.labels" . | nindent 8 }}
      annotations:
        # A changed configuration restarts the nodes, one by one.
        starling/config: {{ include "starling.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "starling.name" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "starling.selector" $ | nindent 14 }}
        {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: starling
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- $env := .Values.env }}
          {{- $uid := dict "fieldRef" (dict "fieldPath" "metadata.uid") }}
          {{- $env = append $env (dict "name" "STARLING_INSTANCE" "valueFrom" $uid) }}
          {{- if include "starling.zoneFromLabel" . }}
          {{- $label := dict "fieldRef" (dict "fieldPath" (printf "metadata.labels['%s']" .Values.cluster.zoneLabel)) }}
          {{- $env = prepend $env (dict "name" "STARLING__CLUSTER__ZONE" "valueFrom" $label) }}
          {{- end }}
          {{- with $env }}
          env: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            {{- range include "starling.ports" . | fromJsonArray }}
            - {name: {{ .name }}, containerPort: {{ .port }}}
            {{- end }}
          startupProbe:
            httpGet: {path: /live, port: admin-http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /live, port: admin-http}
            periodSeconds: 10
            timeoutSeconds: 5
          {{- /* Not /serving: this probe also decides when the next pod may be replaced. */}}
          readinessProbe:
            httpGet: {path: /ready, port: admin-http}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Load balancers stop sending clients here before the node drains.
            preStop: {sleep: {seconds: 5}}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/starling/starling.yaml, subPath: starling.yaml, readOnly: true}
            - {name: cluster, mountPath: /etc/starling/cluster, readOnly: true}
            {{- if include "starling.realmsSecret" . }}
            - {name: realms, mountPath: /etc/starling/realms, readOnly: true}
            {{- end }}
            {{- if .Values.tls.secretName }}
            - {name: tls, mountPath: /etc/starling/tls, readOnly: true}
            {{- end }}
            {{- range $index, $name := .Values.secretFiles }}
            - {name: secret-{{ $index }}, mountPath: /etc/starling/secrets/{{ $name }}, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: config, secret: {secretName: {{ include "starling.name" . }}-config}}
        - {name: cluster, secret: {secretName: {{ include "starling.clusterSecret" . }}}}
        {{- with include "starling.realmsSecret" . }}
        - {name: realms, secret: {secretName: {{ . }}}}
        {{- end }}
        {{- with .Values.tls.secretName }}
        - {name: tls, secret: {secretName: {{ . }}}}
        {{- end }}
        {{- range $index, $name := .Values.secretFiles }}
        - {name: secret-{{ $index }}, secret: {secretName: {{ $name | quote }}}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ include "starling.volumeSize" . }}}}

{{- include "starling.checkScaleDown" . -}}
{{- if dig "create" true .Values.serviceAccount }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "starling.serviceAccount" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "starling.name" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
  {{- if eq (int .Values.replicas) 0 }}
  annotations:
    starling/stopped-nodes: {{ include "starling.presentNodes" . | quote }}
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "starling.name" . }}-nodes
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "starling.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "starling.podLabels" . | nindent 8 }}
      annotations:
        # A changed configuration restarts the nodes, one by one.
        starling/config: {{ include "starling.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "starling.pod" . | nindent 6 }}
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints }}
        {{- $ownPods := dict "labelSelector" (dict "matchLabels" (include "starling.selector" $ | fromYaml)) }}
        - {{- include "starling.overlay" (list $ownPods .) | nindent 10 }}
        {{- else }}
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "starling.selector" $ | nindent 14 }}
        {{- end }}
        {{- end }}
      containers:
        - name: starling
          {{- include "starling.container" . | nindent 10 }}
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
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        {{- include "starling.dataClaim" . | nindent 8 }}

{{/* The settings of every pod that uses a node's data. They end with the list of volumes, which lacks "data". */}}
{{- define "starling.pod" -}}
serviceAccountName: {{ include "starling.serviceAccount" . }}
automountServiceAccountToken: false
enableServiceLinks: false
terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
{{- $security := dict "runAsNonRoot" true "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001 "seccompProfile" (dict "type" "RuntimeDefault") }}
securityContext: {{- include "starling.overlay" (list $security .Values.podSecurityContext) | nindent 2 }}
{{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" "dnsConfig" "initContainers" }}
{{- with get $.Values $key }}
{{ dict $key . | toYaml }}
{{- end }}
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
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The image, with a node's configuration, secrets and limits. */}}
{{- define "starling.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
{{- $env := prepend .Values.env (dict "name" "STARLING_SUPERVISOR" "value" "kubernetes") }}
{{- $uid := dict "fieldRef" (dict "fieldPath" "metadata.uid") }}
{{- $env = prepend $env (dict "name" "STARLING__NODE__INSTANCE" "valueFrom" $uid) }}
{{- /* It is optional, because a rollback can remove the key before it replaces the pod. */}}
{{- $nodes := dict "name" (printf "%s-config" (include "starling.name" .)) "key" "bootstrap-nodes" "optional" true }}
{{- $env = prepend $env (dict "name" "STARLING__NODE__BOOTSTRAP_NODES" "valueFrom" (dict "secretKeyRef" $nodes)) }}
{{- if include "starling.zoneFromLabel" . }}
{{- $label := dict "fieldRef" (dict "fieldPath" (printf "metadata.labels['%s']" .Values.cluster.zoneLabel)) }}
{{- $env = prepend $env (dict "name" "STARLING__CLUSTER__ZONE" "valueFrom" $label) }}
{{- end }}
{{- with $env }}
env: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.envFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
resources: {{- toYaml .Values.resources | nindent 2 }}
{{- $security := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
securityContext: {{- include "starling.overlay" (list $security .Values.securityContext) | nindent 2 }}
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
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "starling.dataClaim" -}}
accessModes: [ReadWriteOnce]
{{- with .Values.persistence.storageClass }}
storageClassName: {{ . }}
{{- end }}
resources: {requests: {storage: {{ include "starling.volumeSize" . }}}}
{{- end }}

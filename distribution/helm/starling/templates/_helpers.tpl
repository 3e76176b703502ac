{{/* The default is the same in a subchart. Another default would detach existing releases from their volumes. */}}
{{- define "starling.name" -}}
{{ .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") | trunc 40 | trimSuffix "-" }}
{{- end }}

{{/*
The name of the client Service, and of the other stateless objects that a parent chart can also have. A new subchart appends
its own name, and records the result on the headless Service. Without access to Kubernetes, a release counts as an existing one.
*/}}
{{- define "starling.serviceName" -}}
{{- $name := include "starling.name" . }}
{{- if and (contains "/charts/" .Template.BasePath) (not .Values.nameOverride) (not .Values.fullnameOverride) }}
{{- $present := lookup "v1" "Service" .Release.Namespace (printf "%s-nodes" $name) }}
{{- if $present }}
{{- $name = dig "metadata" "annotations" "starling/service-name" $name $present }}
{{- else if lookup "v1" "Service" .Release.Namespace "" }}
{{- $name = printf "%s-%s" $name (kebabcase .Chart.Name) | trunc 63 | trimSuffix "-" }}
{{- end }}
{{- end }}
{{- $name }}
{{- end }}

{{- define "starling.selector" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "starling.chartLabels" -}}
{{ include "starling.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "starling.labels" -}}
{{ merge (include "starling.chartLabels" . | fromYaml) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "starling.podLabels" -}}
{{ merge (include "starling.chartLabels" . | fromYaml) (.Values.podLabels | default dict) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "starling.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (dig "create" true .Values.serviceAccount | ternary (include "starling.serviceName" .) "default") }}
{{- end }}

{{/*
Replaces keys of a map, and removes those that are null or "". The argument is (list DEFAULTS CHANGES).
Such defaults are not in values.yaml, because an upgrade with --reuse-values ignores that file.
*/}}
{{- define "starling.overlay" -}}
{{- $result := first . }}
{{- range $key, $value := last . }}
{{- if or (kindIs "invalid" $value) (eq (toString $value) "") }}{{ $_ := unset $result $key }}{{ else }}{{ $_ := set $result $key $value }}{{ end }}
{{- end }}
{{- toYaml $result }}
{{- end }}

{{- define "starling.clusterSecret" -}}
{{ .Values.cluster.existingSecret | default (printf "%s-cluster" (include "starling.name" .)) }}
{{- end }}

{{/* The secret with realms; empty where all of them are in the configuration. */}}
{{- define "starling.realmsSecret" -}}
{{- if .Values.realmsSecret }}{{ .Values.realmsSecret }}
{{- else if not .Values.config.realms }}{{ include "starling.name" . }}-realms
{{- end }}
{{- end }}

{{/* The size of each node's volume. The volume claim template of a StatefulSet is immutable, so an upgrade keeps its size. */}}
{{- define "starling.volumeSize" -}}
{{- $present := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "starling.name" .) }}
{{- if .Values.persistence.size }}{{ .Values.persistence.size }}
{{- else if $present }}{{ (first $present.spec.volumeClaimTemplates).spec.resources.requests.storage }}
{{- else }}{{ add 8 (include "starling.mqttGibibytes" .) }}Gi
{{- end }}
{{- end }}

{{/* Disk space for MQTT's queues in GiB. Their folder can grow to three times mqtt.sessions.node-size. */}}
{{- define "starling.mqttGibibytes" -}}
{{- $served := false }}
{{- range .Values.config.listeners }}
{{- $served = or $served (dig "realm" "" (. | default dict)) (dig "mqtt" "realm" "" (. | default dict)) }}
{{- end }}
{{- if $served }}
{{- $size := dig "mqtt" "sessions" "node-size" "2GiB" .Values.config }}
{{- $text := kindIs "string" $size | ternary (toString $size) (int64 $size | toString) }}
{{- $unit := get (dict "KiB" 1024 "MiB" 1048576 "GiB" 1073741824) (regexFind "[KMG]iB" $text) | default 1 }}
{{- div (add (mul 3 (regexFind "[0-9]+" $text) $unit) 1073741823) 1073741824 }}
{{- else }}0
{{- end }}
{{- end }}

{{/* Not empty if a node takes its zone from a pod label. A zone that the user has set wins. */}}
{{- define "starling.zoneFromLabel" -}}
{{- $explicit := dig "cluster" "zone" "" .Values.config }}
{{- range .Values.env }}
{{- $explicit = or $explicit (eq .name "STARLING__CLUSTER__ZONE") }}
{{- end }}
{{- if and .Values.cluster.zoneLabel (not $explicit) }}true{{ end }}
{{- end }}

{{/* What the chart knows, under what the user has written. */}}
{{- define "starling.config" -}}
{{- /* Of the time that a pod has to end, load balancers take 5 s (preStop), clients that are slow to leave 5 s, and 5 s are left for all else. */}}
{{- /* The node's own default fits 75 s, and is shorter while it runs alone. */}}
{{- $config := dict }}
{{- $grace := int .Values.terminationGracePeriodSeconds }}
{{- if ne $grace 75 }}
{{- $_ := set $config "limits" (dict "drain-timeout" (printf "%ds" (max 4 (sub $grace 15)))) }}
{{- end }}
{{- $secret := dict "file" "/etc/starling/cluster/cluster-secret" }}
{{- $_ := set $config "cluster" (dict "name" (include "starling.name" .) "join" (list (printf "%s-nodes" (include "starling.name" .))) "secret" $secret) }}
{{- if include "starling.realmsSecret" . }}
{{- $_ := set $config "security" (dict "realms-file" "/etc/starling/realms/realms.yaml") }}
{{- end }}
{{- if .Values.tls.secretName }}
{{- $tls := dict "certificate" "/etc/starling/tls/tls.crt" "key" "/etc/starling/tls/tls.key" }}
{{- $_ := set $config "listeners" (dict "https" (dict "bind" "0.0.0.0:18083" "tls" $tls) "raw-tls" (dict "bind" "0.0.0.0:18085" "tls" $tls)) }}
{{- end }}
{{- with .Values.ingress.trustedProxies }}
{{- $_ := merge $config (dict "listeners" (dict "http" (dict "trusted-proxies" . "forwarded-header" "x-forwarded-for"))) }}
{{- end }}
{{- toYaml (mergeOverwrite $config (deepCopy .Values.config)) }}
{{- end }}

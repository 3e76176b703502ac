apiVersion: v1
kind: Secret
metadata:
  name: {{ include "starling.name" . }}-config
  labels: {{- include "starling.labels" . | nindent 4 }}
stringData:
  starling.yaml: |
    {{- include "starling.config" . | nindent 4 }}
  {{- /* It is outside the configuration and the pod template, so that scaling restarts no pod. */}}
  bootstrap-nodes: {{ dig "node" "bootstrap-nodes" (max 1 .Values.replicas) .Values.config | quote }}
{{- if not .Values.cluster.existingSecret }}
---
{{- $name := include "starling.clusterSecret" . }}
{{- $present := lookup "v1" "Secret" .Release.Namespace $name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "starling.labels" . | nindent 4 }}
data:
  {{- /* Made once: an upgrade keeps it. */}}
  cluster-secret: {{ dig "data" "cluster-secret" (randAlphaNum 40 | b64enc) $present }}
{{- end }}
{{- if not (or .Values.realmsSecret .Values.config.realms) }}
---
{{- $name := include "starling.realmsSecret" . }}
{{- $present := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $password := dig "data" "password" (randAlphaNum 24 | b64enc) $present | b64dec }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "starling.labels" . | nindent 4 }}
stringData:
  password: {{ $password }}
  realms.yaml: |
    - uri: realm1
      authmethods: [wamp-scram, wampcra, ticket, password]
      users: [{username: app, password: {{ $password }}}]
      sources:
        {{- range list "wamp-scram" "wampcra" "ticket" "password" }}
        - {usernames: [app], authmethod: {{ . }}}
        {{- end }}
      grants:
        - permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
          roles: [app]
          resources: [{uri: "", match: prefix}]
{{- end }}

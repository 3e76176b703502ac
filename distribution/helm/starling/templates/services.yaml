# For clients: nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "starling.serviceName" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- range $key := list "externalTrafficPolicy" "loadBalancerClass" "loadBalancerSourceRanges" }}
  {{- with get $.Values.service $key }}
  {{- dict $key . | toYaml | nindent 2 }}
  {{- end }}
  {{- end }}
  selector: {{- include "starling.selector" . | nindent 4 }}
  ports:
    {{- range include "starling.clientPorts" . | fromJsonArray }}
    - {name: {{ .name }}, port: {{ .port }}, targetPort: {{ .name }}}
    {{- end }}
---
# For the nodes, which look for each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "starling.name" . }}-nodes
  labels:
    {{- include "starling.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
  {{- if ne (include "starling.serviceName" .) (include "starling.name" .) }}
  annotations: {starling/service-name: {{ include "starling.serviceName" . }}}
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "starling.selector" . | nindent 4 }}
  ports:
    {{- range $type := list "cluster" "admin-http" }}
    {{- range include "starling.portsOfType" (list $ $type) | fromJsonArray }}
    - {name: {{ .name }}, port: {{ .port }}, targetPort: {{ .name }}}
    {{- end }}
    {{- end }}

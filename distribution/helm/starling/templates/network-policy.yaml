{{- if .Values.networkPolicy.enabled }}
{{- $admin := include "starling.portsOfType" (list . "admin-http") | fromJsonArray }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "starling.serviceName" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "starling.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- /* A rule without ports would open all of them. */}}
    {{- with include "starling.clientPorts" . | fromJsonArray }}
    - ports:
        {{- range . }}
        - {port: {{ .name }}}
        {{- end }}
    {{- end }}
    - ports:
        {{- range concat (include "starling.portsOfType" (list . "cluster") | fromJsonArray) $admin }}
        - {port: {{ .name }}}
        {{- end }}
      from:
        - podSelector:
            matchLabels: {{- include "starling.selector" . | nindent 14 }}
    {{- with .Values.networkPolicy.admin }}
    - ports:
        {{- range $admin }}
        - {port: {{ .name }}}
        {{- end }}
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}

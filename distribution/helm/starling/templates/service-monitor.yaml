{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "starling.serviceName" . }}
  labels:
    {{- include "starling.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "starling.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - {port: admin-http, path: /metrics, interval: {{ .Values.serviceMonitor.interval }}}
{{- end }}

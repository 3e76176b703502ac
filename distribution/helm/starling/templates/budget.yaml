{{- if and (gt (int .Values.replicas) 1) (dig "enabled" true .Values.podDisruptionBudget) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "starling.serviceName" . }}
  labels: {{- include "starling.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels: {{- include "starling.selector" . | nindent 6 }}
{{- end }}

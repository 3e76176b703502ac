{{- if .Values.loadBackup }}
{{- if gt (int .Values.replicas) 0 }}
{{- fail "loadBackup needs stopped nodes. First upgrade with --set replicas=0" }}
{{- end }}
{{- $claim := printf "data-%s-0" (include "starling.name" .) }}
# The StatefulSet adopts this claim by its name.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: {{- include "starling.selector" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false
spec: {{- include "starling.dataClaim" . | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "starling.name" . }}-load-backup
  labels: {{- include "starling.labels" . | nindent 4 }}
spec:
  backoffLimit: 0
  template:
    metadata:
      {{- /* Without the name, the Services do not select this pod. */}}
      labels: {{- omit (include "starling.podLabels" . | fromYaml) "app.kubernetes.io/name" | toYaml | nindent 8 }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "starling.pod" . | nindent 6 }}
        - {name: data, persistentVolumeClaim: {claimName: {{ $claim }}}}
      containers:
        - name: starling
          args: [backup, load, {{ quote .Values.loadBackup }}]
          {{- include "starling.container" . | nindent 10 }}
{{- end }}

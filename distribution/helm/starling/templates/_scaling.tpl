{{/* The number of nodes before this upgrade, even if they are stopped. */}}
{{- define "starling.presentNodes" -}}
{{- $present := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "starling.name" .) }}
{{- dig "spec" "replicas" 0 $present | default (dig "metadata" "annotations" "starling/stopped-nodes" 0 $present) }}
{{- end }}

{{/* Refuses to remove a pod that is still a member. A node that has left exits at each start, and says so in its termination message. */}}
{{- define "starling.checkScaleDown" -}}
{{- $name := include "starling.name" . }}
{{- $present := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $nodes := include "starling.presentNodes" . | int }}
{{- $commands := list }}
{{- range untilStep (int .Values.replicas) $nodes 1 }}
{{- $pod := printf "%s-%d" $name . }}
{{- $hasLeft := false }}
{{- range lookup "v1" "Pod" $.Release.Namespace $pod | default dict | dig "status" "containerStatuses" list }}
{{- $hasLeft = or $hasLeft (and (not .ready) (contains "this node has left the cluster" (toJson .))) }}
{{- end }}
{{- if not $hasLeft }}
{{- $commands = prepend $commands (printf "  kubectl exec %s-0 -n %s -- starling cluster leave %s" $name $.Release.Namespace $pod) }}
{{- end }}
{{- end }}
{{- /* Stopping all nodes removes none of them. */}}
{{- if and $commands (gt (int .Values.replicas) 0) (not .Values.cluster.forceScaleDown) }}
{{- if not $present.spec.replicas }}
{{- fail (printf "each stopped node can hold the only copy of some data, so start all of them with --set replicas=%d. To skip this check, set cluster.forceScaleDown=true" $nodes) }}
{{- end }}
{{- fail (printf "lowering replicas would remove nodes that can hold the only copy of some data. Run:\n%s\nRepeat the upgrade once those pods show Error or CrashLoopBackOff. To skip this check, set cluster.forceScaleDown=true" (join "\n" $commands)) }}
{{- end }}
{{- end }}

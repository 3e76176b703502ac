# What should wake somebody; docs/metrics.md tells what each metric means.
#
# A rule with "unless" is silent while its cause is raised, and shortly afterwards, because consequences take time to end.
# AlarmsPageTest compares these clauses with the causes that the alarms declare.
groups:
  - name: starling
    rules:
      # Whatever the job is called: it has been a node within a day.
      - alert: StarlingDown
        expr: up == 0 and on (cluster, namespace, job, instance) last_over_time(starling_build[1d]) or up{job="starling"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      # Where targets come from Kubernetes or DNS, that of a dead node is gone, and nobody asks it any more. The other nodes miss it.
      - alert: StarlingMemberDown
        expr: max by (namespace, job, subject) (starling_alarm{name="node_down"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The node {{ $labels.subject }} is down; if it is gone for good, remove it with starling cluster forget {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingAllDown
        expr: absent(starling_build)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node answers"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingNotReady
        expr: >-
          starling_node_ready == 0
          unless on (cluster, namespace, job, instance) starling_alarm{name=~"store_failed|disk_full|cluster_not_joined|listener_suspended"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been ready for 15 minutes"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingStoreNotWritable
        expr: starling_alarm{name="store_failed"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} has failed: it routes on, and takes no changes until it is started again"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingStoreRefusesChanges
        expr: >-
          increase(starling_store_refusals_total[5m]) > 0
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[6m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses changes; its disk may be full"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingDataUnderReplicated
        expr: >-
          starling_alarm{name="data_under_replicated"} == 1
          unless on (cluster, namespace, job) last_over_time(starling_alarm{name=~"node_down|link_down|store_failed|disk_full|disk_stalled"}[2m])
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }} has too few replicas; do not stop another node"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingDataUnreachable
        expr: starling_alarm{name="data_unreachable"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Parts of {{ $labels.subject }} may be stored only on nodes that are down or were replaced"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingClusterNotJoined
        expr: starling_alarm{name="cluster_not_joined"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has an empty disk, and has not reached a node with data"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingClusterSettingsMissing
        expr: starling_alarm{name="cluster_settings_missing"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is a cluster member that runs without its cluster settings"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingRestoreDrill
        expr: starling_alarm{name="restore_drill"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is a restore drill, and contacts no other system"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingDiskFull
        expr: starling_alarm{name="disk_full"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full: it refuses changes until there is room for {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingDiskStalled
        expr: max by (namespace, job, subject) (starling_alarm{name="disk_stalled"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of the node {{ $labels.subject }} does not complete its writes"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingDiskSlow
        expr: rate(starling_disk_operation_seconds_total[5m]) / rate(starling_disk_operations_total[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow, which delays durable events and tasks"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingDiskNearlyFull
        expr: >-
          starling_alarm{name="disk_nearly_full"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"disk_full|events_without_room"}[2m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full: make room for {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingBackupOverdue
        expr: starling_alarm{name="backup_overdue"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows of no recent complete backup: starling alarm list shows the cause"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingChangesUnwritten
        expr: >-
          starling_alarm{name="changes_unwritten"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write changes of other nodes to its disk, which is full or has failed"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingInternalErrors
        expr: sum by (instance) (increase(starling_internal_errors_total[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "A bug ended sessions of {{ $labels.instance }}; its log has the stack trace"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingAuditIncomplete
        expr: increase(starling_audit_failures_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "Changes are missing in the audit log of {{ $labels.instance }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingNodeMissing
        expr: starling_alarm{name="link_down"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot reach the node {{ $labels.subject }}, which is up: calls and events between the two are lost"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingNodeRefused
        expr: starling_alarm{name="node_refused"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and {{ $labels.subject }} do not link: starling cluster status tells why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingLinkCarried
        expr: starling_alarm{name="link_carried"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and {{ $labels.subject }} cannot connect to each other, and a third node carries their link"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingListenerSuspended
        expr: starling_alarm{name="listener_suspended"} == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has taken no new clients at {{ $labels.subject }} for an hour: starling listener resume"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#listeners-and-certificates
      - alert: StarlingClocksDiffer
        expr: starling_alarm{name="clocks_differ"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of {{ $labels.instance }} and {{ $labels.subject }} differ: set them, since later changes win"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingIdsDiffer
        expr: starling_alarm{name="ids_differ"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and {{ $labels.subject }} have other ids for the same registrations: restart one of them"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingRoutesRepaired
        expr: starling_alarm{name="routes_repaired"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has repaired wrong routes of {{ $labels.subject }}: report this as a bug"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingAddressUnknown
        expr: starling_alarm{name="address_unknown"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} finds no address for {{ $labels.subject }} in cluster.join"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - alert: StarlingLimitReached
        expr: sum by (instance, limit) (increase(starling_limits_reached_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Clients of {{ $labels.instance }} reach the limit {{ $labels.limit }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingConnectionsRefused
        expr: sum by (instance, cause) (increase(starling_connections_refused_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections because of limits.{{ $labels.cause }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingConnectionsEvicted
        expr: sum by (instance, state) (increase(starling_connections_evicted_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} closes connections for lack of memory: {{ $labels.state }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingEventsDropped
        expr: sum by (instance, cause) (increase(starling_events_dropped_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Subscribers of {{ $labels.instance }} miss events: {{ $labels.cause }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingMemoryShort
        expr: starling_alarm{name="memory_short"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is short of memory and refuses new sessions"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingAlarmCheckFailed
        expr: starling_alarm{name="alarm_check_failed"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot check the alarm {{ $labels.subject }}; its log has the stack trace"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingPeriodicWorkFails
        expr: increase(starling_periodic_failures_total{work!="alarm-condition"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The periodic work {{ $labels.work }} of {{ $labels.instance }} fails; its log has the stack trace"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingThreadStalled
        expr: starling_alarm{name="thread_stalled"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.subject }} of {{ $labels.instance }} is stuck in one task"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingMemoryBudgetReached
        expr: starling_alarm{name="memory_budget_reached"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The memory budget of {{ $labels.instance }} refuses memory for {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingStoreQuotaReached
        expr: starling_alarm{name="store_quota_reached"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The stored data of {{ $labels.subject }} uses at least 90% of its quota"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingTooManyHistories
        expr: starling_alarm{name="too_many_histories"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The number of histories in {{ $labels.subject }} exceeds its limit"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingClockSet
        expr: increase(starling_clock_jumps_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} was set: tickets and tokens expire by the new time"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingCertificateEndsSoon
        expr: starling_alarm{name="certificate_ends_soon"} == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.subject }} of {{ $labels.instance }} ends within 14 days"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#listeners-and-certificates
      - alert: StarlingCertificateEnded
        expr: starling_alarm{name="certificate_ended"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.subject }} of {{ $labels.instance }} has ended: clients or nodes refuse it"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#listeners-and-certificates
      - alert: StarlingCredentialRejected
        expr: starling_alarm{name="credential_rejected"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the secret or certificate file of {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#listeners-and-certificates
      - alert: StarlingRevocationListRejected
        expr: starling_alarm{name="revocation_list_rejected"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects the revocation list file of {{ $labels.subject }}, and uses the previous list"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#listeners-and-certificates
      - alert: StarlingFileDescriptorsShort
        expr: >-
          process_files_open_files / process_files_max_files > 0.9
          and on (cluster, namespace, job, instance) starling_build
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has opened more than 90 % of the files that it may"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingEventsUnwritten
        expr: >-
          starling_alarm{name="events_unwritten"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write events to disk: {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingEventCopiesMissing
        expr: >-
          starling_alarm{name="event_copies_missing"} == 1
          unless on (cluster, namespace, job) last_over_time(starling_alarm{name=~"node_down|link_down|store_failed|disk_full|disk_stalled"}[2m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} finds too few nodes for copies of events: {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingEventsWithoutRoom
        expr: >-
          starling_alarm{name="events_without_room"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no room for events in {{ $labels.subject }}: publications to durable topics are refused"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingHistoriesExceedDisk
        expr: >-
          starling_alarm{name="histories_exceed_disk"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"disk_full|events_without_room"}[2m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The durable histories of {{ $labels.instance }} can outgrow the disk of {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingHistoryMatchesNothing
        expr: starling_alarm{name="history_matches_nothing"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The history {{ $labels.subject }} matches only a literal *"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingDocumentUnusable
        expr: starling_alarm{name="document_unusable"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the document {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#configuration
      - alert: StarlingTrustWithoutCidr
        expr: starling_alarm{name="trust_without_cidr"} == 1
        labels: {severity: warning}
        annotations:
          summary: "Anyone can log in to {{ $labels.subject }} without proof"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#configuration
      - alert: StarlingHistoryChangeHeld
        expr: starling_alarm{name="history_change_held"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An edit of the configuration would discard events of the {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#configuration
      - alert: StarlingConfigMistake
        expr: starling_alarm{name="config_mistake"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The configuration of {{ $labels.instance }} has a mistake in {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#configuration
      - alert: StarlingHistoryFull
        expr: starling_alarm{name="history_full"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses publications until consumers catch up: {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingTombstonesEvicted
        expr: max by (namespace, job, subject) (starling_alarm{name="tombstones_evicted"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "An offline member can bring removed retained events of {{ $labels.subject }} back"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingErasurePending
        expr: >-
          starling_alarm{name="erasure_pending"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot remove erased events of {{ $labels.subject }} from its disk"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingConsumerDeadLetters
        expr: starling_alarm{name="consumer_dead_letters"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The consumer {{ $labels.subject }} has dead letters: starling consumer dead-letters list shows them"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#consumers
      - alert: StarlingConsumerMisconfigured
        expr: starling_alarm{name="consumer_misconfigured"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The consumer {{ $labels.subject }} has a setting that cannot work as intended"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#consumers
      - alert: StarlingConsumerBehind
        expr: starling_alarm{name="consumer_behind"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Events wait too long for the consumer {{ $labels.subject }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#consumers
      - alert: StarlingToolServerAway
        expr: starling_alarm{name="tool_server_away"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot call the tools of agents.servers.{{ $labels.subject }}: starling alarm list tells why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingMqttSessionsNotStored
        expr: >-
          starling_alarm{name="mqtt_sessions_not_stored"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot store persistent MQTT sessions: free disk space, or check the disk"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#mqtt-sessions
      - alert: StarlingPolicyCallsUnserved
        expr: starling_alarm{name="policy_calls_unserved"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Calls of the call policy {{ $labels.subject }} get no callee in time on {{ $labels.instance }}: start more callees"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#call-policies
      - alert: StarlingPolicyCalleeEjected
        expr: starling_alarm{name="policy_callee_ejected"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The call policy {{ $labels.subject }} has ejected a failing callee on {{ $labels.instance }}: starling alarm list names its session"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#call-policies
      - alert: StarlingPresenceIncomplete
        expr: starling_alarm{name="presence_incomplete"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no memory for some presence members of {{ $labels.subject }}: raise limits.memory-budget"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - alert: StarlingTasksBlocked
        expr: starling_alarm{name="tasks_blocked"} == 1
        labels: {severity: warning}
        annotations:
          summary: "Tasks in {{ $labels.subject }} are held, or lack a worker, a permission or a policy: see starling status"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#tasks
      - alert: StarlingTasksFailed
        expr: starling_alarm{name="tasks_failed"} == 1
        labels: {severity: warning}
        annotations:
          summary: "Tasks of {{ $labels.subject }} have failed, and no client has read their errors: see starling alarm list"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#tasks
      - alert: StarlingTasksRefused
        expr: >-
          starling_alarm{name="tasks_refused"} == 1
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"store_failed|disk_full"}[2m])
          unless on (cluster, namespace, job, instance) last_over_time(starling_alarm{name=~"disk_full|events_without_room"}[2m])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot store new tasks of {{ $labels.subject }}: see starling alarm list"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#tasks
      - alert: StarlingMqttReplicaMissing
        expr: >-
          starling_alarm{name="mqtt_replica_missing"} == 1
          unless on (cluster, namespace, job) last_over_time(starling_alarm{name=~"node_down|link_down|store_failed|disk_full|disk_stalled"}[2m])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} lacks a replica for persistent MQTT sessions: start the missing nodes, and read the alarm before you forget one"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#mqtt-sessions
      - alert: StarlingMqttCopiesMissing
        expr: >-
          starling_alarm{name="mqtt_copies_missing"} == 1
          unless on (cluster, namespace, job) last_over_time(starling_alarm{name=~"node_down|link_down|store_failed|disk_full|disk_stalled"}[2m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has yet to copy queued MQTT messages: replace no other disk until it has"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#mqtt-sessions
      - alert: StarlingMqttExpiryDelayed
        expr: >-
          starling_alarm{name="mqtt_expiry_delayed"} == 1
          unless on (cluster, namespace, job) last_over_time(starling_alarm{name=~"node_down|link_down"}[2m])
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A missing member delays the expiry of MQTT sessions on {{ $labels.instance }}: start it, or forget it"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#mqtt-sessions
      - alert: StarlingConnectorBlocked
        expr: starling_alarm{name="connector_blocked"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Calls of the connector {{ $labels.subject }} fail on {{ $labels.instance }}: starling alarm list shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingServiceAway
        expr: starling_alarm{name="service_away"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot connect to {{ $labels.subject }}: requests that are forwarded there fail"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingIssuerAway
        expr: starling_alarm{name="issuer_away"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch the keys of {{ $labels.subject }}: logins with its tokens may fail"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingOpenidProviderFailing
        expr: starling_alarm{name="openid_provider_failing"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the OpenID provider {{ $labels.subject }}: browser logins fail"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingBridgeDown
        expr: starling_alarm{name="bridge_down"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot share what it should over the bridge {{ $labels.subject }}: starling bridge status tells why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#bridges
      - alert: StarlingBridgeMisconfigured
        expr: starling_alarm{name="bridge_misconfigured"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The bridge {{ $labels.subject }} needs a corrected document: starling alarm list shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#bridges
      - alert: StarlingBridgeClonedRealm
        expr: starling_alarm{name="bridge_cloned_realm"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The bridge {{ $labels.subject }} has found a clone of its site: starling alarm list shows the fix"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#bridges
      - alert: StarlingDurableDataLost
        expr: starling_alarm{name="durable_data_lost"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.subject }} has lost durable messages: starling why dropped shows how many and why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#durable-events
      - alert: StarlingCollectorAway
        expr: starling_alarm{name="collector_away"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The collector of {{ $labels.instance }} takes no traces, which are lost: starling alarm list tells why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingPostgresBlocked
        expr: starling_alarm{name="postgres_blocked"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The PostgreSQL outbox {{ $labels.subject }} is blocked: starling postgres status shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingPostgresRowsFailed
        expr: starling_alarm{name="postgres_rows_failed"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The PostgreSQL outbox {{ $labels.subject }} has set rows aside: starling postgres failed shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingRabbitmqBlocked
        expr: starling_alarm{name="rabbitmq_blocked"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The RabbitMQ rule {{ $labels.subject }} is blocked: starling rabbitmq status shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingMqttBridgeBlocked
        expr: starling_alarm{name="mqtt_bridge_blocked"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The MQTT bridge rule {{ $labels.subject }} is blocked: starling mqtt-bridge status shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingKafkaAway
        expr: starling_alarm{name="kafka_away"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach Kafka by kafka.clients.{{ $labels.subject }}: events wait on disk"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingKafkaBlocked
        expr: starling_alarm{name="kafka_blocked"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Kafka rules {{ $labels.subject }} cannot read or write: starling kafka status shows why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingKafkaRealmDeleted
        expr: starling_alarm{name="kafka_realm_deleted"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Kafka rules {{ $labels.subject }} name a deleted realm: remove its rules, or run starling kafka resume"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - alert: StarlingKafkaEventsLost
        expr: sum by (instance, rules) (increase(starling_kafka_dropped_total[5m]) + increase(starling_kafka_refused_total[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "The spool of {{ $labels.instance }} is full: it drops or refuses events for the rules {{ $labels.rules }}"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingKafkaErrors
        expr: sum by (instance, rules) (increase(starling_kafka_send_errors_total[5m]) + increase(starling_kafka_unreadable_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Events or records do not fit the rules {{ $labels.rules }} of {{ $labels.instance }}: starling kafka status tells why"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - alert: StarlingKafkaLag
        expr: sum by (rules) (starling_kafka_lag) > 10000 and sum by (rules) (deriv(starling_kafka_lag[10m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Kafka has more records for the rules {{ $labels.rules }} than the nodes read"
          runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm

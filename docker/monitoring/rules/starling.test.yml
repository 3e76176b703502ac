# promtool test rules docker/monitoring/rules/starling.test.yml
rule_files: [starling.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="starling", instance="a"}', values: '1 1 0 0 0 0'}
      - {series: 'starling_build{job="starling", instance="a"}', values: '1 1 stale _ _ _'}
      - {series: 'starling_alarm{instance="a", name="store_failed", subject="/data"}', values: '_ _ 1 1 1 1'}
      - {series: 'starling_alarm{instance="b", name="disk_full", subject="/data"}', values: '_ _ 1 stale _ _'}
      - {series: 'starling_alarm{instance="b", name="link_down", subject="c"}', values: '_ _ 1 1 1 1'}
      - {series: 'starling_limits_reached_total{instance="a", limit="pending_calls"}', values: '0 0 0 0 0 7'}
      - {series: 'starling_alarm{instance="a", name="memory_short", subject="a"}', values: '_ _ 1 1 stale _'}
      - {series: 'starling_clock_jumps_total{instance="b"}', values: '0 0 0 1 1 1'}
      - {series: 'starling_alarm{instance="a", name="kafka_away", subject="default"}', values: '_ 1 1 1 1 1 1 1'}
      - {series: 'starling_kafka_dropped_total{instance="a", rules="shop"}', values: '0 0 0 0 0 9'}
      - {series: 'starling_kafka_refused_total{instance="a", rules="shop"}', values: '0 0 0 0 0 0'}
    alert_rule_test:
      - {eval_time: 1m, alertname: StarlingMemoryShort, exp_alerts: []}
      - eval_time: 2m
        alertname: StarlingMemoryShort
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, name: memory_short, subject: a}
            exp_annotations:
              summary: a is short of memory and refuses new sessions
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - eval_time: 4m
        alertname: StarlingClockSet
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              summary: "The clock of b was set: tickets and tokens expire by the new time"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - {eval_time: 1m, alertname: StarlingDown, exp_alerts: []}
      - eval_time: 4m
        alertname: StarlingDown
        exp_alerts:
          - exp_labels: {severity: critical, job: starling, instance: a}
            exp_annotations:
              summary: a does not answer
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - eval_time: 2m
        alertname: StarlingStoreNotWritable
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, name: store_failed, subject: /data}
            exp_annotations:
              summary: "The disk of a has failed: it routes on, and takes no changes until it is started again"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - eval_time: 2m
        alertname: StarlingDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: b, name: disk_full, subject: /data}
            exp_annotations:
              summary: "The disk of b is full: it refuses changes until there is room for /data"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#disk-and-memory
      - {eval_time: 3m, alertname: StarlingDiskFull, exp_alerts: []}
      - {eval_time: 3m, alertname: StarlingNodeMissing, exp_alerts: []}
      - eval_time: 5m
        alertname: StarlingNodeMissing
        exp_alerts:
          - exp_labels: {severity: critical, instance: b, name: link_down, subject: c}
            exp_annotations:
              summary: "b cannot reach the node c, which is up: calls and events between the two are lost"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - eval_time: 5m
        alertname: StarlingLimitReached
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, limit: pending_calls}
            exp_annotations:
              summary: Clients of a reach the limit pending_calls
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - eval_time: 7m
        alertname: StarlingKafkaAway
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, name: kafka_away, subject: default}
            exp_annotations:
              summary: "a cannot reach Kafka by kafka.clients.default: events wait on disk"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#external-services
      - eval_time: 5m
        alertname: StarlingKafkaEventsLost
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, rules: shop}
            exp_annotations:
              summary: "The spool of a is full: it drops or refuses events for the rules shop"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
  # As the ServiceMonitor of the Helm chart has it: the second pod crashes, and the node of the third is gone with its target.
  - interval: 1m
    input_series:
      - {series: 'up{job="prod-nodes", namespace="wamp", instance="10.0.0.1:18081"}', values: '1x9'}
      - {series: 'up{job="prod-nodes", namespace="wamp", instance="10.0.0.2:18081"}', values: '1 1 0x7'}
      - {series: 'up{job="prod-nodes", namespace="wamp", instance="10.0.0.3:18081"}', values: '1 1 stale'}
      - {series: 'up{job="other", namespace="wamp", instance="10.0.0.4:80"}', values: '0x9'}
      - {series: 'starling_build{job="prod-nodes", namespace="wamp", instance="10.0.0.1:18081"}', values: '1x9'}
      - {series: 'starling_build{job="prod-nodes", namespace="wamp", instance="10.0.0.2:18081"}', values: '1 1 stale'}
      - {series: 'starling_build{job="prod-nodes", namespace="wamp", instance="10.0.0.3:18081"}', values: '1 1 stale'}
      # All nodes that are left miss the same one, which is one alert.
      - {series: 'starling_alarm{job="prod-nodes", namespace="wamp", instance="10.0.0.1:18081", name="node_down", subject="c"}', values: '_ _ 1x7'}
      - {series: 'starling_alarm{job="prod-nodes", namespace="wamp", instance="10.0.0.4:18081", name="node_down", subject="c"}', values: '_ _ 1x7'}
    alert_rule_test:
      - {eval_time: 2m, alertname: StarlingDown, exp_alerts: []}
      - eval_time: 4m
        alertname: StarlingDown
        exp_alerts:
          - exp_labels: {severity: critical, job: prod-nodes, namespace: wamp, instance: "10.0.0.2:18081"}
            exp_annotations:
              summary: "10.0.0.2:18081 does not answer"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
      - {eval_time: 1m, alertname: StarlingMemberDown, exp_alerts: []}
      - eval_time: 5m
        alertname: StarlingMemberDown
        exp_alerts:
          - exp_labels: {severity: critical, job: prod-nodes, namespace: wamp, subject: c}
            exp_annotations:
              summary: "The node c is down; if it is gone for good, remove it with starling cluster forget c"
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#cluster
      - {eval_time: 5m, alertname: StarlingAllDown, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'starling_build{job="prod-nodes", instance="10.0.0.1:18081"}', values: '1 1 stale'}
    alert_rule_test:
      - {eval_time: 1m, alertname: StarlingAllDown, exp_alerts: []}
      - eval_time: 4m
        alertname: StarlingAllDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No node answers
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm
  # A full disk fires one alert, although its consequences end a minute later. A consequence that stays fires its own.
  - interval: 1m
    input_series:
      - {series: 'starling_build', values: '1x30'}
      - {series: 'starling_alarm{job="shop", instance="b", name="disk_full"}', values: '1x12 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="changes_unwritten"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="events_unwritten"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="events_without_room"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="histories_exceed_disk"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="erasure_pending"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="mqtt_sessions_not_stored"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="a", name="event_copies_missing"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="a", name="data_under_replicated"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="a", name="mqtt_replica_missing"}', values: '1x13 stale'}
      - {series: 'starling_alarm{job="shop", instance="b", name="tasks_refused"}', values: '1x30'}
      - {series: 'starling_store_refusals_total{job="shop", instance="b"}', values: '0+1x12 12x18'}
    promql_expr_test:
      - eval_time: 12m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StarlingDiskFull", instance="b"}', value: 1}
      - eval_time: 13m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples: []
      - eval_time: 16m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StarlingTasksRefused", instance="b"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'starling_node_ready{instance="a"}', values: '0x20'}
      - {series: 'starling_node_ready{instance="b"}', values: '0x20'}
      - {series: 'starling_alarm{instance="b", name="disk_full"}', values: '1x20'}
    promql_expr_test:
      - eval_time: 16m
        expr: count by (instance) (ALERTS{alertname="StarlingNotReady", alertstate="firing"})
        exp_samples: [{labels: '{instance="a"}', value: 1}]
  # A cause hides no loss of data, no other node's disk problem, and nothing in another cluster.
  - interval: 1m
    input_series:
      - {series: 'starling_build', values: '1x30'}
      - {series: 'starling_alarm{job="shop", instance="b", name="disk_full"}', values: '1x5'}
      - {series: 'starling_alarm{job="shop", instance="a", name="node_down"}', values: '1x5'}
      - {series: 'starling_alarm{job="shop", instance="a", name="mqtt_replica_missing"}', values: '1x5'}
      - {series: 'starling_alarm{job="shop", instance="a", name="events_unwritten"}', values: '1x5'}
      - {series: 'starling_alarm{job="shop", instance="a", name="data_unreachable"}', values: '1x5'}
      - {series: 'starling_alarm{job="shop", instance="b", name="durable_data_lost"}', values: '1x5'}
      - {series: 'starling_alarm{job="bank", instance="x", name="mqtt_replica_missing"}', values: '1x5'}
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="StarlingDiskFull", instance="b"}', value: 1}
          - {labels: '{alertname="StarlingMemberDown"}', value: 1}
          - {labels: '{alertname="StarlingEventsUnwritten", instance="a"}', value: 1}
          - {labels: '{alertname="StarlingDataUnreachable", instance="a"}', value: 1}
          - {labels: '{alertname="StarlingDurableDataLost", instance="b"}', value: 1}
          - {labels: '{alertname="StarlingMqttReplicaMissing", instance="x"}', value: 1}
  # Other applications export the same process metrics, even under the same job name.
  - interval: 1m
    input_series:
      - {series: 'starling_build{job="pods", instance="a"}', values: '1x5'}
      - {series: 'process_files_open_files{job="pods", instance="a"}', values: '95x5'}
      - {series: 'process_files_max_files{job="pods", instance="a"}', values: '100x5'}
      - {series: 'process_files_open_files{job="pods", instance="billing"}', values: '95x5'}
      - {series: 'process_files_max_files{job="pods", instance="billing"}', values: '100x5'}
      - {series: 'up{job="pods", instance="mailer"}', values: '0x5'}
    promql_expr_test:
      - eval_time: 5m
        expr: count by (alertname, instance) (ALERTS)
        exp_samples: [{labels: '{alertname="StarlingFileDescriptorsShort", instance="a"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'starling_disk_operations_total{instance="slow"}', values: '0+60x15'}
      - {series: 'starling_disk_operation_seconds_total{instance="slow"}', values: '0+30x15'}
      - {series: 'starling_disk_operations_total{instance="busy"}', values: '0+60000x15'}
      - {series: 'starling_disk_operation_seconds_total{instance="busy"}', values: '0+120x15'}
      - {series: 'starling_disk_operations_total{instance="once"}', values: '0x9 1x5'}
      - {series: 'starling_disk_operation_seconds_total{instance="once"}', values: '0x9 8x5'}
    alert_rule_test:
      - eval_time: 12m
        alertname: StarlingDiskSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: slow}
            exp_annotations:
              summary: The disk of slow is slow, which delays durable events and tasks
              runbook_url: http://127.0.0.1:18081/manual/alarms.html#alerts-without-an-alarm

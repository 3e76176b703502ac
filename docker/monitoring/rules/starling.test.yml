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
            exp_annotations: {summary: a is short of memory and refuses new sessions}
      - eval_time: 4m
        alertname: StarlingClockSet
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations: {summary: "The clock of b was set: tickets and tokens expire by the new time"}
      - {eval_time: 1m, alertname: StarlingDown, exp_alerts: []}
      - eval_time: 4m
        alertname: StarlingDown
        exp_alerts:
          - exp_labels: {severity: critical, job: starling, instance: a}
            exp_annotations: {summary: a does not answer}
      - eval_time: 2m
        alertname: StarlingStoreNotWritable
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, name: store_failed, subject: /data}
            exp_annotations:
              summary: "The disk of a has failed: it routes on, and takes no changes until it is started again"
      - eval_time: 2m
        alertname: StarlingDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: b, name: disk_full, subject: /data}
            exp_annotations:
              summary: "The disk of b is full: it refuses changes until there is room for /data"
      - {eval_time: 3m, alertname: StarlingDiskFull, exp_alerts: []}
      - {eval_time: 3m, alertname: StarlingNodeMissing, exp_alerts: []}
      - eval_time: 5m
        alertname: StarlingNodeMissing
        exp_alerts:
          - exp_labels: {severity: critical, instance: b, name: link_down, subject: c}
            exp_annotations:
              summary: "b cannot reach the node c, which is up: calls and events between the two are lost"
      - eval_time: 5m
        alertname: StarlingLimitReached
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, limit: pending_calls}
            exp_annotations: {summary: Clients of a reach the limit pending_calls}
      - eval_time: 7m
        alertname: StarlingKafkaAway
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, name: kafka_away, subject: default}
            exp_annotations: {summary: "a cannot reach Kafka by kafka.clients.default: events wait on disk"}
      - eval_time: 5m
        alertname: StarlingKafkaEventsLost
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, rules: shop}
            exp_annotations:
              summary: "The spool of a is full: it drops or refuses events for the rules shop"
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
            exp_annotations: {summary: "10.0.0.2:18081 does not answer"}
      - {eval_time: 1m, alertname: StarlingMemberDown, exp_alerts: []}
      - eval_time: 5m
        alertname: StarlingMemberDown
        exp_alerts:
          - exp_labels: {severity: critical, job: prod-nodes, namespace: wamp, subject: c}
            exp_annotations:
              summary: "The node c is down; if it is gone for good, remove it with starling cluster forget c"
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
            exp_annotations: {summary: No node answers}

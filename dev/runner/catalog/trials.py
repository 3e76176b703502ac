"""Trials with real processes."""

from runner.java_tests import NEW_SEED, JavaTests, Parameter
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script('scripts/administration-under-load', 'Random administration of packaged nodes while events flow', has_help=True),
    Script('scripts/replacement_trial.py', 'Replacement of packaged nodes and disks, with every kind of stored data', needs_jdk=True, has_help=True),
    JavaTests(
        'kill-store', 'A store that is killed while it writes',
        module='base/store', tests='KillTest',
        arguments=[Parameter('KILLS', 'kills', 200)]),
    JavaTests(
        'kill-daemon', 'A node that is killed during administration',
        module='distribution', tests='KillIT',
        arguments=[Parameter('KILLS', 'kills', 200)], variables=[NEW_SEED], reports='kill.txt'),
    JavaTests(
        'kill-administration', 'Three nodes that are killed during administration',
        module='distribution', tests='ClusterAdministrationKillIT',
        arguments=[Parameter('KILLS', 'kills', 1_000)], variables=[NEW_SEED], reports='cluster-administration-kill.txt'),
    JavaTests(
        'kill-cluster', 'Calls and events while nodes are killed, stopped or frozen',
        module='distribution', tests='ClusterKillIT',
        arguments=[Parameter('TIMES', 'faults', 200)], variables=[NEW_SEED], reports='cluster-kill.txt'),
    Script('scripts/durability', 'Durable events under kills, partitions and disk faults (needs root)', has_help=True),
    Script('scripts/mqtt-differential', 'The same seeded MQTT packet sequences against Starling and Mosquitto', has_help=True),
    Script('scripts/mqtt-fleet', 'Persistent MQTT sessions under kills, partitions and wiped disks (needs root)', has_help=True),
    Script('scripts/network-trouble', 'A cluster with packet loss, partitions and lost disks (needs root)'),
    Script('scripts/regions_trial.py', 'Nodes in three zones with delay, jitter and packet loss (needs root)', has_help=True),
    Script('scripts/bad-week', 'Five nodes through a series of failures (needs root)'),
    Script('scripts/dead-letters', 'Dead letters and delayed events of a consumer, through failovers', needs_jdk=True),
    Script('scripts/edge-trial', 'Bridges between clusters over an unreliable network (needs root)'),
    Script('scripts/contract_trial.py', 'Generated Python, Java and TypeScript together, with seeded values and a renamed field', needs_jdk=True),
    Script('scripts/library_trial.py', 'Seeded Pydantic, Zod and TypeBox models under their contracts, and changes to them', needs_jdk=True),
    Script('scripts/kafka-trial', 'The Kafka bridge under load, outages and takeovers', needs_jdk=True),
    Script('scripts/rabbitmq-trial', 'The RabbitMQ bridge through failures, and its CPU time', needs_jdk=True),
    Script('scripts/postgres-drain', 'A PostgreSQL outbox with a million rows, and its delay'),
    Script('scripts/webhook-outage', 'A webhook whose receiver is offline while a node is killed'),
    Script('scripts/deploy-trial', 'Deployments, node restarts and call policies under constant load', needs_jdk=True),
    Script('scripts/strangers', 'A small node under abusive clients and tenants', needs_jdk=True),
    JavaTests(
        'traffic-contract', 'The traffic rules of the feature contract, for every protocol',
        module='dev/contract', tests='TrafficContractIT',
        arguments=[Parameter('REGEX', 'only', '.*')], variables=[Parameter('LONGEST_WAIT', 'longest-wait', 1)], properties={'rounds': '20'},
        details="""
            REGEX selects trials by driver and rule, such as 'mqtt backlog.*'. The default includes the heavy trials that the build omits.
            No client may delay another for more than LONGEST_WAIT seconds, so use an idle machine.
            -Dstarling.home=TREE tests another packaged node."""),
    JavaTests(
        'amplification', 'A search for input whose cost grows faster than its size',
        module='dev/contract', tests='AmplificationIT',
        arguments=[Parameter('SECONDS', 'seconds', 600)], variables=[NEW_SEED],
        details="""
            It compares memory and CPU time. -Dentries=REGEX selects entry points. -Dstarling.home=TREE tests another packaged node.
            A failure prints its seed. To replay it: SEED=N dev/run amplification 1"""),
    JavaTests(
        'live-heap', 'A search for input that the node keeps in memory without a charge',
        module='dev/contract', tests='LiveHeapIT',
        arguments=[Parameter('REGEX', 'loads', '.*')],
        details="""
            It compares the live heap with the charged memory, for every field of every input. REGEX selects loads, such as 'routed CALL.*'.
            -Dheap=128m, -Dnodes=3 and -Drepetitions=N change the size. -Dstarling.home=TREE tests another packaged node."""),
    Script('scripts/steady-load', 'Memory and latency under sustained load with client churn', needs_jdk=True),
    Script('scripts/upgrade', 'An upgrade of one node, and a rollback from a backup'),
    Script('scripts/rolling-upgrade', 'A rolling upgrade and downgrade of five nodes under load, with on-demand links'),
    Script('scripts/connector-conformance', 'Imported connectors against Prism, and webhooks against their reference library'),
    Script('scripts/frameworks', 'The packaged clients in projects of real frameworks'),
    Script('scripts/node-red', 'The MQTT listener against Node-RED'),
    Script('scripts/agent-conformance', 'The agent endpoint against the MCP conformance suite'),
]

"""Trials with real processes."""

from runner.java_tests import NEW_SEED, JavaTests, Parameter
from runner.long.needs import (
    CLIENT_CLASS_PATH,
    KAFKA,
    LIBRARIES,
    LINTERS,
    LOOP_DEVICES,
    MOSQUITTO,
    NAMESPACES,
    NODE,
    NODEJS_24,
    NPM,
    PYTHON_CLIENT,
    RABBITMQ,
    RELEASE,
    RELEASED_TREE,
    TREE,
    program,
)
from runner.long.step import Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script(
        'scripts/administration_under_load.py', 'Random administration of packaged nodes while events flow',
        Smallest('node-trials', '1 --nodes 1', minutes=6, needs=[NODE, LIBRARIES]), has_help=True),
    Script(
        'scripts/replacement_trial.py', 'Replacement of packaged nodes and disks, with every kind of stored data',
        Smallest('node-trials', '10 --steps spool', minutes=4, needs=[NODE, LIBRARIES, KAFKA, program('kcat')]), needs_jdk=True, has_help=True),
    JavaTests(
        'kill-store', 'A store that is killed while it writes',
        Smallest('java-trials', '5', minutes=1),
        module='base/store', tests='KillTest',
        arguments=[Parameter('KILLS', 'kills', 200)]),
    JavaTests(
        'kill-daemon', 'A node that is killed during administration',
        Smallest('java-trials', '5', minutes=3),
        module='distribution', tests='KillIT',
        arguments=[Parameter('KILLS', 'kills', 200)], variables=[NEW_SEED], reports='kill.txt'),
    JavaTests(
        'kill-administration', 'Three nodes that are killed during administration',
        Smallest('java-trials', '3', minutes=3),
        module='distribution', tests='ClusterAdministrationKillIT',
        arguments=[Parameter('KILLS', 'kills', 1_000)], variables=[NEW_SEED], reports='cluster-administration-kill.txt'),
    JavaTests(
        'kill-cluster', 'Calls and events while nodes are killed, stopped or frozen',
        Smallest('java-trials', '3', minutes=4),
        module='distribution', tests='ClusterKillIT',
        arguments=[Parameter('TIMES', 'faults', 200)], variables=[NEW_SEED], reports='cluster-kill.txt'),
    Script(
        'scripts/durability', 'Durable events under kills, partitions and disk faults (needs root)',
        Smallest('network-trials', '1 --faults kill', minutes=2, needs=[NODE, LIBRARIES, NAMESPACES, LOOP_DEVICES]), has_help=True),
    Script(
        'scripts/mqtt-differential', 'The same seeded MQTT packet sequences against Starling and Mosquitto',
        Smallest('protocol-trials', '2', minutes=1, needs=[NODE, LIBRARIES, MOSQUITTO]), has_help=True),
    Script(
        'scripts/mqtt-fleet', 'Persistent MQTT sessions under kills, partitions and wiped disks (needs root)',
        Smallest('network-trials', '1', minutes=2, needs=[NODE, LIBRARIES, NAMESPACES]), has_help=True),
    Script(
        'scripts/regions_trial.py', 'Nodes in three zones with delay, jitter and packet loss (needs root)',
        Smallest('network-trials', '0.5', minutes=3, needs=[NODE, LIBRARIES, NAMESPACES]), has_help=True),
    Script(
        'scripts/bad_week.py', 'Five nodes through a series of failures (needs root)',
        Smallest('network-trials', '2 split', minutes=5, needs=[NODE, LIBRARIES, NAMESPACES])),
    Script(
        'scripts/dead-letters', 'Dead letters and delayed events of a consumer, through failovers',
        Smallest('node-trials', '--orders 210 --delayed 1000', minutes=3, needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'scripts/edge_trial.py', 'Bridges between clusters over an unreliable network (needs root)',
        Smallest('network-trials', 'cut 3', minutes=2, needs=[NODE, LIBRARIES, NAMESPACES])),
    Script(
        'scripts/contract_trial.py', 'Generated Python, Java and TypeScript together, with seeded values and a renamed field',
        Smallest('client-trials', '5', minutes=2, needs=[NODE, LIBRARIES, NPM, NODEJS_24, PYTHON_CLIENT, LINTERS, CLIENT_CLASS_PATH]), needs_jdk=True),
    Script(
        'scripts/library_trial.py', 'Seeded Pydantic, Zod and TypeBox models under their contracts, and changes to them',
        Smallest('client-trials', '2', minutes=2, needs=[NODE, LIBRARIES, NPM, NODEJS_24, PYTHON_CLIENT, LINTERS, CLIENT_CLASS_PATH]), needs_jdk=True),
    Script(
        'scripts/kafka-trial', 'The Kafka bridge under load, outages and takeovers',
        Smallest('protocol-trials', 'load 10000', minutes=4, needs=[NODE, KAFKA]), needs_jdk=True),
    Script(
        'scripts/rabbitmq_trial.py', 'The RabbitMQ bridge through failures',
        Smallest('protocol-trials', '4000', minutes=4, needs=[NODE, LIBRARIES, RABBITMQ])),
    Script(
        'scripts/deploy-trial', 'Deployments, node restarts and call policies under constant load',
        Smallest('node-trials', 'restart', minutes=2, needs=[NODE, NPM, PYTHON_CLIENT]), needs_jdk=True),
    JavaTests(
        'traffic-contract', 'The traffic rules of the feature contract, for every protocol',
        Smallest('java-trials', '"wamp_msgpack stalled_receiver"', minutes=3, variables='LONGEST_WAIT=30'),
        module='dev/contract', tests='TrafficContractIT',
        arguments=[Parameter('REGEX', 'only', '.*')], variables=[Parameter('LONGEST_WAIT', 'longest-wait', 1)], properties={'rounds': '20'},
        details="""
            REGEX selects trials by driver and rule, such as 'mqtt backlog.*'. The default includes the heavy trials that the build omits.
            No client may delay another for more than LONGEST_WAIT seconds, so use an idle machine.
            -Dstarling.home=TREE tests another packaged node."""),
    JavaTests(
        'amplification', 'A search for input whose cost grows faster than its size',
        Smallest('java-trials', '5', minutes=3),
        module='dev/contract', tests='AmplificationIT',
        arguments=[Parameter('SECONDS', 'seconds', 600)], variables=[NEW_SEED],
        details="""
            It compares memory and CPU time. -Dentries=REGEX selects entry points. -Dstarling.home=TREE tests another packaged node.
            A failure prints its seed. To replay it: SEED=N dev/run amplification 1"""),
    JavaTests(
        'live-heap', 'A search for input that the node keeps in memory without a charge',
        Smallest('java-trials', '"built-in .*"', minutes=4),
        module='dev/contract', tests='LiveHeapIT',
        arguments=[Parameter('REGEX', 'loads', '.*')],
        details="""
            It compares the live heap with the charged memory, for every field of every input. REGEX selects loads, such as 'routed CALL.*'.
            -Dheap=128m, -Dnodes=3 and -Drepetitions=N change the size. -Dstarling.home=TREE tests another packaged node."""),
    Script(
        'scripts/upgrade.py', 'An upgrade of one node, and a rollback from a backup',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=3, needs=[NODE, LIBRARIES, RELEASE])),
    Script(
        'scripts/rolling_upgrade.py', 'A rolling upgrade and downgrade of five nodes under load, with on-demand links',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=8, needs=[NODE, LIBRARIES, RELEASE])),
    Script(
        'scripts/connector-conformance', 'Imported connectors against Prism, and webhooks against their reference library',
        Smallest('protocol-trials', 'examples webhooks', minutes=5, variables='EXAMPLES=^petstore.json', needs=[NODE, NPM])),
    Script(
        'scripts/generated-client', 'A client that openapi-typescript generates for the admin API',
        Smallest('client-trials', '', minutes=1, needs=[NODE, NPM])),
    Script(
        'scripts/frameworks', 'The packaged clients in projects of real frameworks',
        Smallest('client-trials', '-m slow', minutes=15, needs=[NODE, NPM, PYTHON_CLIENT])),
    Script(
        'scripts/agent-conformance', 'The agent endpoint against the MCP conformance suite',
        Smallest('protocol-trials', '2025-11-25', minutes=2, variables='PATH="$PWD/dev/e2e/target/node24/bin:$PATH"', needs=[NODE, NPM, NODEJS_24])),
]

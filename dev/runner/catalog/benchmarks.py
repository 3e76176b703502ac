"""Benchmarks."""

from runner.java_tests import JavaTests, Parameter
from runner.long.needs import (
    CPU_LIMITS,
    GENERATOR,
    LIBRARIES,
    MOSQUITTO,
    NAMESPACES,
    NATS,
    NODE,
    NPM,
    PYTHON_CLIENT,
    SUPERUSER,
    TREE,
    program,
)
from runner.long.step import Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script(
        'bench/headline.py', "The README's figures: CPU time compared with NATS, and memory per idle client",
        Smallest('routing-benchmarks', '', minutes=3, variables='REPETITIONS=1 DURATION=1 WARMUP=1 SESSIONS=500', needs=[NODE, GENERATOR, NATS]),
        needs_jdk=True),
    Script(
        'bench/connections.py', '250,000 logged-in WebSockets with presence on 16 nodes, compared with 25,000',
        Smallest('cluster-benchmarks', '60 --nodes 3 --idle 1', minutes=2, needs=[NODE, LIBRARIES, GENERATOR, NAMESPACES]), needs_jdk=True, has_help=True),
    Script(
        'bench/compare.sh', 'CPU time per routed message, compared with NATS',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=2,
                 variables='REPETITIONS=1 DURATION=1 WARMUP=1 CASES=rpc-w64 TRANSPORTS=ws:json', needs=[NODE, GENERATOR, NATS])),
    Script(
        'bench/drift.sh', 'CPU time per routed message, compared with an earlier version',
        Smallest('routing-benchmarks', f'{TREE}', minutes=2, variables='ROUNDS=1 DURATION=1 WARMUP=1', needs=[NODE, GENERATOR])),
    Script(
        'bench/cluster.sh', 'CPU time of a call between two nodes',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=2,
                 variables='REPETITIONS=1 DURATION=1 WARMUP=1', needs=[NODE, GENERATOR, NATS])),
    Script(
        'bench/cluster_size.py', 'Cost of idling and of changes in clusters of several sizes',
        Smallest('cluster-benchmarks', '3', minutes=3, needs=[NODE, LIBRARIES, NAMESPACES])),
    Script(
        'bench/linear_scaling.py', 'Calls per second of 1 to 8 nodes with a fixed CPU share each (needs root)',
        Smallest('cluster-benchmarks', '2', minutes=1, needs=[NODE, LIBRARIES, SUPERUSER, CPU_LIMITS])),
    Script(
        'bench/partition_healing.py', 'Time until five nodes with a tenth of a core each heal a partition (needs root)',
        Smallest('cluster-benchmarks', '--seconds 10', minutes=4, needs=[NODE, LIBRARIES, NAMESPACES, CPU_LIMITS]), has_help=True),
    Script(
        'bench/flags.sh', 'Effect of JVM options and transport settings',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=1,
                 variables='REPETITIONS=1 DURATION=1 CASES=rpc-8x8 VARIANTS="as packaged;Serial"', needs=[NODE, GENERATOR])),
    Script(
        'bench/sessions.sh', 'Cost of opening and holding sessions',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=2,
                 variables='REPETITIONS=1 SESSIONS=500 TRANSPORTS=ws', needs=[NODE, GENERATOR, NATS]), needs_jdk=True),
    Script(
        'bench/inprocess.sh', 'Scaling, fan-out, permissions and limits, without sockets',
        Smallest('routing-benchmarks', 'Rights 1 0.5', minutes=1, needs=[NODE, GENERATOR])),
    Script(
        'bench/gateway.py', 'Cost of HTTP API gateway requests, compared with nginx',
        Smallest('feature-benchmarks', 'cost', minutes=4, variables='REPETITIONS=1 DURATION=1', needs=[NODE, program('nginx'), program('wrk')])),
    Script(
        'bench/validation.py', 'CPU time of an event that is validated against a contract, compared with an unchecked one',
        Smallest('feature-benchmarks', '500', minutes=0.5, needs=[NODE, LIBRARIES])),
    Script(
        'bench/mqtt.py', 'CPU time per MQTT message, compared with Mosquitto, and heap per connection',
        Smallest('feature-benchmarks', '1', minutes=2, needs=[NODE, LIBRARIES, MOSQUITTO]), needs_jdk=True),
    Script(
        'bench/mqtt_sessions.py', 'Throughput of persistent MQTT sessions, and the cost of sleeping ones',
        Smallest('feature-benchmarks', '100', minutes=1, needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'bench/live_state.py', 'A live map of 100,000 values, and one change to 5,000 watchers',
        Smallest('feature-benchmarks', '10', minutes=1, variables='VALUES=1000 DELIVERIES=20000', needs=[NODE, LIBRARIES])),
    Script(
        'bench/presence.py', 'Presence with 100,000 members in 10,000 rooms, and with 10,000 in one',
        Smallest('feature-benchmarks', '3', minutes=1, variables='SESSIONS=30', needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'bench/tasks.py', 'Small tasks compared with BullMQ, 100,000 waiting tasks, and jobs through outages',
        Smallest('feature-benchmarks', '', minutes=7, variables='TASKS=200', needs=[NODE, LIBRARIES, NPM, PYTHON_CLIENT, program('redis-server')]),
        needs_jdk=True),
    Script(
        'bench/python_client.py', "The Python client's calls per CPU second, compared with Autobahn|Python",
        Smallest('feature-benchmarks', '128', minutes=1, needs=[NODE, PYTHON_CLIENT])),
    Script(
        'bench/js-clients.sh', "The TypeScript client's CPU time per message, compared with wampy and Autobahn|JS",
        Smallest('feature-benchmarks', '1000 1', minutes=1, needs=[NODE, NPM])),
    Script(
        'bench/start.py', 'Startup time and initial memory of a node',
        Smallest('routing-benchmarks', '1', minutes=0.5, needs=[NODE])),
    Script(
        'bench/cold_start.py', 'CPU time of a new node in its first ten seconds under load',
        Smallest('routing-benchmarks', f'{TREE} --rounds 1 --batch 1', minutes=2, needs=[NODE, LIBRARIES]), has_help=True),
    Script(
        'bench/latency.py', 'Latency percentiles beside NATS, and during a replay, a backup and logins',
        Smallest('cluster-benchmarks', '--rate 100 --seconds 1 --rounds 1 --warm-up 0', minutes=4, needs=[NODE, LIBRARIES, NATS]), has_help=True),
    Script(
        'bench/bursts.py', "A quiet client's longest wait during bursts of subscriptions and meta API calls",
        Smallest('routing-benchmarks', '--rounds 1 --warm-up 0', minutes=0.5, needs=[NODE, LIBRARIES]), has_help=True),
    JavaTests(
        'quiet-client', "A quiet client's longest wait under each mandatory heap load",
        Smallest('java-trials', '"options .*"', minutes=1),
        module='dev/contract', tests='QuietClientIT',
        arguments=[Parameter('REGEX', 'loads', '.*')],
        details="REGEX selects loads, such as 'task .*'. -Dstarling.home=TREE measures another packaged node."),
    Script(
        'bench/rebuild.py', 'Replacement of every disk on real nodes: speed compared with cp, and call latency',
        Smallest('cluster-benchmarks', '--megabytes 10 --disks 1', minutes=1, needs=[NODE, LIBRARIES])),
    Script(
        'bench/durable.py', 'Throughput and CPU time of durable events, compared with JetStream',
        Smallest('cluster-benchmarks', '1 1 --warm-up 0', minutes=2, needs=[NODE, LIBRARIES, NATS])),
    Script(
        'bench/durable_rooms.py', 'CPU time of chat rooms on ordinary, durable and followed topics, on three nodes',
        Smallest('cluster-benchmarks', '--seconds 1 --warm-up 1 --subscribers 200', minutes=2, needs=[NODE, LIBRARIES, GENERATOR])),
    Script(
        'bench/large_backup.py', 'A backup and a restore of more events than the heap holds',
        Smallest('node-trials', '256', minutes=1, needs=[NODE, LIBRARIES])),
    Script(
        'bench/store.sh', 'Open time and commit rate of the store',
        Smallest('java-tools', '{work}/store 1000 256 1', minutes=2)),
    Script(
        'bench/console.py', "Cost of the console's overview and long lists",
        Smallest('feature-benchmarks', 'lists 1000 10', minutes=1, needs=[NODE, LIBRARIES])),
    Script(
        'scripts/consumer-trial', 'Consumer throughput, and the cost of idle consumers',
        Smallest('cluster-benchmarks', '1000 10 1', minutes=1, needs=[NODE]), needs_jdk=True),
    Script(
        'scripts/agent-load', 'Memory and CPU time with many AI agents and tools',
        Smallest('feature-benchmarks', '5 5 1', minutes=1, needs=[NODE]), needs_jdk=True),
    JavaTests(
        'cluster-routes', 'Propagation time and memory of routes in a cluster',
        Smallest('java-trials', '4000', minutes=3),
        module='distribution', tests='ClusterRoutesIT',
        arguments=[Parameter('ROUTES', 'routes', 100_000)], reports='cluster-routes-*.txt'),
]

"""Durable events, tasks, live state and presence."""

from runner.java_tests import FIRST_SEED, OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.needs import GENERATOR, LIBRARIES, NATS, NODE, NPM, PYTHON_CLIENT, program
from runner.long.step import CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    JavaTests(
        'simulate-log', 'The replicated log with failing processes, links and disks',
        CoveredBy('sweeps'),
        module='platform/kit', tests='LogSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    JavaTests(
        'simulate-administration', 'Random administration of whole nodes in virtual time',
        CoveredBy('sweeps'),
        module='distribution', tests='AdministrationUnderLoadTest#noAcknowledgedEventIsLostSilently',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT,
        details='It prints each failing seed. To replay one with its log: dev/run simulate-administration 1 SEED'),
    Script(
        'scripts/administration_under_load.py', 'Random administration of packaged nodes while events flow',
        Smallest('node-trials', '1 --nodes 1', minutes=6, needs=[NODE, LIBRARIES]), has_help=True),
    Script(
        'scripts/durability', 'Durable events under kills, partitions and disk faults (needs root)',
        CoveredBy('suite-faults'), has_help=True),
    Script(
        'bench/durable.py', 'Throughput and CPU time of durable events, compared with JetStream',
        Smallest('cluster-benchmarks', '1 1 --warm-up 0', minutes=2, needs=[NODE, LIBRARIES, NATS])),
    Script(
        'bench/history_pages.py', 'CPU time of a wildcard page of a large history, compared with JetStream',
        Smallest('cluster-benchmarks', '1000 1', minutes=0.5, needs=[NODE, LIBRARIES, NATS])),
    Script(
        'bench/durable_rooms.py', 'CPU time of chat rooms on ordinary, durable and followed topics, compared with JetStream',
        Smallest('cluster-benchmarks', '--seconds 1 --warm-up 1 --subscribers 200', minutes=3, needs=[NODE, LIBRARIES, GENERATOR, NATS])),
    Script(
        'scripts/dead-letters', 'Dead letters and delayed events of a consumer, through failovers',
        Smallest('node-trials', '--orders 210 --delayed 1000', minutes=3, needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'scripts/consumer-trial', 'Consumer throughput, and the cost of idle consumers',
        Smallest('cluster-benchmarks', '1000 10 1', minutes=1, needs=[NODE]), needs_jdk=True),
    JavaTests(
        'simulate-tasks', 'Tasks with crashes, partitions, restarts, lost workers and cancellations',
        CoveredBy('sweeps'),
        module='features/tasks', tests='TaskSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 5_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    Script(
        'bench/tasks.py', 'Small tasks compared with BullMQ, 100,000 waiting tasks, and jobs through outages',
        Smallest('feature-benchmarks', '', minutes=7, variables='TASKS=200', needs=[NODE, LIBRARIES, NPM, PYTHON_CLIENT, program('redis-server')]),
        needs_jdk=True),
    JavaTests(
        'simulate-live-state', 'Live maps with partitions, restarts, expiry and permission changes',
        CoveredBy('sweeps'),
        module='router-core', tests='LiveStateSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 5_000)], properties=OPTIMIZING_JIT,
        details="After random writes and failures, every watcher's map must equal the retained events."),
    Script(
        'bench/live_state.py', 'A large live map, one change to 5,000 watchers, and snapshots compared with NATS',
        Smallest('feature-benchmarks', '10', minutes=1, variables='VALUES=1000 DELIVERIES=20000', needs=[NODE, LIBRARIES, NATS])),
    JavaTests(
        'simulate-presence', 'Presence in clusters with kills, partitions and resumption',
        CoveredBy('sweeps'),
        module='features/presence', tests='PresenceSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    Script(
        'bench/presence.py', 'Presence with 100,000 members in 10,000 rooms, and with 10,000 in one',
        Smallest('feature-benchmarks', '3', minutes=1, variables='SESSIONS=30', needs=[NODE, LIBRARIES]), needs_jdk=True),
]

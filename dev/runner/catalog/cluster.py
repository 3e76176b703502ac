"""Clusters."""

from runner.java_tests import NEW_SEED, OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.needs import COMBINED_TRIAL, CPU_LIMITS, GENERATOR, LIBRARIES, NAMESPACES, NATS, NODE, NPM, PYTHON_CLIENT, SUPERUSER
from runner.long.step import IN_FULL_TIER, CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

LARGE_HEAP = '-Xmx8g -Xmn4g -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:+UseCompactObjectHeaders -Dio.netty.leakDetection.level=disabled'
ENDURANCE = """
    A round takes 20 seconds, and the shortest run 18 minutes. A failure names what grew, and by how much per round.
    See docs/internals/endurance.md."""

TOOLS: list[Tool] = [
    JavaTests(
        'simulate-cluster', 'Replication and membership with failing nodes, links and disks',
        CoveredBy('sweeps'),
        module='cluster', tests='MembersSimulationTest,ReplicationSimulationTest,DetectionTest,SplitSimulationTest,DetoursSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000)],
        properties=OPTIMIZING_JIT | {'hours': '20000', 'nodes': '20', 'changes': '5000', 'routes': '50000'},
        details="""
            While all nodes are administered, they are killed, lose power or disks, freeze, have wrong clocks, join and are removed. Links lose,
            delay, repeat and reorder messages, and are cut in one direction. All nodes must then agree, and two separated nodes must have a link
            through any third node that reaches both.
            DetectionTest prints the failure detection time, and the false positives in 20,000 node hours. SplitSimulationTest prints how soon
            the halves of a 20-node cluster converge after a 30-minute partition.
            A failure prints its seed. To replay it: ./mvnw -q -pl cluster -am test -Dtest=CLASS -Dseed=SEED"""),
    JavaTests(
        'simulate-scale', 'Time and traffic of changes, failures and partitions with 1,000 nodes',
        IN_FULL_TIER,
        module='cluster', tests='ScaleSimulationTest#changes*',
        arguments=[Parameter('NODES', 'members', 1_000)], properties={'starling.test.jvm-flags': LARGE_HEAP},
        details="""
            The real classes for membership, failure detection, on-demand links and replication run in virtual time. Handshakes, routes and CPU
            time are not simulated. The run fails if a figure exceeds its limit.
            The default size uses up to 8 GiB of heap and seven minutes of CPU time. The time grows with the square of the size."""),
    JavaTests(
        'kill-cluster', 'Calls and events while nodes are killed, stopped or frozen',
        CoveredBy('volumes'),
        module='distribution', tests='ClusterKillIT',
        arguments=[Parameter('TIMES', 'faults', 200)], variables=[NEW_SEED], reports='cluster-kill.txt'),
    JavaTests(
        'kill-administration', 'Three nodes that are killed during administration',
        Smallest('java-trials', '3', minutes=3),
        module='distribution', tests='ClusterAdministrationKillIT',
        arguments=[Parameter('KILLS', 'kills', 1_000)], variables=[NEW_SEED], reports='cluster-administration-kill.txt'),
    JavaTests(
        'simulate-endurance', 'Growth of three nodes while names come and go, in virtual time',
        Smallest('endurance', '18', minutes=4),
        module='distribution', tests='EnduranceTest',
        arguments=[Parameter('MINUTES', 'minutes', 30), Parameter('SEED', 'seed', 1)], reports='endurance-virtual.txt', details=ENDURANCE),
    JavaTests(
        'endurance', 'The same rounds on packaged nodes, with resident memory, threads and descriptors',
        Smallest('endurance', '18', minutes=22),
        module='distribution', tests='EnduranceIT',
        arguments=[Parameter('MINUTES', 'minutes', 30)], reports='endurance-packaged.txt', details=ENDURANCE),
    Script(
        'scripts/combined-trial', 'Load, operations and the shipped settings together, judged by general rules',
        Smallest('combined-trial-1', '--list 1/2', minutes=14, needs=COMBINED_TRIAL), has_help=True),
    Script(
        'scripts/bad_week.py', 'Five nodes through a series of failures (needs root)',
        CoveredBy('suite-network')),
    Script(
        'scripts/regions_trial.py', 'Nodes in three zones with delay, jitter and packet loss (needs root)',
        Smallest('node-trials', '0.5', minutes=3, needs=[NODE, LIBRARIES, NAMESPACES]), has_help=True),
    Script(
        'scripts/deploy-trial', 'Deployments, node restarts and call policies under constant load',
        Smallest('node-trials', 'restart', minutes=2, needs=[NODE, NPM, PYTHON_CLIENT]), needs_jdk=True),
    Script(
        'scripts/paced_drain.py', 'Departures per second, failed calls and refused writes while a node with 10,000 clients stops',
        Smallest('node-trials', '--clients 1000', minutes=1, needs=[NODE]), has_help=True),
    Script(
        'bench/partition_healing.py', 'Time until five nodes with a tenth of a core each heal a partition (needs root)',
        Smallest('cluster-benchmarks', '--seconds 10', minutes=4, needs=[NODE, LIBRARIES, NAMESPACES, CPU_LIMITS]), has_help=True),
    Script(
        'bench/realm_isolation.py', "A quiet realm's losses and waits beside other realms' load on a link, compared with NATS",
        Smallest('cluster-benchmarks', '--load large-results replay --link 100 --seconds 1 --warm-up 1', minutes=2, needs=[NODE, GENERATOR, NATS]),
        has_help=True),
    Script(
        'bench/cluster.sh', 'CPU time of calls and fan-out between two nodes, compared with NATS',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=2,
                 variables='REPETITIONS=1 DURATION=1 WARMUP=1', needs=[NODE, GENERATOR, NATS])),
    Script(
        'bench/cluster_size.py', 'Cost of idling and of changes in clusters of several sizes',
        Smallest('cluster-benchmarks', '3', minutes=3, needs=[NODE, LIBRARIES, NAMESPACES])),
    JavaTests(
        'cluster-routes', 'Propagation time and memory of routes in a cluster',
        CoveredBy('volumes'),
        module='distribution', tests='ClusterRoutesIT',
        arguments=[Parameter('ROUTES', 'routes', 100_000)], reports='cluster-routes-*.txt'),
    Script(
        'bench/linear_scaling.py', 'Calls per second of 1 to 8 nodes with a fixed CPU share each (needs root)',
        Smallest('cluster-benchmarks', '2', minutes=1, needs=[NODE, LIBRARIES, SUPERUSER, CPU_LIMITS])),
    Script(
        'bench/connections.py', '250,000 logged-in WebSockets with presence on 16 nodes, compared with 25,000',
        Smallest('cluster-benchmarks', '60 --nodes 3 --idle 1', minutes=2, needs=[NODE, LIBRARIES, GENERATOR, NAMESPACES]), needs_jdk=True, has_help=True),
]

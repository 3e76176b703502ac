"""Simulations and randomized tests."""

from runner.java_tests import FIRST_SEED, NEW_SEED, OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.step import Smallest
from runner.script import Script
from runner.tool import Tool

LARGE_HEAP = '-Xmx8g -Xmn4g -XX:+UseSerialGC -XX:+UseTransparentHugePages -XX:+UseCompactObjectHeaders -Dio.netty.leakDetection.level=disabled'

TOOLS: list[Tool] = [
    JavaTests(
        'simulate-core', 'The router core against a reference model',
        Smallest('simulations', '2', minutes=2),
        module='router-core', tests='CoreSimulationTest,ModelSimulationTest,RightsSimulationTest,QuotaSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000)], properties=OPTIMIZING_JIT,
        details="""
            In CoreSimulationTest, all clients act concurrently, and cluster links are slow, fill up and break. RightsSimulationTest also changes
            the clients' permissions, and QuotaSimulationTest their limits. In ModelSimulationTest, one client acts at a time, and a reference model
            predicts every message.
            A failure prints its seed. To replay it: ./mvnw -q -pl router-core -am test -Dtest=CLASS -Dseed=SEED"""),
    JavaTests(
        'simulate-cluster', 'Replication and membership with failing nodes, links and disks',
        Smallest('simulations', '2 -Dhours=200 -Dnodes=6 -Dchanges=300 -Droutes=3000', minutes=3),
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
        Smallest('simulations', '40', minutes=2),
        module='cluster', tests='ScaleSimulationTest#changes*',
        arguments=[Parameter('NODES', 'members', 1_000)], properties={'starling.test.jvm-flags': LARGE_HEAP},
        details="""
            The real classes for membership, failure detection, on-demand links and replication run in virtual time. Handshakes, routes and CPU
            time are not simulated. The run fails if a figure exceeds its limit.
            The default size uses up to 8 GiB of heap and seven minutes of CPU time. The time grows with the square of the size."""),
    JavaTests(
        'simulate-administration', 'Random administration of whole nodes in virtual time',
        Smallest('simulations', '1', minutes=3),
        module='distribution', tests='AdministrationUnderLoadTest#noAcknowledgedEventIsLostSilently',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT,
        details='It prints each failing seed. To replay one with its log: dev/run simulate-administration 1 SEED'),
    JavaTests(
        'simulate-replacement', 'Replacement of nodes and disks in virtual time',
        Smallest('simulations', '1', minutes=3),
        module='distribution', tests='ReplacementTest#automation*',
        arguments=[Parameter('SEEDS', 'seeds', 2_000), FIRST_SEED], properties=OPTIMIZING_JIT,
        seeds_per_jvm=100,  # Each seed leaves about 10 MB in the JVM.
        details='It prints each failing seed. To replay one with its log: dev/run simulate-replacement 1 SEED'),
    JavaTests(
        'simulate-incidents', 'Sequences of faults and operator actions in virtual time',
        Smallest('simulations', '1', minutes=3),
        module='distribution', tests='IncidentTest#anySequence*',
        arguments=[Parameter('SEEDS', 'seeds', 200), FIRST_SEED], properties=OPTIMIZING_JIT,
        seeds_per_jvm=50,
        details='It prints each failing seed. To replay one with its log: dev/run simulate-incidents 1 SEED'),
    JavaTests(
        'simulate-presence', 'Presence in clusters with kills, partitions and resumption',
        Smallest('simulations', '2', minutes=2),
        module='features/presence', tests='PresenceSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    JavaTests(
        'simulate-tasks', 'Tasks with crashes, partitions, restarts, lost workers and cancellations',
        Smallest('simulations', '2', minutes=2),
        module='features/tasks', tests='TaskSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 5_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    JavaTests(
        'simulate-live-state', 'Live maps with partitions, restarts, expiry and permission changes',
        Smallest('simulations', '2', minutes=1),
        module='router-core', tests='LiveStateSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 5_000)], properties=OPTIMIZING_JIT,
        details="After random writes and failures, every watcher's map must equal the retained events."),
    JavaTests(
        'simulate-log', 'The replicated log with failing processes, links and disks',
        Smallest('simulations', '2', minutes=2),
        module='platform/kit', tests='LogSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    JavaTests(
        'simulate-mqtt', 'MQTT sessions on several nodes with failing processes, links and disks',
        Smallest('simulations', '2', minutes=2),
        module='features/mqtt', tests='SessionSimulationTest,ClaimSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    JavaTests(
        'power-cuts', 'The store and durable events on disks that lose power',
        Smallest('java-tools', '2', minutes=2),
        module='platform/kit', tests='PowerCut*Test',
        arguments=[Parameter('SEEDS', 'seeds', 100_000)], properties=OPTIMIZING_JIT,
        subsets={'events': 'PowerCutLogTest', 'store': 'PowerCutTest', 'both': 'PowerCut*Test'},
        details="""
            Each seed has ten power cuts.
            A failure prints its seed. To replay it: ./mvnw -q -pl platform/kit -am test -Dtest=CLASS -Dseed=SEED"""),
    JavaTests(
        'rbac-cases', 'Permission decisions against a reference evaluator',
        Smallest('java-tools', '10', minutes=1),
        module='security', tests='PolicyPropertyTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000)], properties=OPTIMIZING_JIT,
        details="""
            Each seed has 100 decisions.
            A failure prints its seed. To replay it: ./mvnw -q -pl security -am test -Dtest=PolicyPropertyTest -Dseed=SEED"""),
    Script(
        'scripts/fuzz', 'Fuzzing of serializers, framings, sessions and cluster messages',
        Smallest('java-tools', '1', minutes=4), needs_jdk=True),
    JavaTests(
        'fuzz-gateway', 'Fuzzing of the HTTP API gateway',
        Smallest('java-tools', '1', minutes=2),
        module='http-gateway', tests='ExpressionFuzzTest,SpecificationFuzzTest,ApiRequestFuzzTest',
        arguments=[Parameter('SECONDS', 'seconds', 60)], variables=[NEW_SEED], properties=OPTIMIZING_JIT,
        details="""
            Each class runs for SECONDS.
            A failure prints its seed. To replay it: ./mvnw -q -pl http-gateway -am test -Dtest=CLASS -Dseed=SEED"""),
    Script(
        'scripts/stalls.py', 'Any test or trial, while random Java threads stall',
        Smallest('java-tools', '--longest 0.05 dev/run rbac-cases 10', minutes=2), has_help=True),
    Script(
        'scripts/jcstress', 'Concurrency tests of the code that event loops share',
        Smallest('java-tools', 'quick -t MailboxStress.PostAndDrain', minutes=3)),
]

"""Routing and permissions."""

from runner.java_tests import OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.needs import GENERATOR, LIBRARIES, NATS, NODE, TREE
from runner.long.step import CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    JavaTests(
        'simulate-core', 'The router core against a reference model',
        CoveredBy('sweeps'),
        module='router-core', tests='CoreSimulationTest,ModelSimulationTest,RightsSimulationTest,QuotaSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000)], properties=OPTIMIZING_JIT,
        details="""
            In CoreSimulationTest, all clients act concurrently, and cluster links are slow, fill up and break. RightsSimulationTest also changes
            the clients' permissions, and QuotaSimulationTest their limits. In ModelSimulationTest, one client acts at a time, and a reference model
            predicts every message.
            A failure prints its seed. To replay it: ./mvnw -q -pl router-core -am test -Dtest=CLASS -Dseed=SEED"""),
    JavaTests(
        'rbac-cases', 'Permission decisions against a reference evaluator',
        CoveredBy('sweeps'),
        module='security', tests='PolicyPropertyTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000)], properties=OPTIMIZING_JIT,
        details="""
            Each seed has 100 decisions.
            A failure prints its seed. To replay it: ./mvnw -q -pl security -am test -Dtest=PolicyPropertyTest -Dseed=SEED"""),
    Script(
        'scripts/jcstress', 'Concurrency tests of the code that event loops share',
        Smallest('java-trials', 'quick -t MailboxStress.PostAndDrain', minutes=3)),
    Script(
        'bench/browser_calls.py', "CPU time of a page's call compared with NATS, with and without compression",
        Smallest('routing-benchmarks', '--calls 3000 --rounds 1', minutes=1, needs=[NODE, NATS])),
    Script(
        'bench/browser_tabs.py', 'Memory of a node with many browser tabs',
        Smallest('routing-benchmarks', '--tabs 200', minutes=1, needs=[NODE]), needs_jdk=True),
    Script(
        'bench/headline.py', "The README's figures: CPU time compared with NATS, and memory per idle client",
        Smallest('routing-benchmarks', '', minutes=3, variables='REPETITIONS=1 DURATION=1 WARMUP=1 SESSIONS=500', needs=[NODE, GENERATOR, NATS]),
        needs_jdk=True),
    Script(
        'bench/compare.sh', 'CPU time per routed message, compared with NATS',
        CoveredBy('headline')),
    Script(
        'bench/drift.py', 'CPU time per routed message, compared with an earlier version',
        Smallest('routing-benchmarks', f'{TREE} --rounds 1 --warm-up 1', minutes=2, needs=[NODE, GENERATOR])),
    Script(
        'bench/latency.py', 'Latency percentiles beside NATS, and during a replay, a backup and logins',
        Smallest('cluster-benchmarks', '--rate 100 --seconds 1 --rounds 1 --warm-up 0', minutes=4, needs=[NODE, LIBRARIES, NATS]), has_help=True),
    Script(
        'bench/inprocess.sh', 'Scaling, fan-out, permissions and limits, without sockets',
        Smallest('routing-benchmarks', 'Rights 1 0.5', minutes=1, needs=[NODE, GENERATOR])),
]

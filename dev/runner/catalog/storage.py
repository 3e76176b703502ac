"""Storage and recovery."""

from runner.java_tests import FIRST_SEED, NEW_SEED, OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.needs import KAFKA, LIBRARIES, NODE, program
from runner.long.step import CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    JavaTests(
        'power-cuts', 'The store and durable events on disks that lose power',
        CoveredBy('sweeps'),
        module='platform/kit', tests='PowerCut*Test',
        arguments=[Parameter('SEEDS', 'seeds', 100_000)], properties=OPTIMIZING_JIT,
        subsets={'events': 'PowerCutLogTest', 'store': 'PowerCutTest', 'both': 'PowerCut*Test'},
        details="""
            Each seed has ten power cuts.
            A failure prints its seed. To replay it: ./mvnw -q -pl platform/kit -am test -Dtest=CLASS -Dseed=SEED"""),
    JavaTests(
        'kill-store', 'A store that is killed while it writes',
        CoveredBy('volumes'),
        module='base/store', tests='KillTest',
        arguments=[Parameter('KILLS', 'kills', 200)]),
    JavaTests(
        'kill-daemon', 'A node that is killed during administration',
        Smallest('java-trials', '5', minutes=3),
        module='distribution', tests='KillIT',
        arguments=[Parameter('KILLS', 'kills', 200)], variables=[NEW_SEED], reports='kill.txt'),
    JavaTests(
        'simulate-replacement', 'Replacement of nodes and disks in virtual time',
        CoveredBy('sweeps'),
        module='distribution', tests='ReplacementTest#automation*',
        arguments=[Parameter('SEEDS', 'seeds', 2_000), FIRST_SEED], properties=OPTIMIZING_JIT,
        seeds_per_jvm=100,  # Each seed leaves about 10 MB in the JVM.
        details='It prints each failing seed. To replay one with its log: dev/run simulate-replacement 1 SEED'),
    JavaTests(
        'simulate-incidents', 'Sequences of faults and operator actions in virtual time',
        CoveredBy('sweeps'),
        module='distribution', tests='IncidentTest#anySequence*',
        arguments=[Parameter('SEEDS', 'seeds', 200), FIRST_SEED], properties=OPTIMIZING_JIT,
        seeds_per_jvm=50,
        details='It prints each failing seed. To replay one with its log: dev/run simulate-incidents 1 SEED'),
    Script(
        'scripts/spool_trial.py', 'Whether a Kafka spool survives a kill, and safe-to-stop waits for it',
        Smallest('node-trials', '', minutes=2, needs=[NODE, LIBRARIES, KAFKA, program('kcat')]), needs_jdk=True),
    Script(
        'bench/rebuild.py', 'Replacement of every disk on real nodes: speed compared with cp, and call latency',
        Smallest('cluster-benchmarks', '--megabytes 10 --disks 1', minutes=1, needs=[NODE, LIBRARIES])),
    Script(
        'bench/large_backup.py', 'A backup and a restore of more events than the heap holds',
        Smallest('node-trials', '128', minutes=2, needs=[NODE, LIBRARIES])),
    Script(
        'bench/store.sh', 'Open time and commit rate of the store',
        Smallest('java-trials', '{work}/store 1000 256 1', minutes=2)),
]

"""A node's startup, memory and limits."""

from runner.java_tests import NEW_SEED, JavaTests, Parameter
from runner.long.needs import GENERATOR, LIBRARIES, NODE, TREE
from runner.long.step import CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script(
        'bench/start.py', 'Startup time and initial memory of a node',
        Smallest('routing-benchmarks', '1', minutes=0.5, needs=[NODE])),
    Script(
        'bench/script_lines.py', 'CPU time of a line of `starling -`, compared with a whole command',
        Smallest('routing-benchmarks', '--rounds 1 --lines 10', minutes=1, needs=[NODE]), has_help=True),
    Script(
        'bench/cold_start.py', 'CPU time of a new node in its first ten seconds under load',
        Smallest('routing-benchmarks', f'{TREE} --rounds 1 --batch 1', minutes=2, needs=[NODE, LIBRARIES]), has_help=True),
    Script(
        'bench/flags.sh', 'Effect of JVM options and transport settings',
        Smallest('routing-benchmarks', '{work}/results.jsonl', minutes=1,
                 variables='REPETITIONS=1 DURATION=1 CASES=rpc-8x8 VARIANTS="as packaged;Serial"', needs=[NODE, GENERATOR])),
    Script(
        'bench/sessions.sh', 'Cost of opening and holding sessions',
        CoveredBy('headline'), needs_jdk=True),
    Script(
        'bench/million_sessions.py', 'A million logged-in sessions on one node, compared with 100,000',
        Smallest('routing-benchmarks', '20000 --collector G1', minutes=1, needs=[NODE, LIBRARIES, GENERATOR]), needs_jdk=True, has_help=True),
    Script(
        'bench/bursts.py', "A quiet client's longest wait during bursts of subscriptions and meta API calls",
        Smallest('routing-benchmarks', '--rounds 1 --warm-up 0', minutes=0.5, needs=[NODE, LIBRARIES]), has_help=True),
    JavaTests(
        'quiet-client', "A quiet client's longest wait under each mandatory heap load",
        CoveredBy('volumes'),
        module='dev/contract', tests='QuietClientIT',
        arguments=[Parameter('REGEX', 'loads', '.*')],
        details="REGEX selects loads, such as 'task .*'. -Dstarling.home=TREE measures another packaged node."),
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
    JavaTests(
        'connection-memory', 'Resident memory compared with the charges, in every state of a connection',
        Smallest('protocol-trials', '"http jdk .*(TLS|HTTP/2).*"', minutes=3),
        module='dev/contract', tests='ConnectionMemoryIT',
        arguments=[Parameter('REGEX', 'loads', '.*')],
        details="""
            REGEX selects loads by listener type, TLS engine and state, such as 'mqtt (plain|jdk|openssl) .*'. -Dconnections=N changes the size."""),
    Script(
        'scripts/fuzz', 'Fuzzing of serializers, framings, sessions and cluster messages',
        Smallest('java-trials', '1', minutes=4), needs_jdk=True),
    Script(
        'bench/console.py', "Cost of the console's overview and long lists",
        Smallest('feature-benchmarks', 'lists 1000 10', minutes=1, needs=[NODE, LIBRARIES])),
]

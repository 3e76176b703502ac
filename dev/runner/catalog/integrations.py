"""MQTT, HTTP, agents and bridges."""

from runner.java_tests import FIRST_SEED, NEW_SEED, OPTIMIZING_JIT, JavaTests, Parameter
from runner.long.needs import KAFKA, LIBRARIES, MOSQUITTO, NODE, NODEJS_24, NPM, RABBITMQ, program
from runner.long.step import CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    JavaTests(
        'simulate-mqtt', 'MQTT sessions on several nodes with failing processes, links and disks',
        CoveredBy('sweeps'),
        module='features/mqtt', tests='SessionSimulationTest,ClaimSimulationTest',
        arguments=[Parameter('SEEDS', 'seeds', 10_000), FIRST_SEED], properties=OPTIMIZING_JIT),
    Script(
        'scripts/mqtt-differential', 'The same seeded MQTT packet sequences against Starling and Mosquitto',
        CoveredBy('suite-mqtt'), has_help=True),
    Script(
        'scripts/mqtt-fleet', 'Persistent MQTT sessions under kills, partitions and wiped disks (needs root)',
        CoveredBy('suite-mqtt'), has_help=True),
    Script(
        'bench/mqtt.py', 'CPU time per MQTT message, compared with Mosquitto, and heap per connection',
        Smallest('feature-benchmarks', '1', minutes=2, needs=[NODE, LIBRARIES, MOSQUITTO]), needs_jdk=True),
    Script(
        'bench/mqtt_sessions.py', 'Throughput of persistent MQTT sessions, and the cost of sleeping ones',
        Smallest('feature-benchmarks', '100', minutes=1, needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'bench/mqtt_bridge.py', "CPU time per bridged MQTT message, compared with Mosquitto's bridge",
        Smallest('feature-benchmarks', '1000', minutes=1, needs=[NODE, LIBRARIES, MOSQUITTO])),
    Script(
        'scripts/mqtt_bridge_trial.py', 'The MQTT bridge through failures, and with a backlog that exceeds the heap',
        Smallest('protocol-trials', '7000', minutes=4, needs=[NODE, LIBRARIES, MOSQUITTO, NPM])),
    JavaTests(
        'fuzz-gateway', 'Fuzzing of the HTTP API gateway',
        Smallest('java-trials', '1', minutes=2),
        module='http-gateway', tests='ExpressionFuzzTest,SpecificationFuzzTest,ApiRequestFuzzTest',
        arguments=[Parameter('SECONDS', 'seconds', 60)], variables=[NEW_SEED], properties=OPTIMIZING_JIT,
        details="""
            Each class runs for SECONDS.
            A failure prints its seed. To replay it: ./mvnw -q -pl http-gateway -am test -Dtest=CLASS -Dseed=SEED"""),
    Script(
        'bench/gateway.py', 'Cost of HTTP API gateway requests, compared with nginx',
        Smallest('feature-benchmarks', 'cost', minutes=4, variables='REPETITIONS=1 DURATION=1', needs=[NODE, program('nginx'), program('wrk')])),
    Script(
        'bench/payloads.py', 'Cost of a payload through the gateway, a connector and MCP, compared with WAMP',
        Smallest('feature-benchmarks', '--records 200 --megabytes 0.1', minutes=0.5, needs=[NODE, LIBRARIES, program('nginx')])),
    Script(
        'bench/graphql_subscribers.py', 'Cost of an event to 100 GraphQL subscribers, compared with WAMP subscribers',
        Smallest('feature-benchmarks', '--records 1 --events 2', minutes=0.5, needs=[NODE, LIBRARIES])),
    Script(
        'bench/graphql_queries.py', 'Cost of a GraphQL query, compared with the same WAMP calls',
        Smallest('feature-benchmarks', '--records 2 --queries 2', minutes=0.5, needs=[NODE, LIBRARIES])),
    Script(
        'bench/forward_cookie.py', 'Cost of a forwarded request with an OpenID cookie, compared with nginx',
        Smallest('feature-benchmarks', '--records 2 --cookies 3 --megabytes 0.1', minutes=0.5, needs=[NODE, LIBRARIES, NPM, program('nginx')])),
    Script(
        'bench/webhooks.py', 'CPU time per event through a webhook, compared with a Java loop',
        Smallest('bridge-benchmarks', '--warm-up 0 --bursts 1', minutes=1, needs=[NODE, LIBRARIES]), needs_jdk=True),
    Script(
        'scripts/connector-conformance', 'Imported connectors against Prism, and webhooks against their reference library',
        Smallest('protocol-trials', 'examples webhooks', minutes=5, variables='EXAMPLES=^petstore.json', needs=[NODE, NPM])),
    Script(
        'scripts/agent-conformance', 'The agent endpoint against the MCP conformance suite',
        Smallest('protocol-trials', '2025-11-25', minutes=2, variables='PATH="$PWD/dev/e2e/target/node24/bin:$PATH"', needs=[NODE, NPM, NODEJS_24])),
    Script(
        'scripts/agent-load', 'Memory and CPU time with many AI agents and tools',
        Smallest('feature-benchmarks', '5 5 1', minutes=1, needs=[NODE]), needs_jdk=True),
    Script(
        'scripts/edge_trial.py', 'Bridges between clusters over an unreliable network (needs root)',
        CoveredBy('suite-network')),
    Script(
        'bench/kafka_bridge.py', 'CPU time per message through the Kafka bridge, compared with a Java program',
        Smallest('bridge-benchmarks', '--warm-up 0 --bursts 1', minutes=1, needs=[NODE, KAFKA]), needs_jdk=True),
    Script(
        'bench/rabbitmq_bridge.py', 'CPU time per message through the RabbitMQ bridge, compared with a Java program',
        Smallest('bridge-benchmarks', '--warm-up 0 --bursts 1', minutes=1, needs=[NODE, LIBRARIES, RABBITMQ]), needs_jdk=True),
    Script(
        'bench/postgres_outbox.py', 'CPU time per row through the PostgreSQL outbox, compared with a Java loop',
        Smallest('bridge-benchmarks', '--warm-up 0 --bursts 1', minutes=1, needs=[NODE, program('/usr/sbin/pgbouncer')]), needs_jdk=True),
    Script(
        'scripts/kafka-trial', 'The Kafka bridge under load, outages and takeovers',
        Smallest('protocol-trials', 'load 10000', minutes=4, needs=[NODE, KAFKA]), needs_jdk=True),
    Script(
        'scripts/rabbitmq_trial.py', 'The RabbitMQ bridge through failures',
        Smallest('protocol-trials', '4000', minutes=4, needs=[NODE, LIBRARIES, RABBITMQ])),
    Script(
        'scripts/rotation_trial.py', 'Rotation of all outgoing credentials on three nodes under traffic',
        Smallest('protocol-trials', '100', minutes=3, needs=[NODE, LIBRARIES, KAFKA, RABBITMQ, program('psql')]), needs_jdk=True),
]

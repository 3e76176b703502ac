"""Clients and contracts."""

from runner.long.needs import BENCH_CLASS_PATH, CLIENT_CLASS_PATH, LIBRARIES, LINTERS, NATS, NODE, NODEJS_24, NPM, PYTHON_CLIENT
from runner.long.step import Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script(
        'scripts/frameworks', 'The packaged clients in projects of real frameworks',
        Smallest('client-trials', '-m slow', minutes=15, needs=[NODE, NPM, PYTHON_CLIENT])),
    Script(
        'bench/java_client.py', "The Java client's CPU time per typed message, compared with jnats and Jackson",
        Smallest('feature-benchmarks', '--warm-up 0 --rounds 1', minutes=2, needs=[NODE, BENCH_CLASS_PATH, NATS])),
    Script(
        'bench/js-clients.sh', "The TypeScript client's CPU time per message, compared with wampy and Autobahn|JS",
        Smallest('feature-benchmarks', '1000 1', minutes=1, needs=[NODE, NPM])),
    Script(
        'bench/python_client.py', "The Python client's CPU time for calls, events and publications",
        Smallest('feature-benchmarks', '128', minutes=1, needs=[NODE, PYTHON_CLIENT])),
    Script(
        'scripts/generated-client', 'A client that openapi-typescript generates for the admin API',
        Smallest('client-trials', '', minutes=1, needs=[NODE, NPM])),
    Script(
        'scripts/contract_trial.py', 'Generated Python, Java and TypeScript together, with seeded values and a renamed field',
        Smallest('client-trials', '5', minutes=2, needs=[NODE, LIBRARIES, NPM, NODEJS_24, PYTHON_CLIENT, LINTERS, CLIENT_CLASS_PATH]), needs_jdk=True),
    Script(
        'scripts/library_trial.py', 'Seeded Pydantic, Zod and TypeBox models under their contracts, and changes to them',
        Smallest('client-trials', '2', minutes=2, needs=[NODE, LIBRARIES, NPM, NODEJS_24, PYTHON_CLIENT, LINTERS, CLIENT_CLASS_PATH]), needs_jdk=True),
    Script(
        'bench/validation.py', 'CPU time of a message that is validated against a contract, compared with an unchecked one',
        Smallest('feature-benchmarks', '500', minutes=0.5, needs=[NODE, LIBRARIES])),
]

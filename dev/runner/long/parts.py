"""The parts of the long tier. Each tool of the catalog names its own part, or the step that covers it."""

from collections.abc import Iterable

from runner.catalog import TOOLS
from runner.long.needs import COMBINED_TRIAL, LAST_RELEASE, NODE, RELEASE
from runner.long.step import Smallest, Step

# Both tables map a part to suites of dev/e2e/run.sh, with their expected minutes.
SUITES = {
    'library-suites': {'wire': 4, 'js': 3, 'python': 3, 'java': 1, 'restart': 2, 'client-python': 2, 'client-typescript': 3, 'scenarios': 3},
    'protocol-suites': {'mqtt': 3, 'mqtt-bridge': 7, 'rabbitmq': 2, 'postgres': 1, 'counterparts': 4, 'gateway': 1, 'graphql': 2, 'agents': 1},
    'manual-suites': {'pages': 10, 'cluster': 8, 'chart': 1},
    'fault-suites': {'faults': 10, 'network': 10},
    'container-suites': {'containers': 12, 'packages': 10, 'shipped': 6},
    'engine-suites': {'docker': 6, 'kubernetes': 20},
    'source-suites': {'dockerfiles': 15, 'portability': 8},
    'example-suites': {'examples': 12, 'workspace': 6, 'frameworks': 3, 'site': 4},
    'tutorial-suites': {'starter': 10, 'spring': 6, 'tutorial': 10},
    'account-suites': {'accounts': 12},
}
# The suite `wire` is the smallest run of the tool `compatibility`.
RELEASED_SUITES = {
    'compatibility-examples': {'pages': 7, 'examples': 8, 'workspace': 6},
}
# Otherwise each suite would replace the reports of the one before it.
KEEP_REPORTS = 'STARLING_E2E_RESULTS="$PWD/{work}"'
# JUnit's tag expressions. The churn test alone keeps one core busy for ten minutes, and the endurance tests are tools of the catalog.
JAVA_TAGS = {'volumes': "'long & !churn & !endurance'", 'churn': 'churn', 'sweeps': 'sweep'}
# The reports decide, because Maven would skip all modules that depend on one with a failed test.
# The step's empty folder is older than its reports, and newer than those of earlier runs.
CHECK_REPORTS = "find . -name 'TEST-*-long.xml' -newer {work} -exec dev/e2e/report.py {} +"


def with_providers(steps: Iterable[Step]) -> list[Step]:
    """Inserts the steps that provide prerequisites, each before its first use."""
    ordered: dict[str, Step] = {}
    for step in steps:
        ordered |= {need.provider.name: need.provider for need in step.needs if need.provider}
        ordered[step.name] = step
    return list(ordered.values())


def _parts() -> dict[str, list[Step]]:
    parts: dict[str, list[Step]] = {}
    for part, suites in SUITES.items():
        parts[part] = [Step(f'suite-{suite}', f'{KEEP_REPORTS} dev/e2e/run.sh {suite}', minutes, [NODE]) for suite, minutes in suites.items()]
    for part, suites in RELEASED_SUITES.items():
        parts[part] = [
            Step(f'released-{suite}', f'dev/run compatibility {LAST_RELEASE} {suite}', minutes, [NODE, RELEASE]) for suite, minutes in suites.items()]
    for tool in TOOLS.values():
        if isinstance(tool.smallest, Smallest):
            parts.setdefault(tool.smallest.part, []).append(tool.smallest.step(tool.name))
    parts['combined-trial-2'] = [Step('combined-trial-2', 'dev/run combined-trial --list 2/2', 14, COMBINED_TRIAL)]  # The catalog has the first half.
    for part, tag in JAVA_TAGS.items():
        parts[part] = [Step(part, f'./mvnw -B -Plong verify -Dmaven.test.failure.ignore -Dgroups={tag} && {CHECK_REPORTS}', 25)]
    return {part: with_providers(steps) for part, steps in parts.items()}


PARTS = _parts()
STEPS = {step.name: step for steps in PARTS.values() for step in steps}

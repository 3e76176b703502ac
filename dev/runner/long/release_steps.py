"""The steps of dev/run release-check. The first ones build a release in a clone, and the others test what they have built."""

import pathlib

from runner.long.needs import HELM, LIBRARIES, NAMESPACES, NPM, PYTHON_CLIENT, RELEASE, RELEASED_TREE, TREE, program
from runner.long.parts import KEEP_REPORTS, with_providers
from runner.long.step import Prerequisite, Step
from runner.tool import ROOT

OUTPUT = 'target/release-check'
SOURCES = f'{OUTPUT}/sources'
FILES = f'{OUTPUT}/files'
IMAGE = 'localhost/starling-release-check'
ENVIRONMENT = {
    'CI': 'true',  # A skipped step or test is a failure.
    'CONTAINERS_CONF': str(ROOT / 'dev/e2e/containers/containers.conf'),
    'NO_COLOR': '1',
}

BUILD = f'{SOURCES}/dev/release/build {FILES}'
USE_BUILD = f'STARLING_HOME="$PWD/{SOURCES}/{TREE}" STARLING_E2E_BUILD="$PWD/{SOURCES}" STARLING_E2E_IMAGE={IMAGE}'
# For steps that use fixed ports, or restart nodes on the same ports.
OWN_NETWORK = '''unshare --net sh -c 'ip link set lo up && exec "$@"' sh'''
SIMULATIONS = '*SimulationTest,PowerCut*Test,AdministrationUnderLoadTest,IncidentTest#anySequence*,ReplacementTest#automation*'
EPISODES = 'large-event-after-small paced-drain-with-hand-over overlapping-replacements large-results-on-slow-link'


def record(step: Step) -> pathlib.Path:
    """Returns the file that names the commit for which the step has passed."""
    return ROOT / OUTPUT / f'{step.name}.passed'


def passed(step: Step) -> Prerequisite:
    return Prerequisite(f'the step {step.name} to pass', record(step).exists, step)


def ended(step: Step) -> Prerequisite:
    """Keeps two Maven builds from running in the clone at once."""
    return Prerequisite(f'the step {step.name} to end', lambda: True, step)


def _suite(name: str, minutes: float, *needs: Prerequisite, only: str = '', prefix: str = '') -> Step:
    """`only` is an expression for pytest's option -k. The long tier runs the suite's other tests."""
    selection = only and f'''PYTEST_ADDOPTS="-k '{only}'"'''
    return Step(f'suite-{name}', ' '.join(filter(None, [USE_BUILD, KEEP_REPORTS, selection, prefix, 'dev/e2e/run.sh', name])), minutes, needs)


def _java_tests(name: str, options: str, minutes: float, *needs: Prerequisite) -> Step:
    maven = f'./mvnw -B -q -pl distribution -am test -Dmaven.test.failure.ignore -Dsurefire.reportNameSuffix={name} {options}'
    return Step(name, f"(cd {SOURCES} && {maven}) && dev/e2e/report.py $(find {SOURCES}/ -name 'TEST-*-{name}.xml' -newer {{work}})", minutes, needs)


def _steps() -> list[Step]:
    """The longest chains come first."""
    # The release's build reuses the jars of the README's command, and adds the test classes and the list of components.
    clone = Step('clone', f'rm -rf {SOURCES} {FILES} && dev/release/clone {SOURCES} && cd {SOURCES} && ./mvnw -B package -DskipTests', 4)
    node = Step('node', f'{BUILD} node clients chart && dev/build-tools/update-caches {SOURCES}/{TREE} true', 3, [passed(clone)])
    maven = Step('maven', f'{BUILD} maven', 2, [passed(node)])
    site = Step('site', f'{BUILD} site', 4, [passed(maven), program('pydoctor')])
    load_image = f'loaded=$(gunzip <{FILES}/*-image-*.tar.gz | podman load --quiet) && podman tag "${{loaded##* }}" {IMAGE}'
    image = Step('image', f'{BUILD} image && {load_image}', 5, [passed(site), program('podman')])
    packages = Step('packages', f'{BUILD} packages', 3, [passed(site)])
    samples = _java_tests('stored-samples', "-Dtest='Stored*Test'", 3, passed(node), ended(maven))
    try_files = f'dev/release/try {FILES} --junitxml={{work}}/report.xml && dev/e2e/report.py {{work}}/report.xml'
    upgrade = f'STARLING_E2E_NODE_OPTS=-XX:TieredStopAtLevel=1 {OWN_NETWORK} dev/run rolling-upgrade {RELEASED_TREE} {SOURCES}/{TREE}'
    return [
        clone, node, maven, site, image, packages,
        _suite('dockerfiles', 15, passed(node)),
        _suite('packages', 10, passed(site)),
        _suite('containers', 10, passed(image)),
        Step('installations', f'{BUILD} checksums && {try_files}', 5, [passed(packages), passed(image), PYTHON_CLIENT, program('docker-registry')]),
        _suite('spring', 8, passed(node)),
        Step('rolling-upgrade', f'{USE_BUILD} {upgrade}', 8, [passed(node), RELEASE, LIBRARIES, NAMESPACES]),
        Step('mixed-restart', f'{USE_BUILD} dev/run mixed-restart {RELEASED_TREE} {SOURCES}/{TREE}', 2, [passed(node), RELEASE, LIBRARIES, NPM]),
        _suite('starter', 8, passed(node), NAMESPACES, prefix=OWN_NETWORK),
        samples,
        _java_tests('fresh-seeds', f"-Dgroups=sweep -Dseeds=3 -Dtest='{SIMULATIONS}'", 5, passed(node), ended(maven), ended(samples)),
        _suite('kubernetes', 5, passed(image), only='test_kubernetes.py'),
        _suite('docker', 5, passed(image), only='test_one_command or test_named_volumes'),
        _suite('shipped', 3, passed(image), only='not backlog'),
        _suite('client-python', 1, passed(node), only='git_url'),
        Step('combined-trial', f'{USE_BUILD} dev/run combined-trial --case {EPISODES}', 4, [passed(node), PYTHON_CLIENT, HELM], runs_alone=True),
    ]


STEPS = {step.name: step for step in with_providers(_steps())}

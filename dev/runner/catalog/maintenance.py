"""Checks and releases."""

from runner.long.needs import LAST_RELEASE, LIBRARIES, NODE, NPM, PYTHON_CLIENT, RELEASE, RELEASED_TREE, SUPERUSER, TREE, program
from runner.long.step import IN_FULL_TIER, CoveredBy, Smallest
from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script(
        'scripts/lint', 'Lints the shell, Python and JavaScript sources',
        IN_FULL_TIER),
    Script(
        'scripts/lint-packaged', 'Compiles the Java trials, and checks the wording of manual and help',
        IN_FULL_TIER),
    Script(
        'scripts/stalls.py', 'Any test or trial, while random Java threads stall',
        Smallest('java-trials', '--longest 0.05 dev/run rbac-cases 10', minutes=2), has_help=True),
    Script(
        'scripts/site', 'Builds the documentation site, and checks its links',
        CoveredBy('release')),
    Script(
        'scripts/fresh_machine.py', 'Follows the README on a minimal Debian system (needs root)',
        Smallest('maintenance', 'quick-start', minutes=16, needs=[SUPERUSER, program('debootstrap')]), has_help=True),
    Script(
        'scripts/compatibility.py', "Runs a release's programs against today's node, and the reverse",
        Smallest('upgrades', f'{LAST_RELEASE} wire', minutes=5, needs=[NODE, RELEASE]), has_help=True),
    Script(
        'scripts/upgrade.py', 'An upgrade of one node, and a rollback from a backup',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=3, needs=[NODE, LIBRARIES, RELEASE])),
    Script(
        'scripts/rolling_upgrade.py', 'A rolling upgrade and downgrade of five nodes under load, with on-demand links',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=8, needs=[NODE, LIBRARIES, RELEASE])),
    Script(
        'scripts/mixed_restart.py', 'Old nodes restart in a cluster with a new node, with all features in use',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=2, needs=[NODE, LIBRARIES, NPM, RELEASE])),
    Script(
        'scripts/mqtt_extensions.py', 'Each MQTT extension through an upgrade, a reconnect, a takeover and the loss of a node',
        Smallest('upgrades', f'{RELEASED_TREE} {TREE}', minutes=3, needs=[NODE, LIBRARIES, RELEASE])),
    Script(
        'scripts/store_sample.py', 'Writes a sample of the data that a version stores',
        Smallest('node-trials', f'{TREE} {{work}}/sample', minutes=5, needs=[NODE, LIBRARIES])),
    Script(
        'scripts/release', 'Builds all files of a release, and tries each of them',
        Smallest('release', '{work}', minutes=25, variables='CONTAINERS_CONF="$PWD/dev/e2e/containers/containers.conf"',
                 needs=[NPM, PYTHON_CLIENT, program('pydoctor'), program('podman')])),
]

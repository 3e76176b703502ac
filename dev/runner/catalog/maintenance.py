"""Maintenance tools."""

from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script('scripts/lint', 'Lints the shell, Python and JavaScript sources'),
    Script('scripts/lint-packaged', 'Compiles the Java trials, and checks the wording of manual and help'),
    Script('scripts/fresh_machine.py', 'Follows the README on a minimal Debian system (needs root)', has_help=True),
    Script('scripts/compatibility.py', "Runs a release's programs against today's node, and the reverse", has_help=True),
    Script('scripts/store-sample', 'Writes a sample of the data that a version stores'),
    Script('scripts/site', 'Builds the documentation site, and checks its links'),
    Script('scripts/release', 'Builds all files of a release, and tries each of them'),
]

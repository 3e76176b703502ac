"""Lists and starts the benchmarks, trials and maintenance tools.

    dev/run                  lists them
    dev/run NAME --help      describes one, with its arguments
    dev/run NAME ARGUMENTS   starts it
    dev/run long [PART]      runs the long test tier; see dev/run long --help
    dev/run release-check    checks that the last commit can be released

Most of them need a packaged node: ./mvnw -B package -DskipTests -P-minimal
"""

import difflib
import signal
import sys

from runner.catalog import GROUPS, TOOLS
from runner.long import command as long_tier
from runner.long import release_check
from runner.tool import Tool, UsageError

USAGE_ERROR = 2


def print_list() -> None:
    print(__doc__.strip())
    width = max(map(len, TOOLS))
    for title, tools in GROUPS.items():
        print(f'\n{title}:')
        for tool in tools:
            print(f'  {tool.name:{width}}  {tool.summary}')


def find(name: str) -> Tool:
    if name in TOOLS:
        return TOOLS[name]
    similar = [known for known in TOOLS if name and name in known] or difflib.get_close_matches(name, TOOLS, n=1)
    suggestion = f' Did you mean {" or ".join(similar)}?' if similar else ''
    raise UsageError(f"unknown name '{name}'.{suggestion} Run dev/run without arguments to list all names.")


def main(name: str = '--help', *arguments: str) -> int:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # Python ignores it, which would break pipelines here and in the tools.
    if name in ('-h', '--help'):
        print_list()
        return 0
    if name == 'long':
        return long_tier.main(arguments)
    if name == 'release-check':
        return release_check.main(arguments)
    try:
        tool = find(name)
        if arguments[:1] in (('-h',), ('--help',)) and (description := tool.describe()) is not None:
            print(description)
            return 0
        tool.start(arguments)
    except UsageError as error:
        print(f'dev/run: {error}', file=sys.stderr)
        return USAGE_ERROR

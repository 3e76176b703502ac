"""A tool that is a shell or Python script."""

import ast
import dataclasses
import itertools
import os
import pathlib
import subprocess
import sys
from collections.abc import Sequence
from typing import NoReturn

from runner.long.step import CoveredBy, Smallest
from runner.tool import ROOT, UsageError

DEBIAN_PYTHON = '/usr/bin/python3'  # It sees the packages that dev/e2e/setup.sh installs.
PYTHON = DEBIAN_PYTHON if os.path.exists(DEBIAN_PYTHON) else sys.executable


@dataclasses.dataclass(frozen=True)
class Script:
    file: str
    """The script's path below dev/."""
    summary: str
    smallest: Smallest | CoveredBy
    needs_jdk: bool = False
    """Whether the script itself runs a JDK program. Maven and packaged nodes find their own Java."""
    has_help: bool = False
    """Whether the script handles --help itself."""

    @property
    def path(self) -> pathlib.Path:
        return ROOT / 'dev' / self.file

    @property
    def name(self) -> str:
        return self.path.stem.replace('_', '-')

    def describe(self) -> str | None:
        """Returns a Python script's docstring, or a shell script's first comment."""
        if self.has_help:
            return None
        if self._is_python():
            return ast.get_docstring(ast.parse(self._source())) or self.summary
        comment = itertools.takewhile(lambda line: line.startswith('#'), self._source().splitlines()[1:])
        return '\n'.join(line[2:] for line in comment if not line.startswith('# shellcheck'))

    def start(self, arguments: Sequence[str]) -> NoReturn:
        """Replaces this process, so that signals reach the tool and its exit code reaches the caller."""
        if self.needs_jdk:
            self._use_jdk()
        os.environ['PYTHONPATH'] = os.pathsep.join(filter(None, [str(ROOT / 'dev'), os.environ.get('PYTHONPATH')]))
        command = [str(self.path), *arguments]
        if self._is_python():
            command.insert(0, PYTHON)
        os.execv(command[0], command)

    def _source(self) -> str:
        return self.path.read_text(encoding='utf-8')

    def _is_python(self) -> bool:
        return self.path.suffix == '.py' or 'python' in self._source().partition('\n')[0]

    def _use_jdk(self) -> None:
        home = subprocess.run(['sh', ROOT / '.mvn/find-jdk.sh'], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
        if not home:
            raise UsageError(f'{self.name} needs a JDK 25. Install one, or set JAVA_HOME.')
        os.environ['JAVA_HOME'] = home
        os.environ['PATH'] = os.pathsep.join([f'{home}/bin', *os.get_exec_path()])

"""Starts the Java programs in this folder."""

import contextlib
import pathlib
import subprocess
import sys
from collections.abc import Iterator
from typing import Self

from bridges.orders import Burst
from harness.cpu import JAVA_OPTION
from harness.node import COMMAND
from harness.toolchain import jdk

OPTIONS = [
    JAVA_OPTION, '-Xms512m', '-XX:+AlwaysPreTouch', '-XX:+UseCompactObjectHeaders', '--enable-native-access=ALL-UNNAMED',
    '-Dio.netty.leakDetection.level=disabled',
]


class JavaProgram:
    """As a context manager, runs a source file with the jars in the packaged tree's `lib` and `lib/LIBRARY`. See Commands.java."""

    def __init__(self, source: str, library: str, *arguments: object) -> None:
        here, jars = pathlib.Path(__file__).parent, COMMAND.parents[1] / 'lib'
        command = [jdk(), *OPTIONS, f'-Dlogback.configurationFile={here.parent}/src/main/resources/logback.xml', '-cp', f'{jars}/*:{jars}/{library}/*']
        self._process = subprocess.Popen([*command, here / source, *map(str, arguments)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.pid = self._process.pid

    @contextlib.contextmanager
    def running(self, command: str, target: str, burst: Burst) -> Iterator[None]:
        """Starts a command, and waits for its end after the block."""
        assert self._process.stdin
        print(command, target, burst.count, burst.template, file=self._process.stdin, flush=True)
        yield
        self._await_answer()

    def _await_answer(self) -> None:
        assert self._process.stdout
        while (line := self._process.stdout.readline()) != '\n':
            assert line, 'the Java program has failed'
            sys.stderr.write(line)  # a library's warning

    def __enter__(self) -> Self:
        try:
            self._await_answer()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._process.wait()

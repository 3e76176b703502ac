"""A tool that runs Java test classes through Maven, at a size that its arguments choose."""

import dataclasses
import inspect
import itertools
import os
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import NoReturn

from runner.long.step import CoveredBy, Smallest
from runner.tool import ROOT, UsageError


@dataclasses.dataclass(frozen=True)
class Parameter:
    """An argument or environment variable that sets a system property."""

    name: str
    key: str
    default: int | str | None
    """None stands for the current time, which gives each run a new seed."""

    def value(self, given: str | None) -> str:
        return given or str(int(time.time()) if self.default is None else self.default)

    def describe(self) -> str:
        return f'{self.name:14}sets -D{self.key} (default: {"the current time" if self.default is None else self.default})'


FIRST_SEED = Parameter('FIRST_SEED', 'seed', 1)
NEW_SEED = Parameter('SEED', 'seed', None)
OPTIMIZING_JIT = {'starling.jit-level': '4'}


@dataclasses.dataclass(frozen=True)
class JavaTests:
    name: str
    summary: str
    smallest: Smallest | CoveredBy
    module: str
    tests: str
    """Classes of the module or of its dependencies, in the syntax of -Dtest."""
    arguments: Sequence[Parameter]
    variables: Sequence[Parameter] = ()
    properties: Mapping[str, str] = dataclasses.field(default_factory=dict)
    subsets: Mapping[str, str] = dataclasses.field(default_factory=dict)
    """Alternatives to `tests`, which one more argument selects."""
    seeds_per_jvm: int | None = None
    reports: str | None = None
    """A pattern for the files in the module's target folder that are printed after a successful run."""
    details: str = ''

    def describe(self) -> str:
        names = [argument.name for argument in self.arguments] + (['|'.join(self.subsets)] if self.subsets else [])
        paragraphs = [
            f'{self.summary}.',
            f'    dev/run {self.name} [{" [".join(names)}{"]" * len(names)} [-DPROPERTY=VALUE...]',
            '\n'.join(argument.describe() for argument in self.arguments),
            '\n'.join(f'{variable.describe()}; an environment variable' for variable in self.variables),
            f'It runs {self.tests.replace(",", ", ")}.',
            inspect.cleandoc(self.details),
        ]
        return '\n\n'.join(filter(None, paragraphs))

    def start(self, arguments: Sequence[str]) -> NoReturn:
        commands = self.commands(arguments, os.environ)
        os.chdir(ROOT)
        if len(commands) == 1 and not self.reports:
            os.execv(commands[0][0], commands[0])
        exit_codes = [subprocess.call(command) for command in commands]
        if any(exit_codes):
            sys.exit(1)
        if self.reports:
            self._print_reports(self.reports)
        sys.exit(0)

    def commands(self, arguments: Sequence[str], environment: Mapping[str, str]) -> list[list[str]]:
        """Returns the Maven command for each batch of seeds. The user's options replace the tool's properties."""
        given = list(itertools.takewhile(lambda argument: not argument.startswith('-D'), arguments))[:len(self.arguments) + bool(self.subsets)]
        values = iter(given)
        properties = dict(self.properties)
        properties |= {argument.key: argument.value(next(values, None)) for argument in self.arguments}
        properties |= {variable.key: variable.value(environment.get(variable.name)) for variable in self.variables}
        command = ['./mvnw', '-B', '-q', '-pl', self.module, '-am', *self._selection(next(values, None))]
        for option in arguments[len(given):]:
            key, is_assignment, value = option.partition('=')
            if key.startswith('-D') and is_assignment:
                properties[key.removeprefix('-D')] = value
            else:
                command.append(option)
        return [command + [f'-D{key}={value}' for key, value in batch.items()] for batch in self._batches(properties)]

    def _selection(self, subset: str | None) -> list[str]:
        if subset and subset not in self.subsets:
            raise UsageError(f"{self.name} has no part '{subset}'. Choose one of: {', '.join(self.subsets)}.")
        tests = self.subsets[subset] if subset else self.tests
        return ['verify', '-Dtest=none', f'-Dit.test={tests}'] if tests.partition('#')[0].endswith('IT') else ['test', f'-Dtest={tests}']

    def _batches(self, properties: dict[str, str]) -> Iterator[dict[str, str]]:
        if not self.seeds_per_jvm:
            yield properties
            return
        try:
            first = int(properties['seed'])
            end = first + int(properties['seeds'])
        except ValueError:
            raise UsageError(f'the arguments of {self.name} must be integers.') from None
        for seed in range(first, end, self.seeds_per_jvm):
            yield properties | {'seed': str(seed), 'seeds': str(min(end - seed, self.seeds_per_jvm))}

    def _print_reports(self, pattern: str) -> None:
        files = sorted((ROOT / self.module / 'target').glob(pattern))
        if not files:
            sys.exit(f'{self.tests} did not write {self.module}/target/{pattern}')
        for file in files:
            print(file.read_text(encoding='utf-8'), end='')

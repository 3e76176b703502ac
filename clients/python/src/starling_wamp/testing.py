"""A throwaway Starling node for tests. Installing the package makes the pytest fixture `starling` available."""

import contextlib
import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from typing import Self

__all__ = ['Node', 'Proxy']

_STARTUP_DEADLINE = 180
_POLL_INTERVAL = 0.05


class Node:
    """A node in its own process, on free loopback ports. It runs within its `with` block.

    The command is `$STARLING_HOME/bin/starling`, or else `starling` on the PATH. `config` is the content of a
    configuration file. Without it, the node has the open realm `realm1`.
    """

    def __init__(self, config: str | None = None) -> None:
        home = os.environ.get('STARLING_HOME')
        command = shutil.which('starling', path=os.path.join(home, 'bin') if home else None)
        if command is None:
            raise FileNotFoundError('starling was not found: put it on the PATH, or set STARLING_HOME to its folder')
        self._command = command
        self._config = config
        self._cleanup = contextlib.ExitStack()
        self.listeners: dict[str, str] = {}
        """The address of each listener, such as `http`, `admin-http`, `raw-tcp` and `raw-unix`."""

    @property
    def url(self) -> str:
        return f'ws://{self.listeners["http"]}/ws'

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as cleanup:
            self._folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix='starling-')))
            with (self._folder / 'log.txt').open('wb') as log:
                process = subprocess.Popen(
                    self._arguments(), env=_isolated_environment(), stdin=subprocess.DEVNULL, stdout=log, stderr=log
                )
            cleanup.callback(process.wait)
            cleanup.callback(process.kill)
            self._await_readiness(process)
            self._cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def run(self, *arguments: str) -> str:
        """Runs an administrative command of `starling` against the node, and returns its output."""
        target = f'--url=ws://{self.listeners["admin-http"]}/ws', f'--data-dir={self._folder}/data'
        command = [self._command, *arguments, *target]
        done = subprocess.run(
            command, env=_isolated_environment(), stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )
        if done.returncode != 0:
            raise RuntimeError(f'starling {" ".join(arguments)} failed: {done.stderr}')
        return done.stdout

    def log(self) -> str:
        return (self._folder / 'log.txt').read_text(encoding='utf-8', errors='replace')

    def _arguments(self) -> list[str]:
        folder = self._folder
        arguments = [self._command, 'start', f'--data-dir={folder}/data', f'--ready-file={folder}/ready.json']
        arguments += [f'--set=listeners.{name}.bind=127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')]
        arguments.append(f'--set=listeners.raw-unix.bind={folder}/raw.sock')
        if self._config is not None:
            (folder / 'starling.yaml').write_text(self._config, encoding='utf-8')
            arguments.append(f'--config={folder}/starling.yaml')
        return arguments

    def _await_readiness(self, process: subprocess.Popen[bytes]) -> None:
        deadline = time.monotonic() + _STARTUP_DEADLINE
        while not self.listeners:
            if process.poll() is not None or time.monotonic() > deadline:
                raise RuntimeError(f'the node did not start:\n{self.log()}')
            time.sleep(_POLL_INTERVAL)
            with contextlib.suppress(FileNotFoundError, json.JSONDecodeError):
                self.listeners = json.loads((self._folder / 'ready.json').read_bytes())['listeners']


class Proxy:
    """A way to a node whose connections a test can cut. It works within its `with` block."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self._server = socket.create_server(('127.0.0.1', 0))
        self._lock = threading.Lock()
        self._sockets: list[socket.socket] = []
        self._threads: list[threading.Thread] = []
        self._is_offline = False
        self._is_closed = False
        self._acceptor = threading.Thread(target=self._accept, daemon=True)

    @property
    def url(self) -> str:
        return f'ws://127.0.0.1:{self._server.getsockname()[1]}/ws'

    def __enter__(self) -> Self:
        self._acceptor.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._is_closed = True
        socket.create_connection(self._server.getsockname()).close()  # This wakes the acceptor.
        self._acceptor.join()
        self._server.close()
        self.cut_connections()

    def cut_connections(self) -> None:
        """Ends all connections without a word from the router. Clients can reconnect at once."""
        with self._lock:
            for each in self._sockets:
                _shut_down(each)
            for thread in self._threads:
                thread.join()
            for each in self._sockets:
                each.close()
            self._sockets.clear()
            self._threads.clear()

    @contextlib.contextmanager
    def offline(self) -> Iterator[None]:
        """Cuts all connections, and refuses new ones until the block ends."""
        self._is_offline = True
        try:
            self.cut_connections()
            yield
        finally:
            self._is_offline = False

    def _accept(self) -> None:
        host, _, port = self.node.listeners['http'].rpartition(':')
        while not self._is_closed:
            client, _ = self._server.accept()
            with self._lock:
                if self._is_offline or self._is_closed:
                    client.close()
                    continue
                router = socket.create_connection((host, int(port)))
                self._sockets += client, router
                for source, target in (client, router), (router, client):
                    target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
                    self._threads.append(threading.Thread(target=_copy, args=(source, target), daemon=True))
                    self._threads[-1].start()


def _isolated_environment() -> dict[str, str]:
    """Omits the variables that configure another node, or name another router or login."""
    return {
        name: value
        for name, value in os.environ.items()
        if name == 'STARLING_JAVA_OPTS' or not name.startswith('STARLING_')
    }


def _copy(source: socket.socket, target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)
    _shut_down(target)


def _shut_down(connection: socket.socket) -> None:
    with contextlib.suppress(OSError):  # The other end can have closed it.
        connection.shutdown(socket.SHUT_RDWR)

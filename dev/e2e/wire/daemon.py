"""`node.Node` under the name that the older suites use."""

from node import COMMAND, run_command
from node import Node as Daemon

__all__ = ['COMMAND', 'Daemon', 'run_command']

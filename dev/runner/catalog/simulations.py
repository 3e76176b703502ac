"""Simulations and randomized tests."""

from runner.script import Script
from runner.tool import Tool

TOOLS: list[Tool] = [
    Script('scripts/simulate-core', 'The router core against a reference model'),
    Script('scripts/simulate-cluster', 'Replication and membership with failing nodes, links and disks'),
    Script('scripts/simulate-scale', 'Time and traffic of changes, failures and partitions with 1,000 nodes'),
    Script('scripts/simulate-administration', 'Random administration of whole nodes in virtual time'),
    Script('scripts/simulate-replacement', 'Replacement of nodes and disks in virtual time'),
    Script('scripts/simulate-presence', 'Presence in clusters with kills, partitions and resumption'),
    Script('scripts/simulate-tasks', 'Tasks with crashes, partitions, restarts, lost workers and cancellations'),
    Script('scripts/simulate-live-state', 'Live maps with partitions, restarts, expiry and permission changes'),
    Script('scripts/simulate-log', 'The replicated log with failing processes, links and disks'),
    Script('scripts/simulate-mqtt', 'MQTT sessions on several nodes with failing processes, links and disks'),
    Script('scripts/power-cuts', 'The store and durable events on disks that lose power'),
    Script('scripts/rbac-cases', 'Permission decisions against a reference evaluator'),
    Script('scripts/fuzz', 'Fuzzing of serializers, framings, sessions and cluster messages', needs_jdk=True),
    Script('scripts/fuzz-gateway', 'Fuzzing of the HTTP API gateway'),
    Script('scripts/stalls.py', 'Any test or trial, while random Java threads stall', has_help=True),
    Script('scripts/jcstress', 'Concurrency tests of the code that event loops share'),
]

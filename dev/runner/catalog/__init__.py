"""All tools, in the order in which dev/run lists them."""

from runner.catalog import benchmarks, maintenance, simulations, trials

GROUPS = {
    'Benchmarks': benchmarks.TOOLS,
    'Simulations and randomized tests': simulations.TOOLS,
    'Trials with real processes': trials.TOOLS,
    'Maintenance': maintenance.TOOLS,
}
TOOLS = {tool.name: tool for tools in GROUPS.values() for tool in tools}

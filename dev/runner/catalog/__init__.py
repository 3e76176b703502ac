"""All tools, in the order in which dev/run lists them."""

from runner.catalog import clients, cluster, events, integrations, maintenance, node, routing, storage

GROUPS = {
    'Routing and permissions': routing.TOOLS,
    "A node's startup, memory and limits": node.TOOLS,
    'Clusters': cluster.TOOLS,
    'Storage and recovery': storage.TOOLS,
    'Durable events, tasks, live state and presence': events.TOOLS,
    'MQTT, HTTP, agents and bridges': integrations.TOOLS,
    'Clients and contracts': clients.TOOLS,
    'Checks and releases': maintenance.TOOLS,
}
TOOLS = {tool.name: tool for tools in GROUPS.values() for tool in tools}

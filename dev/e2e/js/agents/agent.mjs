// An agent as an application has it, with the official SDK: node agent.mjs URL VERSION TOOL ARGUMENTS
// Prints what it is told of the tool and what came of calling it. The version is one of the protocol, or `legacy` for those with sessions.
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';

const [url, version, name, given] = process.argv.slice(2);
const client = new Client(
  { name: 'e2e', version: '1' },
  { versionNegotiation: { mode: version === 'legacy' ? version : { pin: version } } },
);
await client.connect(new StreamableHTTPClientTransport(new URL(url)));
const { tools } = await client.listTools();
const result = await client.callTool({ name, arguments: JSON.parse(given) });
console.log(JSON.stringify({ tool: tools.find((each) => each.name === name), result }));
await client.close();

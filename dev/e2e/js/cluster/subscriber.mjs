// A subscriber as an application has it, with wampy: node subscriber.mjs URL. It ends when its standard input does.
import { Wampy } from 'wampy';
import { JsonSerializer } from 'wampy/JsonSerializer.js';
import WebSocket from 'ws';

// wampy calls `new ws(url, protocols, null, headers, options)`; the class `ws` takes its options third.
class BareWebSocket extends WebSocket {
  constructor(url, protocols) {
    super(url, protocols);
  }
}

const client = new Wampy(process.argv[2], {
  realm: 'realm1',
  ws: BareWebSocket,
  serializer: new JsonSerializer(),
  reconnectInterval: 300,
  maxRetries: 0, // for ever
  uriValidation: 'loose', // patterns have empty components
});

const seen = [];
const remember = (match) => ({ argsList, argsDict, details }) => {
  seen.push({ match, topic: details.topic ?? null, args: argsList ?? [], kwargs: argsDict ?? {} });
};

await client.connect();
await client.subscribe('e2e.cluster.news.sport.today', remember('exact'));
await client.subscribe('e2e.cluster.news.sport', remember('prefix'), { match: 'prefix' });
await client.subscribe('e2e.cluster.news..today', remember('wildcard'), { match: 'wildcard' });
await client.register('e2e.cluster.shared', () => ({ argsList: ['wampy'] }), { invoke: 'roundrobin' });
// The last: who can call it also has the routes of all above.
await client.register('e2e.cluster.wampy.seen', () => ({ argsList: [seen] }));
console.log('ready');

process.stdin.on('end', () => process.exit()).resume();

// wampy as it reconnects by default: node wampy.mjs URL
import { Wampy } from 'wampy';
import WebSocket from 'ws';
import { Work, never } from './work.mjs';

// wampy calls `new ws(url, protocols, null, headers, options)`; the class `ws` takes its options third.
class BareWebSocket extends WebSocket {
  constructor(url, protocols) {
    super(url, protocols);
  }
}

const work = new Work();
const call = (name) => client.call(`e2e.restart.wampy.${name}`, ['text']);

/** wampy registers its procedures again only after it has reported the reconnect. One call outlasts that. */
async function beginAgain() {
  await call('echo');
  work.begin(call);
}

const client = new Wampy(process.argv[2], {
  realm: 'realm1',
  ws: BareWebSocket,
  uriValidation: 'loose',
  onReconnectSuccess: () => void setImmediate(beginAgain),
});
work.tell();
await client.connect();
// No delay here: wampy would send a late result on its next connection.
await client.register('e2e.restart.wampy.echo', ({ argsList }) => ({ argsList }));
await client.register('e2e.restart.wampy.hang', never);
work.begin(call);

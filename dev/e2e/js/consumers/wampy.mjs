// A worker with wampy, which prints each event that it has done, and when: node wampy.mjs URL REALM PROCEDURE
import { Wampy } from 'wampy';
import WebSocket from 'ws';

// wampy calls `new ws(url, protocols, null, headers, options)`; the class `ws` takes its options third.
class BareWebSocket extends WebSocket {
  constructor(url, protocols) {
    super(url, protocols);
  }
}

const [url, realm, procedure] = process.argv.slice(2);
const client = new Wampy(url, { realm, ws: BareWebSocket, uriValidation: 'loose' });
await client.connect();
await client.register(
  procedure,
  ({ argsList: [number] }) => {
    console.log(`${number} ${process.hrtime.bigint()}`);
  },
  { invoke: 'roundrobin' },
);

// The recipes for durable events with wampy: node durable-wampy.mjs URL
import { Wampy } from 'wampy';
import WebSocket from 'ws';

// wampy calls `new ws(url, protocols, null, headers, options)`; the class `ws` takes its options third.
class BareWebSocket extends WebSocket {
  constructor(url, protocols) {
    super(url, protocols);
  }
}

async function publish() {
  const { publicationId } = await wampy.publish('com.shop.invoices', ['wampy'], { _x_id: 'wampy' });
  console.log(`published ${publicationId}`);
}

const wampy = new Wampy(process.argv[2], {
  realm: 'shop',
  ws: BareWebSocket,
  authid: 'app',
  authmethods: ['ticket'],
  onChallenge: () => 'secret',
  maxRetries: 0, // no limit
  onReconnectSuccess: publish,
});
await wampy.connect();
await publish();

// After a reconnect, wampy subscribes again with this same object.
const options = { _after: 'earliest' };
await wampy.subscribe('com.shop.orders', ({ argsList, details }) => {
  console.log('order', argsList[0]);
  options._after = details.x_place;
}, options);

// The recipes for durable events with autobahn-js: node durable-autobahn.mjs URL
import { createRequire } from 'node:module';
import WebSocket from 'ws';

// autobahn-js expects the browser's WebSocket, which needs no listener for errors.
globalThis.WebSocket ??= class extends WebSocket {
  constructor(...settings) {
    super(...settings);
    this.on('error', () => {});
  }
};
const autobahn = createRequire(import.meta.url)('autobahn');
autobahn.log.warn = () => {}; // it reports each ordinary close

let last = 'earliest';

const connection = new autobahn.Connection({
  url: process.argv[2],
  realm: 'shop',
  authid: 'app',
  authmethods: ['ticket'],
  onchallenge: () => 'secret',
  max_retries: -1,
});
connection.onopen = async (session) => {
  const publication = await session.publish('com.shop.invoices', ['autobahn-js'], {}, { acknowledge: true, x_id: 'autobahn-js' });
  console.log('published', publication.id);
  await session.subscribe('com.shop.orders', ([order], _, details) => {
    console.log('order', order);
    last = details.publication;
  }, { x_after: last });
};
connection.open();

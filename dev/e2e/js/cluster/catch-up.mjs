// Prints the orders of the past and those that come, in one of the ways of docs/other-clients.md: node catch-up.mjs URL WAY.
import { createRequire } from 'node:module';
import { Wampy } from 'wampy';
import { JsonSerializer } from 'wampy/JsonSerializer.js';
import WebSocket from 'ws';

globalThis.WebSocket ??= WebSocket; // autobahn-js expects the browser's; node has it from 22 on
const autobahn = createRequire(import.meta.url)('autobahn');

const [url, way] = process.argv.slice(2);
const [realm, topic, GET_EVENTS] = ['shop', 'com.shop.orders', 'wamp.subscription.get_events'];
const print = ([order]) => console.log('order', order);

function withAutobahn() {
  const connection = new autobahn.Connection({ url, realm });
  return new Promise((resolve) => {
    connection.onopen = (session) => resolve(session);
    connection.open();
  });
}

async function withWampy() {
  // wampy calls `new ws(url, protocols, null, headers, options)`; the class `ws` takes its options third.
  function ws(address, protocols) {
    return new WebSocket(address, protocols);
  }
  const client = new Wampy(url, { realm, ws, serializer: new JsonSerializer() });
  await client.connect();
  return client;
}

// The subscription only tells that there are new events; `fetch` returns some, and the place behind them.
async function recipe(subscribe, fetch) {
  let wake = () => {};
  const subscription = await subscribe(() => wake());
  for (let place = 'earliest'; ;) {
    const news = new Promise((resolve) => { wake = resolve; });
    const [events, next] = await fetch(subscription, { after_place: place });
    events.forEach((event) => print(event.args));
    place = next;
    if (events.length === 0) await news;
  }
}

const ways = {
  async 'autobahn-option'() {
    await (await withAutobahn()).subscribe(topic, print, { x_after: 'earliest' });
  },
  async 'autobahn-recipe'() {
    const session = await withAutobahn();
    await recipe(async (wake) => (await session.subscribe(topic, wake)).id, async (subscription, filters) => {
      const { args, kwargs } = await session.call(GET_EVENTS, [subscription], filters);
      return [args[0], kwargs.place];
    });
  },
  // It goes on from a place after each hundred events.
  async 'wampy-option'() {
    for (let place = 'earliest'; ;) {
      const client = await withWampy();
      const after = place;
      let left = 100;
      place = await new Promise((resolve) => {
        client.subscribe(topic, ({ argsList, details }) => {
          if (left-- > 0) print(argsList);
          if (left === 0) resolve(details.x_place);
        }, { _after: after });
      });
      await client.disconnect();
    }
  },
  async 'wampy-recipe'() {
    const client = await withWampy();
    await recipe(async (wake) => (await client.subscribe(topic, wake)).subscriptionId, async (subscription, filters) => {
      const { argsList, argsDict } = await client.call(GET_EVENTS, { argsList: [subscription], argsDict: filters });
      return [argsList[0], argsDict.place];
    });
  },
};

await ways[way]();

// Runs the manual's lines for a live list at the first node, while the second node writes 5,000 rows and is then killed.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { ApolloClient, InMemoryCache, gql } from '@apollo/client';
import { GraphQLWsLink } from '@apollo/client/link/subscriptions';
import { createClient } from 'graphql-ws';
import WebSocket from 'ws';
import { post, serve } from './shop.mjs';

const [first, second, secondPid, lines, apolloLine] = process.argv.slice(2);
const [PUBLISH, PUBLISHED] = [16, 17];
const ROWS = 5000;
globalThis.WebSocket ??= WebSocket; // Apollo needs it to report an error, and Node.js 20 has none.

const service = await serve(second);
const titles = new Map();
let request = 2; // The service has made two registrations.

/** Writes rows, given as [id, title]. Without a title it removes the row, and null writes a value of the wrong type. */
async function write(changes) {
  changes.forEach(([id, title], index) => {
    const topic = `board.cards.${id}`;
    const options = { retain: true, acknowledge: index === changes.length - 1, x_retained_remove: title === undefined };
    if (title !== undefined) titles.set(topic, title);
    else titles.delete(topic);
    service.send(JSON.stringify([PUBLISH, ++request, options, topic, title === undefined ? [] : [title === null ? 'no card' : { title }]]));
  });
  const [reply] = await once(service, 'message');
  assert.equal(JSON.parse(reply)[0], PUBLISHED, String(reply));
}

const progress = new EventEmitter();
const report = () => setImmediate(() => progress.emit('change'));
const sockets = [];
let online = Promise.resolve();

function connect() {
  const client = createClient({
    url: () => online.then(() => `ws://${first}/graphql/shop`),
    webSocketImpl: WebSocket,
    retryAttempts: Infinity,
    shouldRetry: () => true,
    retryWait: async () => {},
    on: { connected: (socket) => sockets.push(socket), message: report, closed: report },
  });
  return { client, apollo: new ApolloClient({ cache: new InMemoryCache(), link: new GraphQLWsLink(client) }) };
}

const run = (source, { client, apollo }) => new Function('client', 'apollo', 'gql', `${source}; return board;`)(client, apollo, gql);
const withApollo = lines.replace(/^client\.subscribe.*$/m, apolloLine);
assert.notEqual(withApollo, lines);
const shown = ({ rows }) => new Map([...rows].map(([topic, card]) => [topic, card.title]));
const boards = [];

async function untilAllAre(status, expected = titles) {
  const signal = AbortSignal.timeout(60_000);
  while (!boards.every((board) => board.status === status) || !boards.every((board) => isDeepStrictEqual(shown(board), expected))) {
    await once(progress, 'change', { signal }).catch(() => {
      assert.fail(`expected ${expected.size} ${status} rows, got ${boards.map((board) => `${board.rows.size} ${board.status}`)}`);
    });
  }
}

await write(Array.from({ length: ROWS }, (_, id) => [id, `card ${id}`]));
assert.ok((await post(first, '{ _empty }')).data, 'the schema is served');
const shared = connect();
boards.push(run(lines, connect()), run(withApollo, shared));
await untilAllAre('live');
boards.push(run(withApollo, shared));
await write([[1, 'changed'], [2], [ROWS, 'new']]);
await untilAllAre('live');

await write([[3, null]]);
await untilAllAre('incomplete');
await write([[3, 'repaired']]);
await untilAllAre('live');

let reconnect;
online = new Promise((resolve) => { reconnect = resolve; });
const before = new Map(titles);
for (const socket of sockets.splice(0)) socket.terminate();
await write([[4, 'changed while offline'], [5], [ROWS + 1, 'new while offline']]);
await untilAllAre('stale', before);
reconnect();
await untilAllAre('live');

process.kill(Number(secondPid), 'SIGKILL');
await untilAllAre('incomplete');

boards.splice(0, Infinity, ...[lines, withApollo].map((source) => run(source.replace('{ title }', '{ none }'), connect())));
await untilAllAre('ended', new Map());
process.exit(0);

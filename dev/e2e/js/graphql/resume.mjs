// Subscribes at the first node with graphql-ws and Apollo Client, and kills that node while sales continue.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { ApolloClient, ApolloLink, HttpLink, InMemoryCache, gql } from '@apollo/client';
import { GraphQLWsLink } from '@apollo/client/link/subscriptions';
import { createClient } from 'graphql-ws';
import { tap } from 'rxjs';
import WebSocket from 'ws';
import { serve } from './shop.mjs';

const [first, second, firstPid] = process.argv.slice(2);
const QUERY = 'subscription ($after: String) { sold(after: $after) { id price position } }';
const TOTAL = 60;

const service = await serve(second);
const progress = new EventEmitter();
const received = { 'graphql-ws': [], apollo: [] };
let reconnected;
let failover = Promise.resolve(first);

const socket = () => createClient({
  url: async () => `ws://${await failover}/graphql/shop`,
  webSocketImpl: WebSocket,
  shouldRetry: () => true,
  retryWait: async () => {},
});
const record = (client, sale) => {
  received[client].push(sale);
  progress.emit('sale');
};
const fail = (error) => assert.fail(`a subscription failed: ${JSON.stringify(error)} ${error}`);
async function untilAllHave(count) {
  while (Object.values(received).some((sales) => sales.length < count)) await once(progress, 'sale');
}

const after = new Date().toISOString();
const variables = { after };
socket().subscribe({ query: QUERY, variables }, {
  next: ({ data, extensions }) => {
    assert.equal(data.sold.position, extensions.position);
    variables.after = extensions.position;
    record('graphql-ws', data.sold);
  },
  error: fail,
  complete: fail,
});

const resume = new ApolloLink((operation, forward) => forward(operation).pipe(
  tap(({ extensions }) => { operation.variables.after = extensions?.position; })));
const apollo = new ApolloClient({
  cache: new InMemoryCache(),
  link: ApolloLink.split(
    ({ operationType }) => operationType === 'subscription',
    resume.concat(new GraphQLWsLink(socket())),
    new HttpLink({ uri: `http://${second}/graphql/shop` })),
});
apollo.subscribe({ query: gql(QUERY), variables: { after } }).subscribe(({ data, error }) => (error ? fail(error) : record('apollo', data.sold)));

async function sell(from, to) {
  for (let id = from; id < to; id++) {
    // While the killed node's replica is missing, the router stores the event later.
    const { error } = await apollo.mutate({ mutation: gql`mutation ($id: Int!) { sell(id: $id) }`, variables: { id }, errorPolicy: 'all' });
    assert.equal(error?.errors[0].extensions.uri ?? 'starling.error.deferred', 'starling.error.deferred');
  }
}

assert.equal((await apollo.query({ query: gql`{ price(id: 5) }` })).data.price, 2.5);
await sell(0, 20);
await untilAllHave(10);
failover = new Promise((resolve) => { reconnected = resolve; });
process.kill(Number(firstPid), 'SIGKILL');
await sell(20, 40);
reconnected(second);
await sell(40, TOTAL);
await untilAllHave(TOTAL);

for (const [client, sales] of Object.entries(received)) {
  assert.deepEqual(sales.map(({ id }) => id), [...Array(TOTAL).keys()], client);
  assert.deepEqual(sales.slice(20).map(({ price }) => price), sales.slice(20).map(({ id }) => id / 2), client);
}
service.close();
process.exit(0);

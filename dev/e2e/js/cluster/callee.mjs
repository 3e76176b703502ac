// A service as an application has it, with autobahn-js: node callee.mjs URL. It ends when its standard input does.
import { createRequire } from 'node:module';
import WebSocket from 'ws';

// autobahn-js expects the browser's, which needs no listener for errors; node has it from 22 on.
globalThis.WebSocket ??= class extends WebSocket {
  constructor(...settings) {
    super(...settings);
    this.on('error', () => {});
  }
};
const autobahn = createRequire(import.meta.url)('autobahn');
autobahn.log.warn = () => {}; // it reports each ordinary close

const connection = new autobahn.Connection({
  realm: 'realm1',
  transports: [{ type: 'websocket', url: process.argv[2], serializers: [new autobahn.serializer.MsgpackSerializer()] }],
  initial_retry_delay: 0.3,
  max_retries: -1,
  on_user_error: () => {}, // errors of procedures are for their callers
});

connection.onopen = async (session) => {
  await session.register('e2e.cluster.js.echo', (args, kwargs) => new autobahn.Result([...args, 'and back'], kwargs));
  await session.register('e2e.cluster.js.shout', (_args, { text }) => ({ said: text.toUpperCase() }), {
    x_description: { description: 'Says it louder.', arguments: { properties: { text: { type: 'string' } }, required: ['text'] } },
  });
  await session.register('e2e.cluster.js.count', ([count], kwargs, details) => {
    for (let part = 0; part < count; part += 1) details.progress?.([part]);
    return 'done';
  });
  await session.register('e2e.cluster.js.fail', ([code]) => {
    throw new autobahn.Error('e2e.error.custom', ['why', code], { detail: { code } });
  });
  await session.register('e2e.cluster.js.', (args, kwargs, details) => details.procedure, { match: 'prefix' });
  await session.register('e2e.cluster.shared', () => 'autobahn-js', { invoke: 'roundrobin' });
  console.log('ready');
};

connection.onclose = (reason, { will_retry: isRetried }) => {
  // It comes back by itself when the connection is lost, but not when the router has said GOODBYE.
  if (!isRetried) setTimeout(() => connection.open(), 300);
};

process.stdin.on('end', () => process.exit()).resume();
connection.open();

// autobahn-js as it reconnects by default: node autobahn.mjs URL
import { createRequire } from 'node:module';
import WebSocket from 'ws';
import { Work, echo, never } from './work.mjs';

// autobahn-js expects the browser's, which needs no listener for errors; node has it from 22 on.
globalThis.WebSocket ??= class extends WebSocket {
  constructor(...settings) {
    super(...settings);
    this.on('error', () => {});
  }
};
const autobahn = createRequire(import.meta.url)('autobahn');
autobahn.log.warn = () => {}; // it reports each ordinary close

const work = new Work();
const connection = new autobahn.Connection({ realm: 'realm1', url: process.argv[2], on_user_error: () => {} });
connection.onopen = async (session) => {
  await session.register('e2e.restart.autobahn-js.echo', ([text]) => echo(text));
  await session.register('e2e.restart.autobahn-js.hang', never);
  work.begin((name) => session.call(`e2e.restart.autobahn-js.${name}`, ['text']));
};
work.tell();
connection.open();

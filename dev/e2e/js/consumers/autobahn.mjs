// A worker with autobahn-js, which prints each event that it has done, and when: node autobahn.mjs URL REALM PROCEDURE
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

const [url, realm, procedure] = process.argv.slice(2);
const connection = new autobahn.Connection({ url, realm });
connection.onopen = (session) => {
  session.register(procedure, ([number]) => console.log(`${number} ${process.hrtime.bigint()}`), { invoke: 'roundrobin' });
};
connection.open();

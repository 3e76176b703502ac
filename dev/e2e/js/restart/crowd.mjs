// Many sessions of autobahn-js, each as it reconnects by default: node crowd.mjs URL REALM USER PASSWORD COUNT
// Prints how many are joined for each line of the standard input, and ends with it.
import { createRequire } from 'node:module';
import WebSocket from 'ws';

// autobahn-js expects the browser's, which needs no listener for errors; node has it from 22 on.
globalThis.WebSocket = class extends WebSocket {
  constructor(...settings) {
    super(...settings);
    this.on('error', () => {});
  }
};
const autobahn = createRequire(import.meta.url)('autobahn');
autobahn.log.warn = () => {}; // it reports each ordinary close

const [url, realm, authid, password, count] = process.argv.slice(2);
const joined = new Set();
for (let each = 0; each < Number(count); each += 1) {
  const connection = new autobahn.Connection({ url, realm, authid, authmethods: ['ticket'], onchallenge: () => password });
  connection.onopen = () => joined.add(connection);
  connection.onclose = () => void joined.delete(connection);
  connection.open();
}
process.stdin.on('data', () => console.log(joined.size));
process.stdin.on('end', () => process.exit());

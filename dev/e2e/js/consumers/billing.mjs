// A billing worker with autobahn-js: node billing.mjs URL REALM REPAIRED
// It prints each order that it bills or audits. Until the file REPAIRED exists, faulty orders fail or crash it.
import { existsSync, writeSync } from 'node:fs';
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
autobahn.log.warn = () => {};
console.error = () => {}; // The library reports each error that a procedure returns.

const [url, realm, repaired] = process.argv.slice(2);

function bill([order], { fault }) {
  if (fault && !existsSync(repaired)) {
    if (fault === 'crash') {
      process.exit(1);
    }
    throw new autobahn.Error(`starling.error.${fault}`, ['no such customer'], { after: 0.1 });
  }
  writeSync(1, `billed ${order}\n`);
  // A slow result leaves time to kill a node during the replay.
  return fault && new Promise((resolve) => setTimeout(resolve, 200));
}

const connection = new autobahn.Connection({ url, realm });
connection.onopen = (session) => {
  session.register('com.billing.on_order', bill, { invoke: 'roundrobin' });
  session.register('com.audit.on_order', ([order]) => writeSync(1, `audited ${order}\n`), { invoke: 'roundrobin' });
};
connection.open();

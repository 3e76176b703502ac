// Opens many sessions over few connections, as streams of HTTP/2, and holds them: node dev/bench/http2-sessions.mjs URL SESSIONS
// Prints "ready" when all are open. More than a process may have files open.
import { connect, openSocket } from '../e2e/js/lib/http2-socket.mjs';

const STREAMS = 100; // that the router lets a connection have
const [address, wanted] = process.argv.slice(2);
const url = new URL(address);
const hello = JSON.stringify([1, 'realm1', { roles: { subscriber: {} } }]);

async function join(connection) {
  const socket = await openSocket(connection, url.pathname, 'wamp.2.json');
  const welcomed = new Promise((resolve, reject) => {
    socket.once('message', resolve);
    socket.once('close', () => reject(new Error('a session was refused')));
  });
  socket.send(hello);
  await welcomed;
  socket.on('error', () => {});
}

for (let open = 0; open < wanted; open += STREAMS) {
  const connection = await connect(url.origin);
  connection.on('error', () => {});
  await Promise.all(Array.from({ length: Math.min(STREAMS, wanted - open) }, () => join(connection)));
}
console.log('ready');
setInterval(() => {}, 60_000);

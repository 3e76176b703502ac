// The service of the realm shop, and a way to query it.
import { once } from 'node:events';
import WebSocket from 'ws';

const [HELLO, REGISTER, INVOCATION, YIELD] = [1, 64, 68, 70];
const PROCEDURES = {
  'com.shop.price': ([id]) => id / 2,
  'com.shop.sales': (_, { count, text }) => Array.from({ length: count }, (_, id) => ({ id, text })),
};

/** Registers the procedures at a node, and returns the socket. */
export async function serve(address) {
  const socket = new WebSocket(`ws://${address}/ws`, 'wamp.2.json');
  const ask = async (...message) => {
    socket.send(JSON.stringify(message));
    return JSON.parse((await once(socket, 'message'))[0]);
  };
  await once(socket, 'open');
  await ask(HELLO, 'shop', { roles: { callee: {} } });
  const handlers = new Map();
  for (const [uri, handler] of Object.entries(PROCEDURES)) {
    handlers.set((await ask(REGISTER, handlers.size + 1, { invoke: 'last' }, uri))[2], handler);
  }
  socket.on('message', (text) => {
    const [type, request, registration, , args, kwargs] = JSON.parse(text);
    if (type === INVOCATION) socket.send(JSON.stringify([YIELD, request, {}, [handlers.get(registration)(args, kwargs)]]));
  });
  return socket;
}

export async function post(address, query, variables) {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`http://${address}/graphql/shop`, { method: 'POST', headers, body: JSON.stringify({ query, variables }) });
  return response.json();
}

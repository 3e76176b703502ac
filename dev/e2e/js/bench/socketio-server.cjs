// The Socket.IO peer of dev/bench/applications.py: socketio-server.cjs PORT CERTIFICATE KEY TOKEN
// It is CommonJS, so that it finds its libraries through NODE_PATH.
const { readFileSync } = require('node:fs');
const { createServer } = require('node:https');
const { Server } = require('socket.io');

const [port, certificate, key, token] = process.argv.slice(2);
const https = createServer({ cert: readFileSync(certificate), key: readFileSync(key) });
const io = new Server(https, { connectionStateRecovery: { maxDisconnectionDuration: 30_000 } });
const callees = new Map();

io.use((socket, next) => next(socket.handshake.auth.token === token ? undefined : new Error('wrong token')));

io.on('connection', (socket) => {
  socket.on('register', (procedure, acknowledge) => {
    callees.set(procedure, socket);
    socket.once('unregister', (done) => done(callees.delete(procedure)));
    acknowledge();
  });
  socket.on('call', (procedure, payload, answer) => callees.get(procedure).emit(procedure, payload, answer));
  socket.on('join', (room, acknowledge) => {
    socket.join(room);
    acknowledge();
  });
  socket.on('publish', (room, payload, acknowledge) => {
    socket.to(room).emit(room, payload);
    acknowledge();
  });
});

https.listen(Number(port), '127.0.0.1');

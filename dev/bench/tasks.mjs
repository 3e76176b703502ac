// The producer and the worker of tasks.py: tasks.mjs starling|bullmq ADDRESS MODULES START FINISH
// It starts START small tasks, works until FINISH have ended, and prints the seconds that this took.
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const IN_FLIGHT = 100;
const [system, address, modules, toStart, toFinish] = process.argv.slice(2);

async function starling() {
  const { connect } = await import('../../clients/typescript/dist/node.js');
  const [producer, worker] = await Promise.all([1, 2].map(() => connect({ url: address, realm: 'bench' })));
  const hasAny = async (state) => (await producer.call('starling.task.list', [], { kwargs: { state, limit: 1 } })).tasks.length > 0;
  return {
    start: (value) => producer.call('starling.task.start', ['bench.work', [value]]),
    work: (handle) => worker.register('bench.work', ({ args }) => handle(args[0]), { invoke: 'last' }),
    isBusy: async () => (await hasAny('waiting')) || (await hasAny('running')),
    close: () => Promise.all([producer.close(), worker.close()]),
  };
}

function bullmq() {
  const { Queue, Worker } = createRequire(`${modules}/`)('bullmq');
  const connection = { host: '127.0.0.1', port: Number(address) };
  const queue = new Queue('bench', { connection });
  let worker;
  return {
    start: (value) => queue.add('work', value),
    work(handle) {
      worker = new Worker('bench', async (job) => handle(job.data), { connection, concurrency: IN_FLIGHT });
      return worker.waitUntilReady();
    },
    isBusy: async () => (await queue.getActiveCount()) > 0,
    close: () => Promise.all([queue.close(), worker?.close()]),
  };
}

const queue = await { starling, bullmq }[system]();
let started = 0;
let finished = 0;

async function produce() {
  while (started < Number(toStart)) await queue.start({ order: started++, item: 'tea' });
}

if (Number(toFinish) > 0) await queue.work(({ order }) => ({ order, position: finished++ }));
const begin = performance.now();
await Promise.all(Array.from({ length: IN_FLIGHT }, produce));
while (finished < Number(toFinish) || (finished > 0 && (await queue.isBusy()))) await sleep(5);
console.log((performance.now() - begin) / 1000);
await queue.close();

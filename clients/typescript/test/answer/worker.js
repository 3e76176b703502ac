// Writes an answer, with a checkpoint after every 50 words: worker.js STALL URL...
// It stalls once, after word number STALL, so that the test can cause a failure there.
import { once } from 'node:events'
import { connect, password, taskOf, withCheckpoint } from '../../dist/index.js'

const [stall, ...url] = process.argv.slice(2)
let hasStalled = false

async function* answer(invocation) {
  const done = taskOf(invocation).checkpoint ?? 0
  for (let number = done + 1; number <= invocation.args[0]; number++) {
    yield number % 50 ? `word${number}` : withCheckpoint(`word${number}`, number)
    if (number === Number(stall) && !hasStalled) {
      hasStalled = true
      await once(invocation.signal, 'abort')
    }
  }
  return done
}

const app = await connect({ url, realm: 'chat', login: password('bob', 'open sesame'), onError() {} })
await app.register('app.answer', answer, { invoke: 'roundrobin' })

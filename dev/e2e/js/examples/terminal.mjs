// A Bash session in which a test types commands, as a reader does.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'

export const DEADLINE = 180_000

/** Returns the first truthy result of `attempt`. After the deadline, it fails with the result of `describe`. */
export async function eventually(attempt, describe) {
  const end = Date.now() + DEADLINE
  for (;;) {
    const result = await attempt()
    if (result) return result
    if (Date.now() > end) throw new Error(describe())
    await sleep(100)
  }
}

/** Returns a pattern for one line of expected output, in which `...` stands for any text. */
function patternOf(line) {
  const escaped = line.trim().split('...').map(part => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
  return new RegExp(escaped.join('.*').replace(/ +/g, ' +'))
}

export class Terminal {
  /** What the terminal has printed since the latest commands were typed. */
  output = ''
  #shell
  #closed

  constructor(cwd, env) {
    // Without job control, all commands stay in the shell's process group, which is what `stop` signals.
    this.#shell = spawn('bash', { cwd, env, detached: true })
    this.#closed = once(this.#shell, 'close')
    for (const stream of [this.#shell.stdout, this.#shell.stderr]) {
      stream.setEncoding('utf8').on('data', text => (this.output += text))
    }
  }

  /** The id of the process group that contains the commands. */
  get group() {
    return this.#shell.pid
  }

  /** Types commands, and does not wait for them. */
  start(commands) {
    this.output = ''
    this.#shell.stdin.write(`{\n${commands}\n} </dev/null\n`)
  }

  /** Types commands, and waits until the last one has ended or is in the background. */
  async run(commands) {
    this.start(`${commands}\necho '[prompt]'`)
    await this.expect('[prompt]')
  }

  shows(lines) {
    return lines.split('\n').every(line => patternOf(line).test(this.output))
  }

  /** Waits until the output has all these lines, in any order. */
  expect(lines) {
    return eventually(() => this.shows(lines), () => `expected:\n${lines}\nbut the terminal shows:\n${this.output}`)
  }

  /** Signals the shell and all its commands, and waits until they have ended. */
  async stop(signal = 'SIGKILL') {
    this.#shell.stdin.end()
    try {
      process.kill(-this.#shell.pid, signal)
    } catch (error) {
      if (error.code !== 'ESRCH') throw error
    }
    await this.#closed
  }
}

// A reader who follows pages in an empty folder. pages.mjs explains the steps.
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { Customer } from './customer.mjs'
import { included, stepsOf } from './pages.mjs'
import { eventually } from './terminal.mjs'

export class Reader {
  #workspace
  #browser
  #shell
  /** For each name of a terminal: the terminal, and its command. */
  #named = new Map()
  /** The terminal of the latest command. */
  #latest
  #repeated
  #customer
  #hasEditedPage = false

  constructor(workspace, browser) {
    this.#workspace = workspace
    this.#browser = browser
    this.#shell = workspace.openTerminal()
  }

  async follow(pages) {
    for (const page of pages) {
      for (const step of stepsOf(page)) {
        await this.#take(step).catch(cause => {
          throw new Error(`${basename(page)}, ${step.action} ${step.argument ?? step.text}: ${cause.message}`, { cause })
        })
      }
    }
  }

  async #take({ action, argument, text }) {
    switch (action) {
      case 'include':
      case 'copy': {
        const { file, saved } = included(argument)
        return this.#save(file, saved)
      }
      case 'save':
        return this.#save(argument, text)
      case 'sh':
      case 'repeat':
        this.#latest = this.#shell
        this.#repeated = action === 'repeat' ? text : undefined
        return this.#shell.run(text)
      case 'terminal':
        this.#repeated = undefined
        return this.#startInTerminal(argument, text)
      case 'text':
        return this.#expect(text)
      case 'kill':
        return this.#named.get(argument).terminal.stop('SIGKILL')
      case 'browser':
        return this.#browse(...argument.split(' '))
      default:
        assert.equal(action, 'skip', 'a block that the reader neither saves nor runs')
    }
  }

  #save(file, text) {
    const path = join(this.#workspace.folder, file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    this.#hasEditedPage ||= file.startsWith('web/') && this.#named.has('web')
  }

  async #startInTerminal(name, command) {
    await this.#named.get(name)?.terminal.stop('SIGTERM')
    this.#latest = this.#workspace.openTerminal()
    this.#named.set(name, { terminal: this.#latest, command })
    this.#latest.start(command)
  }

  #expect(lines) {
    if (!this.#repeated) return this.#latest.expect(lines)
    return eventually(
      () => this.#shell.shows(lines) || this.#shell.run(this.#repeated).then(() => this.#shell.shows(lines)),
      () => `expected:\n${lines}\nbut the terminal shows:\n${this.#shell.output}`,
    )
  }

  async #browse(action, ...args) {
    if (action !== 'open') return this.#customer[action](...args)
    assert.deepEqual(this.#customer?.errors ?? [], [])
    await this.#customer?.page.close()
    if (this.#hasEditedPage) {
      // Vite reloads the page at some time after an edit, which would clear a form. A new Vite has no reload pending.
      const latest = this.#latest
      await this.#startInTerminal('web', this.#named.get('web').command)
      await this.#latest.expect('Local:')
      this.#latest = latest
      this.#hasEditedPage = false
    }
    this.#customer = await Customer.open(this.#browser, 'http://localhost:5173')
    if (args.length > 0) await this.#customer.logIn(...args)
  }
}

// Turns the scenario runner's commands into calls of the public API. It runs in Node.js and in a page, and
// contains no recovery code.

import {
  attachTask,
  connect,
  cryptosign,
  deleteRetained,
  listTasks,
  readHistory,
  reject,
  retryAfter,
  setRetained,
  startTask,
  taskOf,
  ticket,
  wampcra,
  watchMap,
  withCheckpoint,
} from '@starling-wamp/client'
import { joinRoom, watchRoom } from '../dist/presence.js'

const milliseconds = (seconds) => seconds && seconds * 1000

/** Returns the function that runs a command. Replies and notices go to `emit`. */
export function createDriver(emit) {
  const clients = new Map()
  const handles = new Map()
  const openCalls = new Map()
  const tokenRequests = new Map()
  let lastTokenRequest = 0

  function askForToken(client) {
    return new Promise((resolve) => {
      tokenRequests.set(++lastTokenRequest, resolve)
      emit({ type: 'token', client, request: lastTokenRequest })
    })
  }

  function credentials(client, { method, authid, secret } = {}) {
    const methods = {
      token: () => ({ token: () => askForToken(client) }),
      ticket: () => ({ login: ticket(authid, secret) }),
      wampcra: () => ({ login: wampcra(authid, secret) }),
      cryptosign: () => ({ login: cryptosign(secret, authid) }),
    }
    return methods[method]?.()
  }

  function keepPage(handle, page) {
    handles.set(handle, page)
    return { values: page.events.map(({ args }) => args[0]), has_older: page.hasOlder }
  }

  const behaviors = {
    echo: ({ args }) => args[0],
    caller: ({ details }) => details.caller_authid,
    fail({ args }) {
      throw new Error(args[0])
    },
    async hang({ signal }, handle) {
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
      emit({ type: 'interrupted', handle })
      signal.throwIfAborted()
    },
    async *resume(invocation, handle) {
      const { checkpoint } = taskOf(invocation)
      if (checkpoint === undefined) {
        yield withCheckpoint('saved', 7)
        yield 'discarded'
        await behaviors.hang(invocation, handle)
      }
      yield 'resumed'
      return checkpoint
    },
    refuse({ args: [seconds] }) {
      throw seconds ? retryAfter(seconds) : reject('never')
    },
    relay: ({ args: [procedure, value] }, _, app) => app.call(procedure, [value]),
    async *count({ args: [last] }) {
      for (let number = 1; number <= last; number++) {
        yield number
      }
    },
  }

  const operations = {
    async connect(_, { client, urls, realm, login, error_messages: errorMessages }) {
      let previous
      const onState = ({ status, session }) => {
        const type = { connected: 'connected', reconnecting: 'disconnected', failed: 'failed' }[status]
        if (type && (type !== previous || type === 'connected')) {
          emit({ type, client, session: session?.id })
        }
        previous = type
      }
      clients.set(
        client,
        await connect({ url: urls, realm, onState, errorMessages, ...credentials(client, login) }),
      )
    },
    async close(app, { publish: { topic, count = 0 } = {} }) {
      const publications = Array.from({ length: count }, (_, index) => app.publish(topic, [index + 1]))
      await Promise.all([...publications, app?.close()])
    },
    async state({ state }) {
      return { status: state.status, has_error: state.error !== undefined }
    },
    async subscribe(app, { handle, topic, match, after, retained, relay, load: loader }) {
      const onEvent = ({ topic, args, position = null }) => {
        emit({ type: 'event', handle, topic, args, position })
        return relay && app.call(relay, [args[0]])
      }
      const onGap = ({ missed = null }) => emit({ type: 'gap', handle, missed })
      const load = async () => {
        emit({ type: 'loading', handle })
        await app.call(loader, [0])
        emit({ type: 'loaded', handle })
      }
      handles.set(
        handle,
        await app.subscribe(topic, onEvent, { match, after, retained, onGap, load: loader && load }),
      )
    },
    history: async (app, { handle, topic, last }) =>
      keepPage(handle, await readHistory(app, topic, { last })),
    older: async (_, { handle }) => keepPage(handle, await handles.get(handle).older()),
    async follow(_, { handle }) {
      await handles.get(handle).follow(({ args }) => emit({ type: 'event', handle, args }))
    },
    unsubscribe: (_, { handle }) => handles.get(handle).unsubscribe(),
    publish: (app, { topic, args, kwargs, retain, options, ...keys }) =>
      app.publish(topic, args, {
        kwargs,
        retain,
        options,
        id: keys.deduplication_id,
        excludeMe: keys.exclude_me,
        discloseMe: keys.disclose_me,
      }),
    async register(app, { handle, procedure, behavior, invoke, match, concurrency, options, ...keys }) {
      const run = (invocation) => {
        emit({ type: 'invoked', handle, args: invocation.args })
        return behaviors[behavior](invocation, handle, app)
      }
      const all = { invoke, match, concurrency, options, discloseCaller: keys.disclose_caller }
      handles.set(handle, await app.register(procedure, run, all))
    },
    unregister: (_, { handle }) => handles.get(handle).unregister(),
    async call(app, { id, procedure, args, kwargs, progress, idempotent, ...keys }) {
      const controller = new AbortController()
      const options = {
        kwargs,
        idempotent,
        signal: controller.signal,
        timeout: milliseconds(keys.timeout),
        discloseMe: keys.disclose_me,
        options: keys.options,
      }
      openCalls.set(id, controller)
      if (!progress) {
        return { value: (await app.call(procedure, args, options)) ?? null }
      }
      const values = []
      for await (const value of app.stream(procedure, args, options)) {
        values.push(value)
      }
      return { progress: values }
    },
    cancel: (_, { call }) => openCalls.get(call).abort(),
    async start_task(app, { procedure, args, key, delay }) {
      await startTask(app, procedure, args, { key, delay: milliseconds(delay) })
    },
    async find_task(app, { handle, procedure }) {
      const { tasks } = await listTasks(app, { procedure })
      handles.set(handle, attachTask(app, tasks[0].id))
      return { count: tasks.length, state: (await handles.get(handle).status()).state }
    },
    async follow_task(_, { handle }) {
      for await (const { state, output } of handles.get(handle).follow()) {
        emit({ type: 'task', handle, state, output })
      }
      return { value: await handles.get(handle).result() }
    },
    cancel_task: async (_, { handle }) => ({ state: (await handles.get(handle).cancel()).state }),
    async watch(app, { handle, topic }) {
      const map = await watchMap(app, { uri: topic, match: 'prefix' })
      handles.set(handle, map)
      map.onChange(() =>
        emit({ type: 'map', handle, status: map.status, values: Object.fromEntries(map.values) }),
      )
    },
    async write(app, { handle, topic, args, revision, ttl, stored }) {
      if (!handle) {
        return args
          ? setRetained(app, topic, args[0], { revision, ttl, stored })
          : deleteRetained(app, topic, { revision })
      }
      const map = handles.get(handle)
      await (args ? map.set(topic, args[0], { revision, ttl, stored }) : map.delete(topic, { revision }))
      return { value: map.get(topic) ?? null }
    },
    async enter(app, { handle, topic, state }) {
      await joinRoom(app, topic, state)
      await watchRoom(app, topic, ({ members }) => {
        const states = members.map(({ user, sessions }) => [user, sessions.map(({ state }) => state)])
        emit({ type: 'members', handle, users: Object.fromEntries(states) })
      })
    },
  }

  return async (command) => {
    const { id, op } = command
    if (op === 'token') {
      tokenRequests.get(command.request)?.(command.token)
      return
    }
    try {
      emit({ id, result: (await operations[op](clients.get(command.client), command)) ?? {} })
    } catch ({ uri = null, message, dispatched = null }) {
      emit({ id, error: { uri, message, dispatched } })
    }
  }
}

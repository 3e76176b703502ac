// The administration of the node over HTTP: the same procedures, rights and audit log as for all others.
import { parse } from './json'
import type { Results } from './model'

/** How to get past a refusal: repeat the request with `force`, or after another call. */
export type Remedy = { reason: string } & (
  | { force: true }
  | { action: string; procedure: string; args: Arguments }
)

/** The node has refused a request, or could not be reached. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
    readonly remedy?: Remedy,
  ) {
    super(message)
  }
}

/** Who makes the requests. */
export interface Login {
  user: string
  /** Whose user it is; empty for the master realm. */
  realm: string
  /** The `Authorization` header. Missing once the credential is in the cookie. */
  authorization?: string
  /** Lets the node decrypt the cookie. */
  pageKey?: string
  /** Set after a login at an OpenID provider. */
  providerUrl?: string
  /** What to show instead of `user`. */
  name?: string
}

/** What the node answers, with remarks for people. */
export interface Answer<T> {
  value: T
  warnings: string[]
  /** The `after` of a list's following page, if the call had the keyword `paged`. */
  next?: unknown
}

type Arguments = unknown[]
export type Keywords = Record<string, unknown>

interface Asked {
  procedure: string
  args: Arguments
  kwargs: Keywords
}

/** A result, or an error with `code` and `message`. */
interface Body {
  args: Arguments
  kwargs: { durability?: string; warnings?: string[]; next?: unknown }
  code?: string
  message?: string
  remedy?: Remedy
}

const EVENTS = 'text/event-stream'
const DATA = 'data:'

/** What it means that a change says `durability: local`. */
const ALONE = 'The change is saved only on this node so far: too few other nodes are reachable.'

/** The page lies in a folder beside the paths of administration, whatever a proxy has in front. */
export const SERVICES = new URL('../services/', document.baseURI)

/** So many milliseconds the node has for an answer; it gives up a call itself after a minute. */
const PATIENCE = 70_000

let login: Login | undefined
let onRefused: (refusal: Refusal) => void = () => {}
let onWarnings: (procedure: string, warnings: string[]) => void = () => {}

/** Makes all further requests as somebody, and says when the node lets them in no more. */
export function actAs(who: Login | undefined, refused: (refusal: Refusal) => void): void {
  login = who
  onRefused = refused
}

/** Sets the receiver of the warnings of all further calls. */
export function reportWarnings(receiver: typeof onWarnings): void {
  onWarnings = receiver
}

/** Returns the receiver of the page that is shown now. */
export const warningsReceiver = () => onWarnings

/** Calls a procedure of administration, such as `user.list`. The page shows the reply's warnings. */
export function call<P extends keyof Results>(
  procedure: P,
  args?: Arguments,
  kwargs?: Keywords,
): Promise<Results[P]>
/** Calls a procedure whose name is known only at run time. */
export function call<T>(procedure: string, args?: Arguments, kwargs?: Keywords): Promise<T>
export async function call<T>(procedure: string, args: Arguments = [], kwargs: Keywords = {}): Promise<T> {
  const report = onWarnings // A late reply must not reach the next page.
  let answer: Answer<T> | undefined
  try {
    answer = await ask<T>(procedure, args, kwargs)
    return answer.value
  } finally {
    report(procedure, answer?.warnings ?? [])
  }
}

/** Calls a procedure, and leaves its warnings to the caller. */
export function ask<P extends keyof Results>(
  procedure: P,
  args?: Arguments,
  kwargs?: Keywords,
): Promise<Answer<Results[P]>>
export function ask<T>(procedure: string, args?: Arguments, kwargs?: Keywords): Promise<Answer<T>>
export function ask<T>(procedure: string, args: Arguments = [], kwargs: Keywords = {}): Promise<Answer<T>> {
  return asUser((who) => request<T>(who, procedure, args, kwargs))
}

/** Calls a procedure as somebody who may not be let in. */
export async function request<T>(
  who: Login,
  procedure: string,
  args: Arguments = [],
  kwargs: Keywords = {},
): Promise<Answer<T>> {
  const asked = { procedure, args, kwargs }
  return answerOf(await post(who, asked, 'application/json', AbortSignal.timeout(PATIENCE)))
}

/**
 * Calls a procedure that tells things while it runs, until it ends or is stopped.
 *
 * @param tell gets what has come at once, each as its JSON text; nothing when the call just goes on
 * @returns the final result
 */
export function follow(
  asked: Asked,
  stop: AbortSignal,
  tell: (texts: string[]) => void,
): Promise<Answer<unknown>> {
  return asUser(async (who) => {
    const response = await post(who, asked, EVENTS, stop)
    if (!response.body || !response.headers.get('Content-Type')?.startsWith(EVENTS)) {
      return answerOf(response)
    }
    for await (const texts of eventsOf(response.body)) {
      const end = JSON.parse(texts.at(-1) ?? '{}')
      tell(end.details || end.code ? texts.slice(0, -1) : texts)
      if (end.code) {
        throw new Refusal(0, end.code, end.message)
      }
      if (end.details) {
        return { value: end.args[0], warnings: end.kwargs.warnings ?? [] }
      }
    }
    throw unreachable()
  })
}

/** Returns the data of server-sent events, as many as have come at a time, until the connection ends. */
async function* eventsOf(body: NonNullable<Response['body']>): AsyncGenerator<string[]> {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  for (;;) {
    const { value } = await reader.read().catch(() => ({ value: undefined }))
    if (value === undefined) {
      return
    }
    const lines = (rest + value).split('\n')
    rest = lines.pop() ?? ''
    yield lines.filter((line) => line.startsWith(DATA)).map((line) => line.slice(DATA.length).trim())
  }
}

async function asUser<T>(act: (who: Login) => Promise<T>): Promise<T> {
  if (!login) {
    throw new Refusal(401, 'authentication_required', 'Log in first.')
  }
  const who = login
  try {
    return await act(who)
  } catch (failure) {
    if (failure instanceof Refusal && failure.status === 401 && who === login) {
      onRefused(failure)
    }
    throw failure
  }
}

function post(who: Login, asked: Asked, accept: string, signal: AbortSignal): Promise<Response> {
  const { procedure, args, kwargs } = asked
  return send(who, 'call', {
    method: 'POST',
    signal,
    headers: { Accept: accept, 'Content-Type': 'application/json' },
    body: JSON.stringify({ procedure: `starling.${procedure}`, args, kwargs: without(kwargs) }),
  })
}

/** Sends a request with a user's credentials to a path below `/services/`. */
export async function send(who: Login, path: string, init: RequestInit): Promise<Response> {
  try {
    return await fetch(new URL(path, SERVICES), {
      ...init,
      // Without a page key, a 401 has a challenge, for which the browser would ask for a password.
      credentials: who.pageKey || who.providerUrl ? 'same-origin' : 'omit',
      headers: {
        ...init.headers,
        ...(who.authorization && { Authorization: who.authorization }),
        ...(who.pageKey && { 'Starling-Console': who.pageKey }),
        ...(who.realm && { 'Starling-Realm': who.realm }),
      },
    })
  } catch {
    throw unreachable()
  }
}

const unreachable = () =>
  new Refusal(0, 'unreachable', 'the node is not responding. It may be stopped, or the network is down.')

async function answerOf<T>(response: Response): Promise<Answer<T>> {
  const body = await response
    .text()
    .then(parse<Body>)
    .catch(() => undefined)
  if (!response.ok || !body) {
    const text = body?.message ?? `the node responded with status ${response.status} and no message.`
    throw new Refusal(response.status, body?.code ?? 'unknown', text, body?.remedy)
  }
  const warnings = [...(body.kwargs.durability ? [ALONE] : []), ...(body.kwargs.warnings ?? [])]
  return { value: body.args[0] as T, warnings, next: body.kwargs.next }
}

/** Leaves out what is not said. */
function without(kwargs: Keywords): Keywords {
  return Object.fromEntries(Object.entries(kwargs).filter(([, value]) => value !== undefined && value !== ''))
}

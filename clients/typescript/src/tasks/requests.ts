import { Client } from '../client.js'
import { RequestError } from '../errors.js'
import { LIMIT_EXCEEDED } from '../protocol/messages.js'
import type { CallOptions, Value } from '../types.js'

const TEMPORARY = /\.(unavailable|timeout|network_failure|canceled|authorization_failed|rate_limited)$/

export const isTemporary = ({ uri }: RequestError): boolean => TEMPORARY.test(uri)

/** A follower also waits for room in a queue. For a start, that error is a quota. */
export const isTemporaryForFollower = (error: RequestError): boolean =>
  isTemporary(error) || error.uri === LIMIT_EXCEEDED

/** Calls one of the router's task procedures, all of which are safe to repeat. */
export async function ask(
  client: Client,
  verb: string,
  args: unknown[],
  options: CallOptions,
): Promise<Value> {
  try {
    return await client.call(`starling.task.${verb}`, args, { ...options, idempotent: true })
  } catch (error) {
    const { uri, dispatched } = error as RequestError
    const isAnnounced = Client.peerOf(client).leases.session?.supports('tasks') ?? true
    if (uri === 'wamp.error.no_such_procedure' || (uri === 'wamp.error.not_authorized' && !isAnnounced)) {
      throw new RequestError('wamp.error.feature_not_supported', 'The router has no tasks', dispatched)
    }
    throw error
  }
}

/** Waits before a retry. Rejects as soon as the signal is aborted or the client has stopped. */
export async function backOff(
  client: Client,
  failures: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const peer = Client.peerOf(client)
  const { settings } = peer.leases
  peer.use(signal, true)
  await new Promise<void>((resolve) => {
    const wake = () => {
      stopTimer()
      stopListening()
      signal?.removeEventListener('abort', wake)
      resolve()
    }
    const stopTimer = settings.environment.after(settings.retryDelay(failures), wake)
    const stopListening = client.onState(({ status }) => /^(connected|closed|failed)$/.test(status) && wake())
    signal?.addEventListener('abort', wake)
  })
  peer.use(signal, true)
}

import type { CallOptions, Dictionary, Duration } from '../types.js'
import { CALL, type Message, withPayload } from './messages.js'
import type { Submission } from './outbox.js'
import type { Peer } from './peer.js'
import { timeOfAtLeast } from './settings.js'

/** Submits a call, and returns a function that fails and cancels it. `resolve` receives each RESULT. */
export function startCall(
  peer: Peer,
  procedure: string,
  args: readonly unknown[] | undefined,
  options: CallOptions<Duration>,
  wantsProgress: boolean,
  resolve: (answer: Message) => void,
  reject: Submission['reject'],
): (uri: string, problem: string) => void {
  const { signal } = options
  const timeout =
    options.timeout === undefined ? undefined : Math.ceil(timeOfAtLeast(1, 'timeout', options.timeout))
  const wampOptions: Dictionary = wantsProgress ? { receive_progress: true } : {}
  set(wampOptions, 'timeout', timeout)
  set(wampOptions, 'x_idempotent', options.idempotent)
  set(wampOptions, 'disclose_me', options.discloseMe)
  const message = [CALL, 0, Object.assign(wampOptions, options.options), procedure]
  withPayload(message, args, options.kwargs)
  peer.use(signal, true)
  return peer.outbox.submit({ message, signal, timeout, resolve, reject })
}

/** Sets a WAMP option, unless its value is undefined. */
export function set(options: Dictionary, name: string, value: unknown): void {
  if (value !== undefined) {
    options[name] = value
  }
}

// Only compiled: functions accept durations with a unit, and the option types still hold numbers.
import {
  type Backoff,
  type CallOptions,
  type ClientOptions,
  connect,
  type Duration,
  type LiveMap,
  type QueueLimits,
  type StartTaskOptions,
  setRetained,
  startTask,
  type WriteOptions,
} from '@starling-wamp/client'
import { startNode, type TestNode, type TestNodeOptions } from '@starling-wamp/client/testing'
import type { TypedCallOptions, TypedTopic } from '@starling-wamp/client/typed'

type Numeric<Time extends number | undefined> = Time

export type Times = [
  Numeric<Backoff['initial' | 'max']>,
  Numeric<CallOptions['timeout']>,
  Numeric<ClientOptions['connectTimeout' | 'silenceTimeout']>,
  Numeric<NonNullable<ClientOptions['queue']>['age']>,
  Numeric<QueueLimits['age']>,
  Numeric<StartTaskOptions['delay']>,
  Numeric<TestNodeOptions['startTimeout']>,
  Numeric<TypedCallOptions<string>['timeout']>,
  Numeric<WriteOptions['ttl']>,
]

declare const price: TypedTopic<'prices.tea', number>

export async function passBoth(client: ClientOptions, call: CallOptions, map: LiveMap<string>) {
  const withUnit: CallOptions<Duration> = { timeout: '5s' }
  const app = await connect(client)
  await connect({ ...client, connectTimeout: '5s', queue: { age: '1m' }, backoff: { max: '5s' } })
  await app.call('a', [], call)
  await app.call('a', [], withUnit)
  await map.set('a', 'b', { ttl: '1h' })
  await setRetained(app, 'a', 'b', { ttl: '1h' })
  await setRetained(app, price, 3)
  // @ts-expect-error A typed topic decides the type of its value.
  await setRetained(app, price, 'free')
  await startTask(app, 'a', [], { delay: '5s' })
  await (await startNode({ startTimeout: '1m' })).connect({ silenceTimeout: '5s' })
}

type Addresses = 'url' | 'realm' | 'consoleUrl'
type Faults = 'cutConnections' | 'silenceConnections' | 'goOffline' | 'goOnline' | 'restart'

/** A user's own implementation needs no further members. */
export const asTestNode = (
  double: Pick<TestNode, Addresses | Faults | 'log' | 'connect' | 'run' | 'stop'>,
): TestNode => double

import {
  connect,
  deleteRetained,
  generateDeviceSecret,
  type Invocation,
  password,
  uri,
  watchMap,
} from '@starling-wamp/client'

const login = password('service', process.env.SECRET ?? '')
const app = await connect({ url: 'wss://localhost:18083/ws', realm: 'fleet', login })
const owners = await watchMap(app, { uri: 'owners.', match: 'prefix' })
const keyOf = (owner: string, id: string) => uri`owners.${owner}.${id}`

async function provision({ args: [name], details }: Invocation) {
  const [id, secret] = [crypto.randomUUID(), generateDeviceSecret()]
  await app.call('starling.user.add', ['fleet', { username: id, password: secret, groups: ['devices'] }])
  await owners.set(keyOf(details.caller_authid, id), { id, name: String(name).slice(0, 100) })
  return { id, secret }
}

async function revoke({ args: [id], details }: Invocation) {
  if (!owners.get(keyOf(details.caller_authid, id))) return false
  await app.call('starling.user.delete', ['fleet', id]).catch((error) => {
    if (error.uri !== 'starling.error.no_such_user') throw error // An earlier attempt has deleted it.
  })
  await deleteRetained(app, `devices.${id}.status`)
  await owners.delete(keyOf(details.caller_authid, id))
  return true
}

// Other options outlast an owner: `retain` leaves a command for the next one, and `x_after` reads the past.
const standard = /^(match|acknowledge|timeout|get_retained|disclose_me|exclude_me|receive_progress)$/
const extended = /^x_(details|gaps|history_gaps|idempotent|retained_state|retained_end)$/
const isHarmless = (name: string) => standard.test(name) || extended.test(name)

function authorize({ args: [session, topic, action, { x_after = 'latest', ...options }] }: Invocation) {
  if (x_after !== 'latest' || !Object.keys(options).every(isHarmless)) return false
  const allowed = ['presence.watch', 'subscribe status', 'call stop', 'publish commands', 'subscribe replies']
  const [root, id = '', ...rest] = topic.split('.')
  const isOwn = root === 'devices' && owners.get(keyOf(session.authid, id))
  return isOwn && allowed.includes([action, ...rest].join(' ')) ? { allow: true, cache: '5m' } : false
}

for (const [name, procedure] of Object.entries({ authorize, provision, revoke })) {
  await app.register(`fleet.${name}`, procedure, { invoke: 'roundrobin', discloseCaller: true })
}
console.log('The service is ready.')

import { type Invocation, WampError } from '@starling-wamp/client'
import { app, db, shared } from './connections'

async function membership(user: string, room: string): Promise<{ tenant: string } | undefined> {
  const { rows } = await db.query('SELECT tenant FROM members WHERE username = $1 AND room = $2', [user, room])
  return rows[0]
}

/** Returns the caller's tenant, if the caller is a member of the room. */
export async function tenantOf(call: Invocation, room: string): Promise<string> {
  const member = await membership(call.details.caller_authid, room)
  if (!member) throw new WampError('wamp.error.not_authorized', `You are not a member of ${room}`)
  return member.tenant
}

async function authorize({ args: [session, uri, action] }: Invocation) {
  // The dot after the room keeps a prefix subscription from matching other rooms.
  const [, tenant, room] = /^rooms\.(\w+)\.(\w+)\./.exec(uri) ?? []
  if (!room || !['subscribe', 'presence.join', 'presence.watch'].includes(action)) return false
  return (await membership(session.authid, room))?.tenant === tenant
}
await app.register('access.authorize', authorize, shared)

/** The database starts this task when it removes a member. The task is retried until all nodes confirm. */
async function review({ args: [authid] }: Invocation) {
  const { unconfirmed } = await app.call('starling.session.reauthorize', [], { kwargs: { authid }, idempotent: true })
  if (unconfirmed.length > 0) throw new WampError('wamp.error.unavailable', `Waiting for ${unconfirmed}`)
}
await app.register('access.review', review, shared)

import type { Client } from '@starling-wamp/client'
import { useSubscription } from '@starling-wamp/client/react'

export function useCommandQueue(app: Client, id: string, onReply: (reply: { id: string; result: string }) => void) {
  useSubscription(app, `devices.${id}.replies`, ({ args: [reply] }) => onReply(reply))
  const options = { x_mqtt: { message_expiry: 3600 } }
  return (name: string) => app.publish(`devices.${id}.commands`, [{ id: crypto.randomUUID(), name }], { options })
}

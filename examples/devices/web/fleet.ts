import { type Client, uri } from '@starling-wamp/client'
import { usePresence, useRetained } from '@starling-wamp/client/react'

export function useFleet(app: Client, owner: string) {
  const { values } = useRetained<{ id: string; name: string }>(app, uri`owners.${owner}.`, { match: 'prefix' })
  return { devices: [...values.values()], provision: (name: string) => app.call('fleet.provision', [name]) }
}

export function useDevice(app: Client, id: string) {
  const { members, loaded } = usePresence(app, `devices.${id}`)
  const { value: report, status } = useRetained<{ watts: number }>(app, `devices.${id}.status`)
  const state = !loaded || status === 'stale' ? 'unknown' : members.length > 0 ? 'online' : 'offline'
  const stop = () => app.call(`devices.${id}.stop`, [], { timeout: '15s' })
  return { state, report, stop, revoke: () => app.call('fleet.revoke', [id]) }
}

import type { Client } from '@starling-wamp/client'
import { useState } from 'react'
import { useDevice, useFleet } from './fleet'
import { useCommandQueue } from './queue'

export function Devices({ client, user }: { client: Client; user: string }) {
  const { devices, provision } = useFleet(client, user)
  const [notice, setNotice] = useState('')
  const add = (form: FormData) =>
    provision(String(form.get('name'))).then(
      ({ id, secret }) => setNotice(`export ID=${id} SECRET=${secret}`),
      (error) => setNotice(error.message),
    )
  return (
    <main>
      <h1>Chargers of {user}</h1>
      <form action={add}>
        <input name="name" aria-label="Name" required /> <button type="submit">Add</button>
      </form>
      <pre role="status">{notice}</pre>
      <table cellPadding={8}>
        <tbody>
          {devices
            .sort((a, b) => a.name.localeCompare(b.name))
            .map((device) => (
              <Device key={device.id} client={client} {...device} />
            ))}
        </tbody>
      </table>
    </main>
  )
}

function Device({ client, id, name }: { client: Client; id: string; name: string }) {
  const { state, report, stop, revoke } = useDevice(client, id)
  const [outcome, setOutcome] = useState('')
  const enqueue = useCommandQueue(client, id, ({ result }) => setOutcome(String(result)))
  const button = (label: string, action: () => Promise<unknown>) => {
    const click = () => {
      setOutcome('waiting')
      action().catch((error) => setOutcome(error.uri))
    }
    return (
      <button type="button" onClick={click}>
        {label}
      </button>
    )
  }
  return (
    <tr>
      <th>{name}</th>
      <td>{state}</td>
      <td>{report && `${report.watts} W`}</td>
      <td>{outcome}</td>
      <td>
        {button('Stop', async () => setOutcome(String(await stop())))}
        {button('Queue a stop', () => enqueue('stop'))}
        {button('Revoke', revoke)}
      </td>
    </tr>
  )
}

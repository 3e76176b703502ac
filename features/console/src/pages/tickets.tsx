import { call } from '../api'
import type { Ticket } from '../model'
import { Act } from '../parts/change'
import { List } from '../parts/list'
import { Heading } from '../parts/page'
import { to } from '../route'
import { time } from '../text'

/** Stands for all users of a realm. */
const ALL = 'all'

export const Tickets = ({ realm }: { realm: string }) => (
  <>
    <Heading text="Tickets" about="Users who have logged in can issue a ticket, and log in with it later." />
    <TicketList realm={realm} name={ALL} />
  </>
)

/** The tickets of a user. */
export function TicketList({ realm, name }: { realm: string; name: string }) {
  return (
    <List
      of="tickets"
      isInside={name !== ALL}
      columns={[
        {
          title: 'User',
          sort: 'authid',
          cell: (ticket: Ticket) => <a href={to('realms', realm, 'users', ticket.authid)}>{ticket.authid}</a>,
        },
        { title: 'Issued', sort: 'issued_at', isMinor: true, cell: (ticket) => time(ticket.issued_at) },
        { title: 'Valid until', sort: 'expires_at', cell: (ticket) => time(ticket.expires_at) },
        {
          title: 'For',
          isMinor: true,
          cell: ({ scope }) => scope.client_id ?? scope.device_id ?? 'the user',
        },
        {
          title: 'Change',
          isAct: true,
          cell: (ticket) => (
            <Act
              label="Revoke"
              does="ticket.revoke"
              args={[realm, ticket.id]}
              title={`Revoke this ticket of “${ticket.authid}”?`}
              isDanger
              before={{ user: ticket.authid, issued: time(ticket.issued_at), ticket: ticket.id }}
            >
              <p>Sessions that logged in with this ticket are closed.</p>
            </Act>
          ),
        },
      ]}
      load={(part) => call('ticket.list', [realm, name], { ...part })}
      name={(ticket) => ticket.id}
      empty="There are no tickets."
    />
  )
}

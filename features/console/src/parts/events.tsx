import type { Payload } from '../model'
import { moment } from '../text'
import { Facts, Tag } from './page'
import { PayloadViewer, Preview, payloadText } from './payload'
import { type Column, Table } from './table'
import { Uri } from './uri'

export interface ShownEvent extends Payload {
  /** In milliseconds, or in ISO 8601. */
  time?: number | string
  topic: string
  publication?: number
  retained?: boolean
}

/** Returns whether an event's topic, publication id or payload contains a string, ignoring case. */
export const contains = (event: ShownEvent, text: string) =>
  `${event.topic} ${event.publication} ${payloadText(event)}`.toLowerCase().includes(text.toLowerCase())

const COLUMNS: Column<ShownEvent>[] = [
  { title: 'Time', isTight: true, cell: ({ time = 0 }) => moment(new Date(time).getTime()) },
  {
    title: 'Topic',
    cell: ({ topic, retained }) => (
      <>
        <Uri of={topic} /> {retained && <Tag state="retained" />}
      </>
    ),
  },
  { title: 'Payload', isWide: true, cell: (event) => <Preview of={event} /> },
]

/** Events, each of which expands to its full payload. */
export function EventTable({ events, empty }: { events: ShownEvent[]; empty: string }) {
  return (
    <Table
      rows={events}
      columns={COLUMNS}
      keyOf={({ publication, time }) => `${publication} ${time}`}
      empty={empty}
      detail={(event) => <EventDetail of={event} />}
    />
  )
}

export const EventDetail = ({ of }: { of: ShownEvent }) => (
  <>
    <Facts of={[['Publication', of.publication]]} />
    <PayloadViewer of={of} />
  </>
)

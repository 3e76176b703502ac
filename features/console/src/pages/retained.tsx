import { call } from '../api'
import { useLoad } from '../load'
import { EventDetail, type ShownEvent } from '../parts/events'
import { List } from '../parts/list'
import { Heading, Of } from '../parts/page'
import { Preview } from '../parts/payload'
import { Uri } from '../parts/uri'

export function RetainedEvents({ realm }: { realm: string }) {
  return (
    <>
      <Heading
        text="Retained events"
        about="The last retained event of each topic, which new subscribers can request."
      />
      <List
        of="topics"
        columns={[
          { title: 'Topic', cell: ({ topic }: ShownEvent) => <Uri of={topic} /> },
          { title: 'Payload', isWide: true, cell: (event) => <Preview of={event} /> },
        ]}
        load={({ search, limit, after }) => call('retained.read', [realm], { search, limit, after })}
        name={({ topic }) => topic}
        detail={(event) =>
          event.omitted ? <Alone realm={realm} topic={event.topic} /> : <EventDetail of={event} />
        }
        empty="This realm has no retained events."
      />
    </>
  )
}

/** Loads a payload that the list has left out. */
function Alone({ realm, topic }: { realm: string; topic: string }) {
  const loaded = useLoad(() => call('retained.read', [realm], { topic }), [realm, topic])
  return (
    <Of loaded={loaded}>
      {([event]) => <EventDetail of={event ?? { topic, omitted: 'the event is gone' }} />}
    </Of>
  )
}

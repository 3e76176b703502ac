import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Listener } from '../model'
import { Act } from '../parts/change'
import { useNodeFilter } from '../parts/nodes'
import { Heading, Of, Tag } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'

export function Listeners() {
  const listeners = useLoad(() => call('cluster.listener.list'), [], FRESH)
  const here = useLoad(() => call('node.status'), []).value?.node
  const [node, nodeChoice] = useNodeFilter(listeners.value?.map((listener) => listener.node) ?? [])
  return (
    <>
      <Heading
        text="Listeners"
        about="A suspended listener keeps its clients and accepts no new ones. To suspend or resume one, open the console of its node."
      >
        {nodeChoice}
      </Heading>
      <Of loaded={listeners}>
        {(value) => (
          <Table
            rows={value.filter((listener) => !node || listener.node === node)}
            keyOf={(listener) => `${listener.node} ${listener.name}`}
            columns={[
              { title: 'Listener', cell: ({ name }) => name },
              { title: 'Node', cell: (listener) => listener.node },
              { title: 'Type', isMinor: true, cell: ({ type }) => type },
              {
                title: 'State',
                cell: ({ state }) => <Tag state={state === 'open' ? state : 'paused'}>{state}</Tag>,
              },
              {
                title: 'Addresses',
                cell: ({ urls }) =>
                  urls.map((url) => (
                    <div key={url}>
                      <Uri of={url} />
                    </div>
                  )),
              },
              {
                title: 'Actions',
                isAct: true,
                cell: (listener) =>
                  listener.for_clients && listener.node === here && <Suspend listener={listener} />,
              },
            ]}
          />
        )}
      </Of>
    </>
  )
}

function Suspend({ listener: { name, node, state } }: { listener: Listener }) {
  const label = state === 'open' ? 'Suspend' : 'Resume'
  return (
    <Act
      key={label}
      label={label}
      does={`listener.${label.toLowerCase()}`}
      args={[name]}
      title={`${label} the listener “${name}” on node “${node}”?`}
      before={{ state }}
      after={{ state: state === 'open' ? 'suspended' : 'open' }}
    />
  )
}

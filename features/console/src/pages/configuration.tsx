import { call } from '../api'
import { useLoad } from '../load'
import { Choice, Text } from '../parts/fields'
import { Heading, Of, Remarks, Tag } from '../parts/page'
import { Copy } from '../parts/payload'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { useNoted } from '../route'

interface Setting {
  key: string
  value: string
  /** Where the value was written; empty for a default. */
  origin: string
}

/** The node writes one key per line. A line of a default that must not be written is a comment. */
const LINE = /^( *)(- )?(?:# )?("(?:[^"\\]|\\.)*"|[^\s:]+):(?: ((?:"(?:[^"\\]|\\.)*"|[^"#])*?)(?: # (.*))?)?$/

function settingsOf(yaml: string): Setting[] {
  const path: string[] = []
  const items = new Map<string, number>()
  return yaml.split('\n').flatMap((line) => {
    const [, indent = '', dash, name, value, origin = ''] = line.match(LINE) ?? []
    if (name === undefined) {
      return []
    }
    path.length = indent.length / 2
    if (dash) {
      const list = path.join('.')
      items.set(list, (items.get(list) ?? -1) + 1)
      path.push(String(items.get(list)))
    }
    path.push(name)
    return value === undefined ? [] : [{ key: path.join('.'), value, origin }]
  })
}

const SHOWN: [string, string][] = [
  ['set', 'that are set'],
  ['all', 'all, including defaults'],
  ['different', 'that differ between nodes'],
]

export function Configuration() {
  const loaded = useLoad(() => call('cluster.configuration'), [])
  const [chosen, choose] = useNoted('node')
  const [shown, setShown] = useNoted('show', 'set')
  const [search, setSearch] = useNoted('search')
  const nodes = loaded.value ?? []
  const node = nodes.find((each) => each.node === chosen) ?? nodes[0]
  const others = nodes
    .filter((other) => other !== node)
    .map(({ yaml }) => new Map(settingsOf(yaml).map(({ key, value }) => [key, value])))
  const differs = ({ key, value }: Setting) => others.some((other) => other.get(key) !== value)
  const isShown = (setting: Setting) =>
    (shown === 'different' ? differs(setting) : shown === 'all' || setting.origin || search) &&
    `${setting.key} ${setting.value}`.toLowerCase().includes(search.toLowerCase())
  const columns: Column<Setting>[] = [
    { title: 'Key', cell: ({ key }) => <Uri of={key} /> },
    {
      title: 'Value',
      cell: (setting) => (
        <>
          <code class="words">{setting.value}</code> {differs(setting) && <Tag state="differs" />}
        </>
      ),
    },
    { title: 'Source', cell: ({ origin }) => <span class="quiet words">{origin || 'default'}</span> },
  ]
  return (
    <>
      <Heading
        text="Configuration"
        about="The values that a node runs with. Secrets are hidden, and realms have their own pages."
      >
        {node && <Copy label="Copy as YAML" text={() => node.yaml} />}
      </Heading>
      <div class="tools">
        <Choice label="Node" of={nodes.map((each) => each.node)} value={node?.node ?? ''} onChoose={choose} />
        <Choice label="Keys" of={SHOWN} value={shown} onChoose={setShown} />
        <Text
          label="Search"
          placeholder="limits.message-size"
          value={search}
          onInput={setSearch}
          isOptional
        />
      </div>
      <Of loaded={loaded}>
        {() => (
          <>
            <Remarks
              of={
                node?.restart.length
                  ? [`These keys have changed and need a restart: ${node.restart.join(', ')}`]
                  : []
              }
            />
            <Table
              rows={settingsOf(node?.yaml ?? '').filter(isShown)}
              columns={columns}
              empty="No key matches."
            />
          </>
        )}
      </Of>
    </>
  )
}

import { call } from '../api'
import { present } from '../few'
import { FRESH, useLoad } from '../load'
import type { ApiView } from '../model'
import { Act, Opener } from '../parts/change'
import { Document, EditDocument } from '../parts/document'
import { ListPage } from '../parts/list'
import { Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { go, to } from '../route'
import { count, plain } from '../text'

const METHODS = ['get', 'head', 'post', 'put', 'patch', 'delete', 'options']

const example = (realm: string) => ({
  id: 'hello',
  realm_uri: realm,
  versions: {
    '1.0': {
      base_path: '/api',
      paths: {
        '/hello': {
          get: {
            action: { type: 'wamp_call', procedure: 'com.example.hello' },
            response: { on_result: { body: '{{action.result.args |> head}}' } },
          },
        },
      },
    },
  },
})

const pathsOf = ({ versions = {} }: ApiView) =>
  Object.entries(versions).flatMap(([version, { base_path = '', paths = {}, is_active }]) =>
    Object.entries(paths).map(([path, content]) => ({
      version: is_active === false ? `${version} (inactive)` : version,
      path: base_path + path,
      methods: METHODS.filter((method) => method in Object(content)).map((method) => method.toUpperCase()),
    })),
  )

/** Returns what was loaded, without what the node says of it. */
const documentOf = ({ refused, inactive, ...document }: ApiView) => document

const stateOf = ({ inactive, refused }: ApiView) =>
  inactive ? 'inactive' : refused ? 'partly served' : 'served'

/** The master realm lists the APIs of all realms. */
const isOf = (realm: string) => (api: ApiView) => api.realm_uri === realm

const findApi = async (realm: string, id: string) =>
  (await call('api.list', [realm], { name: id })).find(isOf(realm))

function Edit({ realm, api }: { realm: string; api?: ApiView }) {
  return (
    <Opener label={api ? 'Edit' : 'Load an API'} does="api.load">
      {(close) => (
        <EditDocument
          title={api ? `Edit “${api.id}”` : 'Load an API'}
          does="api.load"
          args={[realm]}
          edited={
            api && {
              name: api.id,
              document: documentOf(api),
              find: () => findApi(realm, api.id).then((found) => found && documentOf(found)),
            }
          }
          example={example(realm)}
          close={close}
        />
      )}
    </Opener>
  )
}

export function Apis({ realm }: { realm: string }) {
  return (
    <ListPage
      title="APIs"
      about="Specifications that map HTTP requests to calls and events."
      adder={<Edit realm={realm} />}
      of="APIs"
      columns={[
        {
          title: 'Id',
          sort: 'id',
          cell: (api: ApiView) => <a href={to('realms', api.realm_uri, 'apis', api.id)}>{api.id}</a>,
        },
        { title: 'Name', sort: 'name', isMinor: true, cell: (api) => plain(api.name) },
        { title: 'Versions', isMinor: true, cell: (api) => plain(Object.keys(api.versions ?? {})) },
        { title: 'State', cell: (api) => <Tag state={stateOf(api)} /> },
        { title: 'Paths', isNumber: true, cell: (api) => count(pathsOf(api).length) },
      ]}
      load={(part) => call('api.list', [realm], { ...part })}
      name={(api) => api.id}
      empty="This realm has no APIs."
    />
  )
}

export function ApiPage({ realm, id }: { realm: string; id: string }) {
  const api = useLoad(async () => present(await findApi(realm, id), `API “${id}”`), [realm, id], FRESH)
  return (
    <>
      <Heading text={id}>
        {api.value && (
          <>
            <Edit realm={realm} api={api.value} />
            <Act
              label="Delete"
              does="api.delete"
              args={[realm, id]}
              title={`Delete the API “${id}”?`}
              isDanger
              before={{ id, paths: pathsOf(api.value).map(({ path }) => path) }}
              onDone={() => go(to('realms', realm, 'apis'))}
            >
              <p>All nodes stop serving its paths.</p>
            </Act>
          </>
        )}
      </Heading>
      <Of loaded={api}>
        {(value) => (
          <>
            <Remarks of={value.refused ?? []} />
            <Section title="Paths">
              <Table
                rows={pathsOf(value)}
                columns={[
                  { title: 'Path', cell: ({ path }) => <Uri of={path} /> },
                  { title: 'Methods', cell: ({ methods }) => plain(methods) },
                  { title: 'Version', isMinor: true, cell: ({ version }) => version },
                ]}
                empty="It has no paths."
              />
            </Section>
            <Section title="Specification">
              <Document of={documentOf(value)} />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

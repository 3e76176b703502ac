import { useState } from 'preact/hooks'
import { ask, call, Refusal } from '../api'
import { asRefusal } from '../load'
import { Change } from '../parts/change'
import { LineDifference } from '../parts/document'
import { Code, Text } from '../parts/fields'
import { Failure } from '../parts/page'

type Stored = Record<string, unknown>

/** Edits a GraphQL schema as SDL, which would be unreadable inside a JSON string. */
export function EditSchema({
  args,
  present,
  find,
  ...dialog
}: {
  title: string
  args: string[]
  present?: Stored
  find: (name: string) => Promise<Stored | undefined>
  onDone: () => void
  close: () => void
}) {
  const [name, setName] = useState(String(present?.name ?? 'default'))
  const [before, setBefore] = useState(String(present?.schema ?? ''))
  const [schema, setSchema] = useState(before)
  const [failure, setFailure] = useState<Refusal>()

  const generate = () =>
    call('graphql.init', args).then(
      (generated) => setSchema(generated.schema),
      (refused) => setFailure(asRefusal(refused)),
    )
  const apply = async () => {
    const stored = String((await find(name))?.schema ?? before)
    if (stored !== before) {
      setBefore(stored)
      throw new Refusal(
        409,
        'changed',
        `${name} has changed on the node since it was shown. Review the changes again`,
      )
    }
    const { value, warnings } = await ask('graphql.load', [...args, { name, schema }])
    return {
      value,
      warnings: [...new Set([...warnings, ...[value].flat().flatMap((each) => each.warnings)])],
    }
  }

  return (
    <Change
      {...dialog}
      verb={present ? 'Save' : 'Load'}
      difference={before && <LineDifference before={before} after={schema} />}
      apply={apply}
    >
      {!present && <Text label="Name" value={name} onInput={setName} />}
      <Code label="Schema" rows={14} value={schema} onInput={setSchema} isOptional={false} />
      {!schema && (
        <p>
          <button type="button" onClick={generate}>
            Generate from the realm's procedures
          </button>
        </p>
      )}
      {failure && <Failure refusal={failure} />}
    </Change>
  )
}

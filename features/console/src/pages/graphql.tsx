import { useState } from 'preact/hooks'
import { call, type Refusal } from '../api'
import { asRefusal } from '../load'
import { Change } from '../parts/change'
import { type Edited, LineDifference, useSave } from '../parts/document'
import { Code, Text } from '../parts/fields'
import { Failure } from '../parts/page'

type Stored = Record<string, unknown>

/** Edits a GraphQL schema as SDL, which would be unreadable inside a JSON string. */
export function EditSchema({
  args,
  edited,
  ...dialog
}: {
  title: string
  args: string[]
  edited: Edited<Stored> | undefined
  close: () => void
}) {
  const [name, setName] = useState(edited?.name ?? 'default')
  const { before, save } = useSave('graphql.load', args, edited, ({ schema }) => String(schema))
  const [schema, setSchema] = useState(before)
  const [failure, setFailure] = useState<Refusal>()

  const generate = () =>
    call('graphql.init', args).then(
      (generated) => setSchema(generated.schema),
      (refused) => setFailure(asRefusal(refused)),
    )

  return (
    <Change
      {...dialog}
      verb={edited ? 'Save' : 'Load'}
      difference={before && <LineDifference before={before} after={schema} />}
      apply={(force) => save({ name, schema }, force)}
    >
      {!edited && <Text label="Name" value={name} onInput={setName} />}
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

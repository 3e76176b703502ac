// Edits the arguments of a call or an event: as JSON, or as a form built from a JSON Schema.
import type { ComponentChildren } from 'preact'
import { callOf } from '../contracts'
import { isObject } from '../json'
import type { Description, Payload } from '../model'
import { useKept, useNotedFlag } from '../route'
import { Choice, Code, parsed, Text } from './fields'

type Schema = NonNullable<Description['arguments']>

/** Returns the fields, and a function that reads them. That function throws if one is invalid. */
export function useArguments(description?: Description): [fields: ComponentChildren, read: () => Payload] {
  const properties = propertiesOf(description)
  const [args, setArgs] = useKept('args')
  const [kwargs, setKwargs] = useKept('kwargs')
  const [form, setForm] = useKept('form')
  const values = new Map(new URLSearchParams(form))
  const [prefersJson, setPrefersJson] = useNotedFlag('json', !!(args || kwargs))
  const switcher = properties.length > 0 && (
    <label>
      <input type="checkbox" checked={prefersJson} onChange={() => setPrefersJson(!prefersJson)} /> Write JSON
      instead of using the schema
    </label>
  )
  if (!description || !properties.length || prefersJson) {
    return [
      <>
        <Code label="Arguments" placeholder='["text", 42]' value={args} onInput={setArgs} />
        <Code label="Keyword arguments" placeholder='{"name": "value"}' value={kwargs} onInput={setKwargs} />
        {switcher}
      </>,
      () =>
        ({
          args: parsed('Arguments', args.trim() || '[]', 'a JSON list', Array.isArray),
          kwargs: parsed('Keyword arguments', kwargs.trim() || '{}', 'a JSON object', isObject),
        }) as Payload,
    ]
  }
  const { required } = description.arguments ?? {}
  return [
    <>
      {properties.map(([name, schema]) => (
        <Property
          key={name}
          name={name}
          schema={schema}
          isOptional={!(Array.isArray(required) && required.includes(name))}
          value={values.get(name) ?? ''}
          onInput={(text) => setForm(String(new URLSearchParams([...values.set(name, text)])))}
        />
      ))}
      {switcher}
    </>,
    () => payloadOf(description, values),
  ]
}

/** A callee writes its own description, so any part of it can have the wrong type. */
function propertiesOf(description: Description | undefined): [string, Schema][] {
  const { properties } = description?.arguments ?? {}
  return Object.entries(isObject(properties) ? properties : {}).map(([name, schema]) => [
    name,
    isObject(schema) ? schema : {},
  ])
}

const choicesOf = (schema: Schema) =>
  Array.isArray(schema.enum) ? schema.enum : schema.type === 'boolean' ? [true, false] : undefined

const TYPES = new Map<unknown, [expected: string, isValid: (value: unknown) => boolean]>([
  ['integer', ['an integer', (value) => /^-?\d+$/.test(JSON.stringify(value))]],
  ['number', ['a number', (value) => /^-?\d/.test(JSON.stringify(value))]],
  ['array', ['a JSON list', Array.isArray]],
  ['object', ['a JSON object', isObject]],
])

function payloadOf(description: Description, values: Map<string, string>): Payload {
  const given = new Map<string, unknown>()
  for (const [name, schema] of propertiesOf(description)) {
    const text = values.get(name)
    if (text) {
      const isString = schema.type === 'string' && !choicesOf(schema)
      const [expected, isValid] = TYPES.get(schema.type) ?? ['a JSON value', () => true]
      given.set(name, isString ? text : parsed(name, text, expected, isValid))
    }
  }
  const positional = Array.isArray(description.positional) ? description.positional : []
  return callOf(positional, Object.fromEntries(given))
}

function Property({
  name,
  schema,
  ...field
}: {
  name: string
  schema: Schema
  isOptional: boolean
  value: string
  onInput: (text: string) => void
}) {
  const type = typeof schema.type === 'string' ? schema.type : 'JSON'
  const about = `${field.isOptional ? 'Optional' : 'Required'} ${choicesOf(schema) ? 'choice' : type}.`
  const hint = typeof schema.description === 'string' ? `${about} ${schema.description}` : about
  const choices = choicesOf(schema)?.map((choice): [string, string] => [
    JSON.stringify(choice),
    typeof choice === 'string' ? choice : JSON.stringify(choice),
  ])
  if (choices) {
    return (
      <Choice
        label={name}
        hint={hint}
        of={[['', ''], ...choices]}
        value={field.value}
        onChoose={field.onInput}
        isRequired={!field.isOptional}
      />
    )
  }
  const placeholder = schema.default === undefined ? '' : JSON.stringify(schema.default)
  const Field = ['string', 'integer', 'number'].includes(type) ? Text : Code
  return <Field label={name} hint={hint} placeholder={placeholder} {...field} />
}

import type { ComponentChildren } from 'preact'
import { useId, useState } from 'preact/hooks'
import { Refusal } from '../api'
import { parseTyped } from '../json'

/** A text that somebody types. */
export function Text({
  label,
  hint,
  placeholder = '',
  value,
  onInput,
  isSecret = false,
  isOptional = false,
  autocomplete = 'off',
  suggestions,
}: {
  label: string
  hint?: string
  placeholder?: string
  value: string
  onInput: (value: string) => void
  isSecret?: boolean
  isOptional?: boolean
  autocomplete?: string
  suggestions?: string[]
}) {
  const id = useId()
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        {...(isSecret ? { type: 'password' } : suggestions && { list: `${id}-list` })}
        value={value}
        placeholder={placeholder}
        required={!isOptional}
        autocomplete={autocomplete}
        autocapitalize="none"
        spellcheck={false}
        aria-describedby={hint ? `${id}-hint` : undefined}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      {suggestions && (
        <datalist id={`${id}-list`}>
          {suggestions.map((suggestion) => (
            <option key={suggestion} value={suggestion} />
          ))}
        </datalist>
      )}
      <Hint of={id} text={hint} />
    </p>
  )
}

const Hint = ({ of, text }: { of: string; text: string | undefined }) =>
  text && (
    <small id={`${of}-hint`} class="quiet">
      {text}
    </small>
  )

/** Several lines of JSON or other code. */
export function Code({
  label,
  hint,
  placeholder = '',
  rows = 2,
  value,
  onInput,
  isOptional = true,
}: {
  label: string
  hint?: string
  placeholder?: string
  rows?: number
  value: string
  onInput: (value: string) => void
  isOptional?: boolean
}) {
  const id = useId()
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <textarea
        id={id}
        rows={rows}
        value={value}
        placeholder={placeholder}
        required={!isOptional}
        spellcheck={false}
        aria-describedby={hint ? `${id}-hint` : undefined}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      <Hint of={id} text={hint} />
    </p>
  )
}

/** An optional time. It is shown in the browser's time zone, and its value is ISO 8601 in UTC. */
export function Time({
  label,
  value,
  onInput,
}: {
  label: string
  value: string
  onInput: (value: string) => void
}) {
  const id = useId()
  const time = new Date(value)
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 19) ?? ''
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        type="datetime-local"
        step={1}
        max="9999-12-31T23:59:59"
        value={local}
        onChange={(event) => onInput(new Date(event.currentTarget.value).toJSON() ?? '')}
      />
    </p>
  )
}

/** One of a few. */
export function Choice({
  label,
  of,
  value,
  onChoose,
  hint,
  isRequired = false,
}: {
  label: string
  hint?: string
  isRequired?: boolean
  of: (string | [string, string])[]
  value: string
  onChoose: (value: string) => void
}) {
  const id = useId()
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <select
        id={id}
        required={isRequired}
        aria-describedby={hint ? `${id}-hint` : undefined}
        value={value}
        onChange={(event) => onChoose(event.currentTarget.value)}
      >
        {of.map((each) => {
          const [key, text] = typeof each === 'string' ? [each, each] : each
          return (
            <option key={key} value={key}>
              {text}
            </option>
          )
        })}
      </select>
      <Hint of={id} text={hint} />
    </p>
  )
}

/** Any number of some. */
export function Choices({
  label,
  of,
  value,
  onChoose,
  empty,
}: {
  label: string
  of: string[]
  value: string[]
  onChoose: (value: string[]) => void
  empty?: ComponentChildren
}) {
  return (
    <fieldset>
      <legend>{label}</legend>
      <div class="choices">
        {of.map((each) => (
          <label key={each}>
            <input
              type="checkbox"
              checked={value.includes(each)}
              onChange={(event) =>
                onChoose(
                  event.currentTarget.checked ? [...value, each] : value.filter((other) => other !== each),
                )
              }
            />{' '}
            {each}
          </label>
        ))}
        {!of.length && <span class="quiet">{empty}</span>}
      </div>
    </fieldset>
  )
}

/**
 * Returns the edited copy of a document, a function that binds a field to one of its keys, and a setter.
 * A field stores its text unchanged, because only the node reads numbers, sizes and durations.
 */
export function useDraft(initial: Record<string, unknown>) {
  const [draft, setDraft] = useState(initial)
  const field = (key: string) => ({
    value: String(draft[key] ?? ''),
    onInput: (text: string) => setDraft({ ...draft, [key]: text || null }),
  })
  return [draft, field, setDraft] as const
}

/** Returns the value of a field with JSON, or refuses it by its label. */
export function parsed(label: string, text: string, expected: string, isValid: (value: unknown) => boolean) {
  let value: unknown
  try {
    value = parseTyped(text)
  } catch (failure) {
    throw new Refusal(
      400,
      'invalid_argument',
      `${label}: expected ${expected}. ${(failure as Error).message}`,
    )
  }
  if (!isValid(value)) {
    throw new Refusal(400, 'invalid_argument', `${label}: expected ${expected}`)
  }
  return value
}

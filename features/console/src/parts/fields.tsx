import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'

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
}: {
  label: string
  hint?: string
  placeholder?: string
  value: string
  onInput: (value: string) => void
  isSecret?: boolean
  isOptional?: boolean
  autocomplete?: string
}) {
  const id = useId()
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        {...(isSecret ? { type: 'password' } : {})}
        value={value}
        placeholder={placeholder}
        required={!isOptional}
        autocomplete={autocomplete}
        autocapitalize="none"
        spellcheck={false}
        aria-describedby={hint ? `${id}-hint` : undefined}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      {hint && (
        <small id={`${id}-hint`} class="quiet">
          {hint}
        </small>
      )}
    </p>
  )
}

/** One of a few. */
export function Choice({
  label,
  of,
  value,
  onChoose,
}: {
  label: string
  of: (string | [string, string])[]
  value: string
  onChoose: (value: string) => void
}) {
  const id = useId()
  return (
    <p class="field">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChoose(event.currentTarget.value)}>
        {of.map((each) => {
          const [key, text] = typeof each === 'string' ? [each, each] : each
          return (
            <option key={key} value={key}>
              {text}
            </option>
          )
        })}
      </select>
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

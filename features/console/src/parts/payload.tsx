// Shows the arguments of events, calls and results. Binary values are decoded.
import { useState } from 'preact/hooks'
import type { Payload } from '../model'
import { counted } from '../text'

const PREVIEW_LENGTH = 200

/** Longer JSON is shown without colours, which would need an element for each token. */
const HIGHLIGHTED_MAX = 50_000

const TOKEN = /("(?:[^"\\]|\\.)*":?|-?\d[\d.e+-]*|true|false|null)/

/** WAMP writes bytes in JSON as a NUL character followed by Base64. */
function readable(_: string, value: unknown): unknown {
  if (typeof value !== 'string' || value.charAt(0) !== '\0') {
    return value
  }
  let bytes: Uint8Array
  try {
    bytes = Uint8Array.from(atob(value.slice(1)), (character) => character.charCodeAt(0))
  } catch {
    return value
  }
  const text = new TextDecoder().decode(bytes)
  const isText = !/[^\P{C}\s]|\uFFFD/u.test(text)
  const hex = () => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join(' ')
  return `‹${counted(bytes.length, 'byte')}› ${isText ? text : hex()}`
}

/** The router replaces a part with null if JSON cannot carry it. */
const omission = ({ args, kwargs, omitted }: Payload) =>
  omitted ?? (args === null || kwargs === null ? 'the payload cannot be sent as JSON' : undefined)

const partsOf = ({ args, kwargs }: Payload) =>
  Object.entries({ Arguments: args ?? [], 'Keyword arguments': kwargs ?? {} }).filter(
    ([, part]) => Object.keys(part).length,
  )

/** Returns the payload on one line. */
export const payloadText = (payload: Payload) =>
  partsOf(payload)
    .map(([, part]) => JSON.stringify(part, readable))
    .join(' ')

export function Preview({ of }: { of: Payload }) {
  const text = payloadText(of)
  return text ? (
    <code class="preview">{text.length > PREVIEW_LENGTH ? `${text.slice(0, PREVIEW_LENGTH)}…` : text}</code>
  ) : (
    <span class="quiet">{omission(of) ? 'not shown' : 'empty'}</span>
  )
}

export function PayloadViewer({ of }: { of: Payload }) {
  const parts = partsOf(of)
  if (!parts.length) {
    return <p class="quiet">{omission(of) ? `Not shown: ${omission(of)}.` : 'The payload is empty.'}</p>
  }
  return (
    <div class="payloads">
      {parts.map(([title, part]) => (
        <Json key={title} title={title} of={part} />
      ))}
    </div>
  )
}

export function Json({ title, of }: { title: string; of: unknown }) {
  const text = JSON.stringify(of, readable, 2)
  const kindOf = (token: string) =>
    token.endsWith(':') ? 'key' : token.startsWith('"') ? 'string' : 'literal'
  const tokens = (text.length > HIGHLIGHTED_MAX ? [text] : text.split(TOKEN)).map((token, at) =>
    at % 2 ? (
      <span key={at} class={kindOf(token)}>
        {token}
      </span>
    ) : (
      token
    ),
  )
  return (
    <figure class="code">
      <figcaption>
        {title} <Copy text={() => JSON.stringify(of, null, 2)} />
      </figcaption>
      <pre>{tokens}</pre>
    </figure>
  )
}

/** Browsers offer the clipboard only to pages from localhost or over TLS. */
export function Copy({ label = 'Copy', text }: { label?: string; text: () => string }) {
  const [outcome, setOutcome] = useState('')
  const copy = () =>
    navigator.clipboard.writeText(text()).then(
      () => setOutcome('Copied'),
      () => setOutcome('Not copied'),
    )
  return (
    navigator.clipboard && (
      <button type="button" onClick={copy} onBlur={() => setOutcome('')}>
        {outcome || label}
      </button>
    )
  )
}

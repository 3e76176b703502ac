// Shows and edits documents, such as APIs and bridges.
import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { type Answer, ask, Refusal } from '../api'
import { compare } from '../lines'
import { Change } from './change'
import { Code } from './fields'
import { Json } from './payload'

/** So many lines are shown around those that change. */
const AROUND = 2

const written = (document: object) => JSON.stringify(document, null, 2)

export const Document = ({ of }: { of: object }) => <Json title="JSON" of={of} />

/** Loads a document that somebody writes: a new one, or one in place of another. */
export function EditDocument({
  title,
  does,
  args = [],
  nameKey,
  present,
  example = {},
  find,
  onDone,
  close,
  children,
}: {
  title: string
  /** The procedure, and its arguments in front of the document. */
  does: string
  args?: string[]
  /** Documents replace the one that has the same value here. */
  nameKey: string
  present?: object
  /** What a new one begins with. */
  example?: object | string
  /** Asks the node for the document of a name. */
  find?: (name: string) => Promise<object | undefined>
  onDone: () => void
  close: () => void
  children?: ComponentChildren
}) {
  const [before, setBefore] = useState(present ? written(present) : '')
  const [text, setText] = useState(before || (typeof example === 'string' ? example : written(example)))

  const apply = async (): Promise<Answer<unknown>> => {
    const name = parsed(text)?.[nameKey]
    const found = typeof name === 'string' ? await find?.(name) : undefined
    if (found && written(found) !== before) {
      setBefore(written(found))
      throw new Refusal(
        409,
        'changed',
        `${name} has changed on the node since it was shown. Review the changes again`,
      )
    }
    // As text, so that the node names the lines of faults.
    const { value, warnings } = await ask<{ warnings?: string[] }>(does, [...args, text])
    return { value, warnings: [...new Set([...warnings, ...(value.warnings ?? [])])] }
  }

  return (
    <Change
      title={title}
      verb={present ? 'Save' : 'Load'}
      difference={before && <LineDifference before={before} after={text} />}
      apply={apply}
      onDone={onDone}
      close={close}
    >
      {children}
      <Code label="Document" rows={14} value={text} onInput={setText} isOptional={false} />
    </Change>
  )
}

function parsed(text: string): Record<string, unknown> | undefined {
  try {
    return JSON.parse(text) ?? undefined
  } catch {
    return undefined // The node says what is wrong with it.
  }
}

export function LineDifference({ before, after }: { before: string; after: string }) {
  const lines = useMemo(() => {
    const document = parsed(after) // How it is laid out makes no difference.
    return compare(before.split('\n'), (document ? written(document) : after).split('\n'))
  }, [before, after])
  const isShown = (at: number) =>
    lines.slice(Math.max(0, at - AROUND), at + AROUND + 1).some(({ change }) => change !== 'same')
  const shown = lines.map(({ change, text }, at) => {
    if (change !== 'same') {
      return change === 'new' ? <ins key={at}>+ {text}</ins> : <del key={at}>− {text}</del>
    }
    return isShown(at) ? (
      <span key={at}>{`  ${text}`}</span>
    ) : (
      at > 0 && isShown(at - 1) && <span key={at}>{'  …'}</span>
    )
  })
  return (
    <section class="difference" aria-label="What changes">
      {shown.some(Boolean) ? <pre>{shown}</pre> : <p class="quiet">No changes yet.</p>}
    </section>
  )
}

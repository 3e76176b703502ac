// Shows and edits documents, such as APIs and bridges.
import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { type Answer, ask, type Keywords, Refusal } from '../api'
import { parseTyped } from '../json'
import { compare } from '../lines'
import { Change, only } from './change'
import { Code } from './fields'
import { Json } from './payload'

/** So many lines are shown around those that change. */
const AROUND = 2

const written = (document: unknown) => JSON.stringify(document, null, 2)

export const Document = ({ of }: { of: object }) => <Json title="JSON" of={of} />

/** The stored document that a dialog edits. */
export interface Edited<T = object> {
  name: string
  /** As the page shows it. */
  document: T
  /** Asks the node for it again. */
  find: () => Promise<T | undefined>
}

/**
 * Returns the text that an edit is compared with, and a function that stores the edit. A new document
 * replaces none. An edit replaces only the document that it was compared with.
 *
 * @param args the arguments of the procedure `does` in front of the document
 */
export function useSave<T>(
  does: string,
  args: string[],
  edited: Edited<T> | undefined,
  textOf: (document: T) => string,
) {
  const [before, setBefore] = useState(edited ? textOf(edited.document) : '')
  const save = async (document: unknown, force: Keywords): Promise<Answer<unknown>> => {
    const found = await edited?.find()
    if (found && textOf(found) !== before) {
      setBefore(textOf(found))
      const text = `“${edited?.name}” has changed on the node since it was shown. Review the changes again`
      throw new Refusal(409, 'changed', text)
    }
    const { value, warnings } = await ask<Stored | Stored[]>(does, [...args, document], {
      ...only(edited?.name),
      ...force,
    })
    return {
      value,
      warnings: [...new Set([...warnings, ...[value].flat().flatMap((each) => each.warnings ?? [])])],
    }
  }
  return { before, save }
}

interface Stored {
  warnings?: string[]
}

/** Loads a document that somebody writes: a new one, or one in place of another. */
export function EditDocument({
  title,
  does,
  args = [],
  edited,
  example = {},
  close,
  children,
}: {
  title: string
  /** The procedure, and its arguments in front of the document. */
  does: string
  args?: string[]
  edited: Edited | undefined
  /** What a new one begins with. */
  example?: object | string
  close: () => void
  children?: ComponentChildren
}) {
  const { before, save } = useSave(does, args, edited, written)
  const [text, setText] = useState(before || (typeof example === 'string' ? example : written(example)))
  return (
    <Change
      title={title}
      verb={edited ? 'Save' : 'Load'}
      difference={before && <LineDifference before={before} after={text} />}
      apply={(force) => save(text, force)} // As text, so that the node names the lines of errors.
      close={close}
    >
      {children}
      <Code label="Document" rows={14} value={text} onInput={setText} isOptional={false} />
    </Change>
  )
}

function parsed(text: string): unknown {
  try {
    return parseTyped(text)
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

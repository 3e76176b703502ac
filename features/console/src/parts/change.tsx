// Whatever changes something shows first what will be different.
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { type Answer, ask, type Keywords, type Refusal, type Remedy, warningsReceiver } from '../api'
import { asRefusal, refresh } from '../load'
import { useMay } from '../rights'
import { labelOf, plain, sentence } from '../text'
import { Advice } from './advice'
import { Failure } from './page'

/** A button that opens a dialog, for those who may do what it is for. */
export function Opener({
  label,
  does,
  isDanger = false,
  children,
}: {
  label: string
  /** The procedure, such as `user.add`. */
  does: string
  isDanger?: boolean
  children: (close: () => void) => ComponentChildren
}) {
  const [isOpen, setOpen] = useState(false)
  return (
    useMay(does) && (
      <>
        <button type="button" class={isDanger ? 'danger' : ''} onClick={() => setOpen(true)}>
          {label}
        </button>
        {isOpen && children(() => setOpen(false))}
      </>
    )
  )
}

/** A button for a change that needs nothing but to be confirmed. */
export function Act({
  label,
  does,
  args,
  keywords,
  children,
  ...change
}: {
  label: string
  does: string
  args: unknown[]
  keywords?: Keywords
  title: string
  isDanger?: boolean
  before?: object
  after?: object
  onDone?: () => void
  children?: ComponentChildren
}) {
  return (
    <Opener label={label} does={does} isDanger={change.isDanger ?? false}>
      {(close) => (
        <Change
          {...change}
          verb={label}
          apply={(force) => ask(does, args, { ...keywords, ...force })}
          close={close}
        >
          {children}
        </Change>
      )}
    </Opener>
  )
}

/** Pauses a thing or resumes it, by the procedures of its kind. */
export function Pause({
  kind,
  args,
  isPaused,
  children,
}: {
  kind: string
  /** The last one is its name. */
  args: string[]
  isPaused: boolean
  /** What a pause means. */
  children: ComponentChildren
}) {
  const label = isPaused ? 'Resume' : 'Pause'
  return (
    <Act
      key={label} // An open dialog does not turn into its opposite when somebody else is quicker.
      label={label}
      does={`${kind}.${label.toLowerCase()}`}
      args={args}
      title={`${label} “${args.at(-1)}”?`}
      before={{ paused: isPaused }}
      after={{ paused: !isPaused }}
    >
      {!isPaused && children}
    </Act>
  )
}

/** A change that is not made until one has seen what it does. Afterwards, the whole page loads again. */
export function Change<T>({
  title,
  verb,
  isDanger = false,
  before,
  after,
  difference,
  apply,
  onDone,
  close,
  children,
}: {
  title: string
  /** What the button does. */
  verb: string
  isDanger?: boolean
  /** The object as it is; empty for a new one. */
  before?: object
  /** The object as it will be; empty when it will be gone. */
  after?: object
  /** Shows what changes, in place of these two. */
  difference?: ComponentChildren
  /** Makes the change. If its procedure takes `force`, it must pass these keywords on. */
  apply: (force: { force?: true }) => Promise<Answer<T>>
  onDone?: (result?: T) => void
  close: () => void
  children?: ComponentChildren
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [failure, setFailure] = useState<Refusal>()
  const [answered, setAnswered] = useState<Answer<T>>()
  const warnings = answered?.warnings ?? []
  const [isBusy, setBusy] = useState(false)
  useEffect(() => dialog.current?.showModal(), [])

  // A poll can remove the dialog with its button. The page then shows what the node has said.
  const [report] = useState(warningsReceiver)
  const unread = useRef<string[]>([])
  const handOver = () => report('change', unread.current)
  useEffect(() => handOver, [])

  const attempt = async (remedy?: Remedy) => {
    setBusy(true)
    setFailure(undefined)
    try {
      if (remedy && 'procedure' in remedy) {
        await ask(remedy.procedure, remedy.args)
      }
      const answer = await apply(remedy && 'force' in remedy ? { force: true } : {})
      setAnswered(answer)
      unread.current = answer.warnings
      if (!answer.warnings.length) {
        dialog.current?.close() // It gives the focus back to its button.
        finish(answer)
      }
    } catch (refused) {
      setFailure(asRefusal(refused))
      unread.current = [asRefusal(refused).message]
    }
    if (!dialog.current) {
      handOver()
    }
    setBusy(false)
  }

  const submit = (event: Event) => {
    event.preventDefault()
    attempt()
  }

  const finish = (answer?: Answer<T>) => {
    if (answer) {
      onDone?.(answer.value)
    }
    refresh()
    close()
  }

  // What is done may take the dialog away with it, so remarks are read first.
  // A refusal often means that the page is out of date.
  const leave = () => {
    unread.current = []
    return warnings.length || failure ? finish(answered) : close()
  }

  // A remedy holds only for the input that was refused.
  const remedy = failure?.remedy
  const onInput = () => remedy && setFailure(undefined)

  return (
    <dialog
      ref={dialog}
      onCancel={(event) => isBusy && event.preventDefault()}
      onClose={leave}
      aria-labelledby="change"
    >
      <form onSubmit={submit} onInput={onInput}>
        <h2 id="change">{title}</h2>
        {warnings.length ? (
          <div class="note warning" role="status">
            <p>Done, with a warning:</p>
            {warnings.map((text) => (
              <p key={text}>
                <Advice text={text} />
              </p>
            ))}
          </div>
        ) : (
          <>
            {children}
            {difference ?? <Difference before={before ?? {}} after={after ?? {}} />}
          </>
        )}
        {remedy ? (
          <div class="note warning" role="alert">
            <p>
              <strong>That was refused:</strong> {sentence(remedy.reason)}
            </p>
            <button type="button" class={'force' in remedy ? 'danger' : ''} onClick={() => attempt(remedy)}>
              {'force' in remedy ? `${verb} anyway` : `${remedy.action}, and try again`}
            </button>
          </div>
        ) : (
          failure && <Failure refusal={failure} />
        )}
        <div class="actions">
          <button type="button" onClick={() => dialog.current?.close()} disabled={isBusy}>
            {warnings.length ? 'Close' : 'Cancel'}
          </button>
          {!warnings.length && (
            <button type="submit" class={isDanger ? 'danger' : 'main'} disabled={isBusy}>
              {verb}
            </button>
          )}
        </div>
      </form>
    </dialog>
  )
}

/** Returns the keywords with which a procedure only replaces the named object, or else only creates one. */
export const only = (edited?: string) => (edited === undefined ? { only_new: true } : { replaces: edited })

const without = (list: unknown[], others: unknown[]) => list.filter((each) => !others.includes(each))

/** Returns what an edit removes from a value, and what it adds. A list changes item by item. */
function delta(before: unknown, after: unknown): [removed: unknown, added: unknown] {
  return Array.isArray(before) && Array.isArray(after)
    ? [without(before, after), without(after, before)]
    : [before, after]
}

const differs = ([removed, added]: unknown[]) => plain(removed) !== plain(added)

/**
 * Returns the keys that an edit changes, so that it leaves all else as others have made it.
 *
 * @param now the object as the node has it now. Its lists keep what others have added or removed.
 */
export function changed(before: object, after: object, now = before): object {
  const old = new Map(Object.entries(before))
  const current = new Map(Object.entries(now))
  const merged = (key: string, value: unknown) => {
    const [removed, added] = delta(old.get(key), value)
    const list = current.get(key)
    return Array.isArray(list) && Array.isArray(removed) && Array.isArray(added)
      ? [...without(list, [...removed, ...added]), ...added]
      : value
  }
  return Object.fromEntries(
    Object.entries(after)
      .filter(([key, value]) => differs(delta(old.get(key), value)))
      .map(([key, value]) => [key, merged(key, value)]),
  )
}

function Difference({ before, after }: { before: object; after: object }) {
  const old = new Map(Object.entries(before))
  const next = new Map(Object.entries(after))
  const changes = [...new Set([...old.keys(), ...next.keys()])]
    .map((key) => ({ key, values: delta(old.get(key), next.get(key)) }))
    .filter(({ values }) => differs(values))
  return (
    <section class="difference" aria-label="What changes" aria-live="polite">
      {changes.length ? (
        <dl class="facts">
          {changes.map(({ key, values: [removed, added] }) => (
            <div key={key}>
              <dt>{labelOf(key)}</dt>
              <dd>
                {plain(removed) !== '–' && <del>{plain(removed)}</del>}{' '}
                {plain(added) !== '–' && <ins>{plain(added)}</ins>}
              </dd>
            </div>
          ))}
        </dl>
      ) : (
        <p class="quiet">No changes yet.</p>
      )}
    </section>
  )
}

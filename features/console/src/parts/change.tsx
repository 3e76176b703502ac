// Whatever changes something shows first what will be different.
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { type Answer, ask, type Refusal } from '../api'
import { asRefusal } from '../load'
import { useMay } from '../rights'
import { labelOf, plain } from '../text'
import { Choice } from './fields'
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
  forceLabel,
  children,
  ...change
}: {
  label: string
  does: string
  args: unknown[]
  /** Offers the keyword `force` under this label. */
  forceLabel?: string
  title: string
  isDanger?: boolean
  before?: object
  after?: object
  onDone: () => void
  children?: ComponentChildren
}) {
  const [force, setForce] = useState(false)
  return (
    <Opener label={label} does={does} isDanger={change.isDanger ?? false}>
      {(close) => (
        <Change
          {...change}
          onDone={() => change.onDone()}
          verb={label}
          apply={() => ask(does, args, force ? { force } : {})}
          close={() => {
            setForce(false)
            close()
          }}
        >
          {children}
          {forceLabel && <Force label={forceLabel} value={force} onChoose={setForce} />}
        </Change>
      )}
    </Opener>
  )
}

/** Lets the user allow a change that discards data. */
export function Force({
  label = 'If unprocessed events would be lost',
  value,
  onChoose,
}: {
  label?: string
  value: boolean
  onChoose: (force: boolean) => void
}) {
  return (
    <Choice
      label={label}
      of={['refuse', 'discard']}
      value={value ? 'discard' : 'refuse'}
      onChoose={(choice) => onChoose(choice === 'discard')}
    />
  )
}

/** Pauses a thing or resumes it, by the procedures of its kind. */
export function Pause({
  kind,
  args,
  isPaused,
  onDone,
  children,
}: {
  kind: string
  /** The last one is its name. */
  args: string[]
  isPaused: boolean
  onDone: () => void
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
      onDone={onDone}
    >
      {!isPaused && children}
    </Act>
  )
}

/** A change that is not made until one has seen what it does. */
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
  apply: () => Promise<Answer<T>>
  onDone: (result?: T) => void
  close: () => void
  children?: ComponentChildren
}) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [failure, setFailure] = useState<Refusal>()
  const [answered, setAnswered] = useState<Answer<T>>()
  const warnings = answered?.warnings ?? []
  const [isBusy, setBusy] = useState(false)
  useEffect(() => dialog.current?.showModal(), [])

  const submit = async (event: Event) => {
    event.preventDefault()
    setBusy(true)
    setFailure(undefined)
    try {
      const answer = await apply()
      setAnswered(answer)
      if (!answer.warnings.length) {
        dialog.current?.close() // It gives the focus back to its button.
        onDone(answer.value)
        close()
      }
    } catch (refused) {
      setFailure(asRefusal(refused))
    }
    setBusy(false)
  }

  // What is done may take the dialog away with it, so remarks are read first.
  const leave = () => {
    if (warnings.length) {
      onDone(answered?.value)
    }
    close()
  }

  return (
    <dialog
      ref={dialog}
      onCancel={(event) => isBusy && event.preventDefault()}
      onClose={leave}
      aria-labelledby="change"
    >
      <form onSubmit={submit}>
        <h2 id="change">{title}</h2>
        {warnings.length ? (
          <div class="note warning" role="status">
            <p>Done, with a warning:</p>
            {warnings.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        ) : (
          <>
            {children}
            {difference ?? <Difference before={before ?? {}} after={after ?? {}} />}
          </>
        )}
        {failure && <Failure refusal={failure} />}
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

/** Returns what is different, so that a change leaves all else as others have made it meanwhile. */
export function changed(before: object, after: object): object {
  const old = new Map(Object.entries(before))
  const differs = ([key, value]: [string, unknown]) => plain(old.get(key)) !== plain(value)
  return Object.fromEntries(Object.entries(after).filter(differs))
}

function Difference({ before, after }: { before: object; after: object }) {
  const old = new Map(Object.entries(before))
  const next = new Map(Object.entries(after))
  const changed = [...new Set([...old.keys(), ...next.keys()])].filter(
    (key) => plain(old.get(key)) !== plain(next.get(key)),
  )
  return (
    <section class="difference" aria-label="What changes" aria-live="polite">
      {changed.length ? (
        <dl class="facts">
          {changed.map((key) => (
            <div key={key}>
              <dt>{labelOf(key)}</dt>
              <dd>
                {plain(old.get(key)) !== '–' && <del>{plain(old.get(key))}</del>}{' '}
                {plain(next.get(key)) !== '–' && <ins>{plain(next.get(key))}</ins>}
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

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { type Refusal, reportWarnings } from '../api'
import { type Loaded, refresh } from '../load'
import { moodOf } from '../moods'
import { count, sentence } from '../text'
import { setTitle } from '../title'
import { Advice } from './advice'

/** The heading of a place, which whoever cannot see hears first. */
export function Heading({
  text,
  about,
  children,
}: {
  text: string
  about?: string | undefined
  children?: ComponentChildren
}) {
  const heading = useRef<HTMLHeadingElement>(null)
  // At once: a frame later it would take the focus from somebody who has begun to type.
  useLayoutEffect(() => {
    setTitle({ page: text })
    heading.current?.focus({ preventScroll: true })
  }, [text])
  return (
    <header class="heading">
      <div>
        <h1 ref={heading} tabIndex={-1}>
          {text}
        </h1>
        {about && <p class="quiet">{about}</p>}
      </div>
      <div class="actions">{children}</div>
    </header>
  )
}

export function Section({
  title,
  about,
  actions,
  children,
}: {
  title: string
  about?: string
  actions?: ComponentChildren
  children: ComponentChildren
}) {
  return (
    <section>
      <div class="heading">
        <div>
          <h2>{title}</h2>
          {about && <p class="quiet">{about}</p>}
        </div>
        <div class="actions">{actions}</div>
      </div>
      {children}
    </section>
  )
}

/** What a node need not have: nothing has failed then. */
const ABSENT = ['no_kafka']

export function Failure({
  refusal,
  retry,
  isStale = false,
}: {
  refusal: Refusal
  retry?: () => void
  /** Whether data of an earlier request follows, which is then grayed out. */
  isStale?: boolean
}) {
  if (ABSENT.includes(refusal.code)) {
    return (
      <p class="note" role="status">
        {sentence(refusal.message)}
      </p>
    )
  }
  const isRight = refusal.status === 403
  return (
    <div class={isStale ? 'note bad outdates' : 'note bad'} role="alert">
      <p>
        <strong>{isRight ? 'You may not do this:' : 'That did not work:'}</strong> {sentence(refusal.message)}
        {isStale && ' The data below may be out of date.'}
      </p>
      {retry && !isRight && refusal.status !== 404 && (
        <button type="button" onClick={retry}>
          Try again
        </button>
      )}
    </div>
  )
}

/** Opens the page of something that has failed: the error's own words, then the buttons that repair it. */
export function Problem({
  state,
  message,
  about,
  children,
}: {
  state: string
  message: string
  about: ComponentChildren
  children: ComponentChildren
}) {
  return (
    <section class={`problem ${moodOf(state)}`} aria-label="Problem">
      <p class="message">{message}</p>
      <p>{about}</p>
      <div class="actions">{children}</div>
    </section>
  )
}

/** What the node remarks on an answer, such as that others do not answer. */
export const Remarks = ({ of }: { of: string[] }) => (
  <>
    {[...new Set(of)].map((text) => (
      <p key={text} class="note warning" role="status">
        <Advice text={sentence(text)} />
      </p>
    ))}
  </>
)

/** The warnings in the latest reply of each procedure that the page has called. */
export function PageWarnings() {
  const [latest, setLatest] = useState<Record<string, string[]>>({})
  // This must happen before the page's effects send their first requests.
  useMemo(
    () => reportWarnings((procedure, warnings) => setLatest((all) => ({ ...all, [procedure]: warnings }))),
    [],
  )
  return <Remarks of={Object.values(latest).flat()} />
}

/** Says why something could not be loaded, if so. */
export const LoadFailure = ({ of: { failure, value } }: { of: Loaded<unknown> }) =>
  failure && <Failure refusal={failure} retry={refresh} isStale={value !== undefined} />

/** Shows what was asked for, or why it is not there. */
export function Of<T>({
  loaded,
  children,
}: {
  loaded: Loaded<T | undefined>
  children: (value: T) => ComponentChildren
}) {
  return (
    <>
      <LoadFailure of={loaded} />
      {loaded.value !== undefined && children(loaded.value)}
      {loaded.value === undefined && !loaded.failure && (
        <p class="quiet" role="status">
          Loading …
        </p>
      )}
    </>
  )
}

/** Names and values; those that are undefined are left out. */
export function Facts({ of }: { of: [string, ComponentChildren][] }) {
  return (
    <dl class="facts">
      {of
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  )
}

/** A state in its color. Children replace the state's name, and must be clear without the color. */
export function Tag({ state, children }: { state: string; children?: ComponentChildren }) {
  return <span class={`tag ${moodOf(state)}`}>{children ?? state}</span>
}

/** The number of items in a state. Only a number that needs attention has a color. */
export function Count({ of, state, href }: { of: number; state: string; href?: string | undefined }) {
  const style = of && moodOf(state) === 'bad' ? 'tag bad' : undefined
  return of && href ? (
    <a class={style} href={href}>
      {count(of)}
    </a>
  ) : (
    <span class={style}>{count(of)}</span>
  )
}

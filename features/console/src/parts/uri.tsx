import { Fragment } from 'preact'

/** A longer component would not fit on a phone, so it can break anywhere. */
const COMPONENT_MAX = 28

/** A URI, path or URL that wraps only after its dots and slashes. */
export function Uri({ of, href }: { of: string | null; href?: string }) {
  const parts = (of === '' ? '(everything)' : (of ?? '')).split(/(?<=[./])/).map((part, at) => (
    <Fragment key={at}>
      {at > 0 && <wbr />}
      <span class={part.length > COMPONENT_MAX ? 'long' : undefined}>{part}</span>
    </Fragment>
  ))
  return href ? (
    <a class="uri" href={href}>
      {parts}
    </a>
  ) : (
    <span class="uri">{parts}</span>
  )
}

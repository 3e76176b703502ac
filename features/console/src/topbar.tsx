import { useLayoutEffect } from 'preact/hooks'
import { useAlarms } from './alarms'
import { HelpLink } from './help'
import { moodOf } from './moods'
import { Uri } from './parts/uri'
import type { Located } from './places'
import { useWho } from './rights'
import { to } from './route'
import { counted } from './text'
import { setTitle } from './title'

/** Shows which realm a page is about, the list that it belongs to, a link to the manual, and the alarm badge. */
export function TopBar({ located: { realm, entry, rest } }: { located: Located }) {
  const { login, integrations } = useWho()
  useLayoutEffect(() => {
    setTitle({ realm })
    return () => setTitle({ realm: '' })
  }, [realm])
  const parent =
    rest.length > 1 ? integrations.value?.find(({ href }) => href === `${entry?.href}/${rest[0]}`) : entry
  const scope = realm || login.realm
  return (
    <section class="topbar" aria-label="Location and alarms">
      <ol class="crumbs">
        <li>
          {scope ? (
            <>
              Realm <Uri of={scope} />
            </>
          ) : (
            'Cluster'
          )}
        </li>
        {parent && rest.length > 0 ? (
          <li>
            <a href={parent.href}>{parent.title}</a>
          </li>
        ) : (
          entry && <li>{entry.group}</li>
        )}
      </ol>
      <HelpLink page={entry?.help ?? 'console'} />
      <DrillBadge />
      <AlarmBadge />
    </section>
  )
}

function DrillBadge() {
  const isDrill = useAlarms().value?.value.some(({ name }) => name === 'restore_drill')
  return isDrill ? <span class="tag badge warning">Restore drill</span> : null
}

function AlarmBadge() {
  const { value, failure } = useAlarms()
  const badge = (state: string, text: string) => (
    <a class={`tag badge ${moodOf(state)}`} href={to('alarms')}>
      {text}
    </a>
  )
  if (failure) {
    return failure.status === 403 ? null : badge('down', 'Alarms unknown')
  }
  if (!value) {
    return null
  }
  const isCritical = value.value.some(({ severity }) => severity === 'critical')
  if (value.value.length) {
    return badge(isCritical ? 'critical' : 'warning', counted(value.value.length, 'alarm'))
  }
  return value.warnings.length ? badge('warning', 'Alarms incomplete') : badge('healthy', 'No alarms')
}

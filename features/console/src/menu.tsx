import { useEffect, useState } from 'preact/hooks'
import { Logo } from './parts/logo'
import { type Group, type Located, MENU, pagesOf } from './places'
import { useMay, useWho } from './rights'
import { go, to } from './route'

interface Item {
  href: string
  title: string
  needs?: string | undefined
}

export function Menu({ located, visit, leave }: { located: Located; visit: number; leave: () => void }) {
  const { login, realm, realms } = useWho()
  const [isOpen, setOpen] = useState(false)
  const { entry } = located
  useEffect(() => setOpen(false), [visit])

  const links = (groups: readonly Group[]) =>
    groups.map((group) => {
      const [first] = pagesOf(group, login, realm)
      return first && <Link key={group} {...first} title={group} isCurrent={group === entry?.group} />
    })
  const choose = (uri: string) =>
    go(located.realm && entry?.name ? to('realms', uri, entry.name) : to('realms', uri))

  return (
    <header class="menu">
      <p class="brand">
        <Logo /> Starling
        <button
          type="button"
          class="toggle"
          aria-expanded={isOpen}
          aria-controls="menu"
          onClick={() => setOpen(!isOpen)}
        >
          Menu
        </button>
      </p>
      <div id="menu" class={isOpen ? 'open' : ''}>
        <nav aria-label="Pages">
          {!login.realm && <ul>{links(MENU.top)}</ul>}
          {realm && (
            <p class="field">
              <label for="realm">In the realm</label>
              <select id="realm" value={realm} onChange={(event) => choose(event.currentTarget.value)}>
                {(realms.includes(realm) ? realms : [realm, ...realms]).map((uri) => (
                  <option key={uri} value={uri}>
                    {uri}
                  </option>
                ))}
              </select>
            </p>
          )}
          <ul>{links(MENU.realm)}</ul>
          <ul>{links(MENU.operations)}</ul>
        </nav>
        <p class="who">
          <span>{login.name ?? login.user}</span>
          <button type="button" onClick={() => leave()}>
            Log out
          </button>
        </p>
      </div>
    </header>
  )
}

/** The pages of the current menu entry. An integration has a tab only while it is in use or open. */
export function Tabs({ located: { entry, rest } }: { located: Located }) {
  const { login, realm, integrations } = useWho()
  if (!entry) {
    return null
  }
  const here = entry.name === 'documents' && rest[0] ? `${entry.href}/${rest[0]}` : entry.href
  const used = integrations.value?.filter(({ isUsed, href }) => isUsed || href === here) ?? []
  const tabs = [...pagesOf(entry.group, login, realm), ...(entry.group === 'Integrations' ? used : [])]
  return (
    tabs.length > 1 && (
      <nav class="page-tabs" aria-label={entry.group}>
        <ul>
          {tabs.map((tab) => (
            <Link key={tab.href} {...tab} isCurrent={tab.href === here} />
          ))}
        </ul>
      </nav>
    )
  )
}

function Link({ href, title, needs, isCurrent }: Item & { isCurrent: boolean }) {
  return (
    useMay(needs) && (
      <li>
        <a href={href} aria-current={isCurrent ? 'page' : undefined}>
          {title}
        </a>
      </li>
    )
  )
}

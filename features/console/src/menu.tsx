import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Logo } from './parts/logo'
import { type Group, type Located, MENU, pagesOf } from './places'
import { useOffers, useWho } from './rights'
import { go, showing, to, useRealmOfPage } from './route'

interface Item {
  href: string
  title: string
}

/** Returns a function that lists the pages of a menu entry that the user can use. */
function useOfferedPages() {
  const { login, realm } = useWho()
  const may = useOffers()
  return (group: Group) => pagesOf(group, login, realm).filter(({ needs }) => may(needs))
}

/** Shows the start page, or leads a user who cannot use it to their first page. */
export function Start({ located, children }: { located: Located; children: ComponentChildren }) {
  const isKnown = !!useWho().denied
  const isUsable = useOffers()(located.entry?.needs)
  const first = Object.values(MENU).flat().flatMap(useOfferedPages())[0]?.href
  useEffect(() => {
    if (first && !isUsable) {
      location.replace(first)
    }
  }, [first, isUsable])
  return isUsable || (isKnown && !first) ? children : null
}

export function Menu({ located, visit, leave }: { located: Located; visit: number; leave: () => void }) {
  const { login, realm, realms } = useWho()
  const [isOpen, setOpen] = useState(false)
  const { entry } = located
  const offered = useOfferedPages()
  useEffect(() => setOpen(false), [visit])

  const links = (groups: readonly Group[]) =>
    groups.map((group) => {
      const [first] = offered(group)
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
  const { integrations } = useWho()
  const may = useOffers()
  const offered = useOfferedPages()
  const scope = useRealmOfPage()
  if (!entry) {
    return null
  }
  const here = entry.name === 'documents' && rest[0] ? `${entry.href}/${rest[0]}` : entry.href
  const used =
    integrations.value?.filter(({ isUsed, href, needs }) => may(needs) && (isUsed || href === here)) ?? []
  const tabs = [...offered(entry.group), ...(entry.group === 'Integrations' ? used : [])]
  const inScope = (href: string) => (href.startsWith(to('why')) ? showing(href, { realm: scope }) : href)
  return (
    tabs.length > 1 && (
      <nav class="page-tabs" aria-label={entry.group}>
        <ul>
          {tabs.map((tab) => (
            <Link key={tab.href} {...tab} href={inScope(tab.href)} isCurrent={tab.href === here} />
          ))}
        </ul>
      </nav>
    )
  )
}

function Link({ href, title, isCurrent }: Item & { isCurrent: boolean }) {
  return (
    <li>
      <a href={href} aria-current={isCurrent ? 'page' : undefined}>
        {title}
      </a>
    </li>
  )
}

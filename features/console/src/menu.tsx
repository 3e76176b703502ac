import { useState } from 'preact/hooks'
import { Logo } from './parts/logo'
import { type Kind, OF_CLUSTER, OF_REALM, QUESTIONS } from './places'
import { useMay, useWho } from './rights'
import { go, type Place, to } from './route'

export function Menu({ place, leave }: { place: Place; leave: () => void }) {
  const { login, realm, realms } = useWho()
  const [isOpen, setOpen] = useState(false)
  const [root, named, kind] = place.segments
  const isInRealm = root === 'realms' && named !== undefined
  const here = to(...place.segments.slice(0, isInRealm ? 3 : root === 'why' ? 2 : 1))
  const links = (kinds: Kind[], ...above: string[]) =>
    kinds.map(({ name, title, needs }) => (
      <Link key={name} href={to(...above, name)} title={title} here={here} needs={needs} />
    ))
  const choose = (uri: string) => go(isInRealm && kind ? to('realms', uri, kind) : to('realms', uri))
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
          {!login.realm && (
            <ul>
              <Link href={to()} title="Overview" here={here} />
              {links(OF_CLUSTER)}
            </ul>
          )}
          <div>
            <p id="why" class="group">
              Why?
            </p>
            <ul aria-labelledby="why">{links(QUESTIONS, 'why')}</ul>
          </div>
          {realm && (
            <div>
              <p class="field">
                <label for="realm" class="group">
                  In the realm
                </label>
                <select id="realm" value={realm} onChange={(event) => choose(event.currentTarget.value)}>
                  {(realms.includes(realm) ? realms : [realm, ...realms]).map((uri) => (
                    <option key={uri} value={uri}>
                      {uri}
                    </option>
                  ))}
                </select>
              </p>
              <ul>
                {!login.realm && <Link href={to('realms', realm)} title="Realm details" here={here} />}
                {links(OF_REALM, 'realms', realm)}
              </ul>
            </div>
          )}
        </nav>
        <p class="who">
          <span class="quiet">{login.user}</span>
          <button type="button" onClick={() => leave()}>
            Log out
          </button>
        </p>
      </div>
    </header>
  )
}

function Link({
  href,
  title,
  here,
  needs,
}: {
  href: string
  title: string
  here: string
  needs?: string | undefined
}) {
  return (
    useMay(needs) && (
      <li>
        <a href={href} aria-current={href === here ? 'page' : undefined}>
          {title}
        </a>
      </li>
    )
  )
}

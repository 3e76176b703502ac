import type { Integration } from '../integrations'
import { Heading, Of, Tag } from '../parts/page'
import { useMay, useWho } from '../rights'

/** All integrations, including those that have no tab because they are not in use. */
export function Integrations() {
  return (
    <>
      <Heading text="All integrations" about="An integration gets a tab once it is in use." />
      <Of loaded={useWho().integrations}>
        {(all) => (
          <ul class="cards">
            {all.map((integration) => (
              <Card key={integration.href} {...integration} />
            ))}
          </ul>
        )}
      </Of>
    </>
  )
}

function Card({ title, about, href, isUsed, needs }: Integration) {
  return (
    useMay(needs) && (
      <li class="card">
        <div class="heading">
          <h2>
            <a href={href}>{title}</a>
          </h2>
          {isUsed && <Tag state="in use" />}
        </div>
        <p class="quiet">{about}</p>
      </li>
    )
  )
}

import type { Member } from '../model'

const SIZE = 300
const RADIUS = 95

/** The nodes of a cluster as a picture: a line for each link, a dashed one where it is missing. */
export function Links({ members }: { members: Member[] }) {
  const places = members.map((member, i) => {
    const angle = (2 * Math.PI * i) / members.length - Math.PI / 2
    return { member, x: SIZE / 2 + RADIUS * Math.cos(angle), y: SIZE / 2 + 8 + RADIUS * Math.sin(angle) }
  })
  const pairs = places.flatMap((one, i) => places.slice(i + 1).map((other) => ({ one, other })))
  const isMissing = (one: Member, other: Member) =>
    one.state !== 'up' ||
    other.state !== 'up' ||
    [one.name, one.id].some((name) => other.not_linked_to.includes(name)) ||
    [other.name, other.id].some((name) => one.not_linked_to.includes(name))
  const missing = pairs.filter(({ one, other }) => isMissing(one.member, other.member)).length
  return (
    <svg
      class="links"
      viewBox={`0 0 ${SIZE} ${SIZE}`}
      role="img"
      aria-label={`${members.length} nodes, ${pairs.length - missing} of ${pairs.length} links are up`}
    >
      {pairs.map(({ one, other }) => (
        <line
          key={`${one.member.id} ${other.member.id}`}
          class={isMissing(one.member, other.member) ? 'missing' : ''}
          x1={one.x}
          y1={one.y}
          x2={other.x}
          y2={other.y}
        />
      ))}
      {places.map(({ member, x, y }) => (
        <g key={member.id} class={member.state === 'up' ? '' : 'missing'}>
          <circle cx={x} cy={y} r={9} />
          <text x={x} y={y > SIZE / 2 ? y + 32 : y - 18}>
            {member.name.length > 18 ? `${member.name.slice(0, 17)}…` : member.name}
          </text>
        </g>
      ))}
    </svg>
  )
}

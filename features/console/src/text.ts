// Numbers and times for people.

const whole = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })
const short = new Intl.NumberFormat('en', { maximumFractionDigits: 1 })
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 })
const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium' })
const at = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'long' }) // with its zone
const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

export const count = (number: number) => whole.format(number)

/** A number that may be small, such as a rate. */
export const rate = (number: number) => (number < 10 ? short : whole).format(number)

/** A number for a chart, such as 7.5, 950 or 12.5K. */
export const brief = (number: number) => (number < 10_000 ? rate(number) : compact.format(number))

export const counted = (number: number, noun: string) => `${count(number)} ${noun}${number === 1 ? '' : 's'}`

export const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

const LABELS = new Map(
  Object.entries({
    authextra: 'Login details',
    authid: 'User',
    authmethod: 'Login method',
    authmethods: 'Login methods',
    authrole: 'Role',
    cidr: 'Network',
    meta: 'Metadata',
    pending: 'Backlog',
    rate: 'Per second',
  }),
)

/** Returns the words for a key of the node's answers, such as "Realm URI" for `realm_uri`. */
export const labelOf = (key: string) =>
  LABELS.get(key) ??
  capital(
    key
      .replace(/^(x|is)_/, '')
      .replace(/[_-]/g, ' ')
      .replace(/\b(api|http|mqtt|sso|tls|uri|url)(?=s?\b)/g, (word) => word.toUpperCase()),
  )

export const time = (seconds: number) => at.format(seconds * 1000)

export const timeOfDay = (millis: number) => clock.format(millis)

/** A time that is mostly of today. */
export const when = (millis: number) =>
  new Date(millis).toDateString() === new Date().toDateString()
    ? timeOfDay(millis)
    : `${day.format(millis)}, ${timeOfDay(millis)}`

export const moment = (millis: number) => `${when(millis)}.${String(millis % 1000).padStart(3, '0')}`

/** A time as ISO 8601 has it. */
export const instant = (text: string) => time(Date.parse(text) / 1000)

export function bytes(number: number): string {
  const power = Math.min(4, Math.floor(Math.log2(number || 1) / 10))
  return `${rate(number / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`
}

export const mebibytes = (bytes: number) => `${whole.format(bytes / 2 ** 20)} MiB`

export const millis = (micros: number) =>
  micros < 1_000_000 ? `${short.format(micros / 1000)} ms` : `${short.format(micros / 1_000_000)} s`

/** How long something takes, in its largest unit. */
export function duration(seconds: number): string {
  const units: [number, string][] = [
    [86_400, 'd'],
    [3_600, 'h'],
    [60, 'min'],
  ]
  const [size, unit] = units.find(([each]) => seconds >= each) ?? [1, 's']
  return `${Math.floor(seconds / size)} ${unit}`
}

/** Ends a text of the node with a period. Its case stays, because it can start with a name. */
export const sentence = (text: string) => (/[.!?]$/.test(text) ? text : `${text}.`)

/** A value of any kind in a line. */
export function plain(value: unknown): string {
  if (value === null || value === undefined || value === '') {
    return '–'
  }
  if (Array.isArray(value)) {
    return value.length ? value.map(plain).join(', ') : '–'
  }
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

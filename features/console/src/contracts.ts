// A realm's descriptions, as `contract.export` returns them.
import { call } from './api'
import type {
  ContractDocumentProcedures,
  ContractDocumentProceduresExamples,
  ContractDocumentTopics,
  ContractDocumentTopicsExamples,
  ListedRegistration,
  ListedSubscription,
  Payload,
  RealmContract,
  Subscription,
} from './model'

export type Example = ContractDocumentProceduresExamples & ContractDocumentTopicsExamples

/** A procedure or a topic. */
export type Described = Omit<ContractDocumentProcedures & ContractDocumentTopics, 'examples'> & {
  examples?: Example[] | null
}

/** A registration or a subscription. */
export type Route = Subscription & Partial<ListedRegistration & ListedSubscription>

export type Side = 'procedures' | 'topics'

export const ROUTES_MAX = 1000

export const contractOf = (realm: string) => call<RealmContract>('contract.export', [realm])

/** Returns the registrations or subscriptions whose URIs contain a text, up to `ROUTES_MAX`. */
export const routesOf = (realm: string, side: Side, search = '') =>
  call<Route[]>(side === 'procedures' ? 'registration.list' : 'subscription.list', [realm], {
    search,
    limit: ROUTES_MAX,
  })

const isParameter = (component: string) => component.startsWith('{')

/** Returns whether a route gets messages of a URI, in which `{name}` stands for any component. */
export function receives({ uri, match }: Pick<Route, 'uri' | 'match'>, template: string): boolean {
  const wanted = template.split('.')
  const parts = uri.split('.')
  const isLongEnough = match === 'prefix' ? parts.length <= wanted.length : parts.length === wanted.length
  return (
    isLongEnough &&
    parts.every((part, at) => {
      const component = wanted[at] ?? ''
      const isOpen = match === 'prefix' ? at === parts.length - 1 : match === 'wildcard' && !part
      return isParameter(component) || (isOpen ? component.startsWith(part) : component === part)
    })
  )
}

/** Returns the text of a template before its first parameter. */
export const stemOf = (template: string) => template.split('{', 1)[0] ?? ''

/** Escapes a value as one URI component. */
const componentOf = (value: string) =>
  value.replace(/[.%/+#\p{Z}]/gu, (found) => (found === '.' ? '%2E' : encodeURIComponent(found))) || '%'

/** Returns a topic with the example's value for each parameter, or else the parameter's name. */
export const topicOf = (template: string, { parameters }: Example) =>
  template.replace(/\{([^}]*)\}/g, (_, name: string) =>
    parameters && Object.hasOwn(parameters, name) ? componentOf(String(parameters[name])) : name,
  )

/**
 * Returns the positional and keyword arguments of a call with these named arguments. After a missing
 * positional argument, the later ones are sent by keyword, as the typed clients do.
 */
export function callOf(positional: string[], named: Record<string, unknown>): Payload {
  const given = new Map(Object.entries(named))
  const missing = positional.findIndex((name) => !given.has(name))
  const leading = missing < 0 ? positional : positional.slice(0, missing)
  return {
    args: leading.map((name) => given.get(name)),
    kwargs: Object.fromEntries([...given].filter(([name]) => !leading.includes(name))),
  }
}

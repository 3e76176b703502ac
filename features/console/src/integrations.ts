// The integrations that a node offers, and which of them are in use.
import { ask, type Login } from './api'
import type { DocumentKind } from './model'
import { to } from './route'
import { capital } from './text'

export interface Integration {
  title: string
  about: string
  href: string
  isUsed: boolean
  /** A procedure that observers may lack, and without which the page is useless. */
  needs?: string
}

export const WEBHOOK_PREFIX = 'webhook-'

const TEXTS: Record<string, [title: string, about: string]> = {
  api: ['APIs', 'Specifications that map HTTP requests to calls and events.'],
  bridge: ['Bridges', 'Topics and procedures that this cluster shares with other clusters.'],
  connector: ['Connectors', 'HTTP services that clients call as procedures.'],
  contract: ['Contract documents', 'The types of procedures and topics.'],
  graphql: ['GraphQL schemas', 'Schemas that map queries, mutations and subscriptions to calls and events.'],
  kafka: ['Kafka rules', 'Rules for writing to and reading from Kafka.'],
  mqtt: ['MQTT sessions', 'Persistent MQTT sessions, which queue messages while their client is offline.'],
  mqtt_bridge: ['MQTT bridge rules', 'Rules for exchanging topics with other MQTT brokers.'],
  openid: ['OpenID providers', 'Providers at which browsers log in.'],
  policy: ['Call policies', 'Waiting calls, retries, canaries and the ejection of failing callees.'],
  postgres: ['PostgreSQL outboxes', 'Tables whose rows are published when their transaction commits.'],
  rabbitmq: ['RabbitMQ rules', 'Rules for sending to and receiving from RabbitMQ.'],
  tool: ['Agent tools', 'Descriptions that offer procedures and topics to AI agents.'],
  validation: ['Validation rules', 'Which messages are checked against their contract.'],
  webhook: ['Webhooks', 'Durable events that are delivered to an HTTP endpoint, with retries.'],
}

export function textsOf(name: string, noun = name): { title: string; about: string } {
  const [title, about] = TEXTS[name] ?? [`${capital(noun)}s`, '']
  return { title, about }
}

/** A kind without its own page gets the generic one. */
function addressOf({ name, per_realm }: DocumentKind, realm: string): string {
  const own: Record<string, string> = {
    api: to('realms', realm, 'apis'),
    bridge: to('bridges'),
    kafka: to('kafka'),
  }
  return own[name] ?? (per_realm ? to('realms', realm, 'documents', name) : to('documents', name))
}

// The tabs load with every page, so their warnings are not the page's.
const kindsOf = async (...realm: string[]) => (await ask('document.kinds', realm)).value

const hasAny = (procedure: string, realm: string, search?: string) =>
  ask<unknown[]>(procedure, [realm], { limit: 1, search }).then(
    ({ value }) => value.length > 0,
    () => undefined,
  )

export async function integrationsOf(login: Login, realm: string): Promise<Integration[]> {
  const [ofRealm, ofCluster] = await Promise.all([kindsOf(realm), login.realm ? [] : kindsOf()])
  const kinds = ofRealm
    .map((kind, at) => (kind.per_realm || kind.name === 'api' ? kind : (ofCluster[at] ?? kind)))
    .filter(({ name, documents }) => name !== 'consumer' && documents !== undefined)
  const all: Integration[] = kinds.map((kind) => ({
    ...textsOf(kind.name, kind.noun),
    href: addressOf(kind, realm),
    isUsed: !!kind.documents,
    ...(kind.name === 'api' && { needs: 'api.list' }),
  }))
  const connectors = kinds.find(({ name }) => name === 'connector')
  if (connectors) {
    const isUsed = !!connectors.documents && !!(await hasAny('connector.list', realm, WEBHOOK_PREFIX))
    all.push({ ...textsOf('webhook'), href: to('realms', realm, 'webhooks'), isUsed })
  }
  const hasMqtt = await hasAny('mqtt.session.list', realm)
  if (hasMqtt !== undefined) {
    all.push({ ...textsOf('mqtt'), href: to('realms', realm, 'mqtt'), isUsed: hasMqtt })
  }
  return all.toSorted((a, b) => a.title.localeCompare(b.title))
}

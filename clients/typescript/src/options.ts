// Refuses input that would be ignored, because a misspelt or misplaced restriction has no effect.

/** Matches the given names, and under `options` the given WAMP options and custom ones. */
export interface Known {
  names: RegExp
  wamp: RegExp
}

const RECEIVERS = '(eligible|exclude)(_authid|_authrole)?'
const RECEIVER_LIST = new RegExp(`^${RECEIVERS}$`)
const HANDLE = 'signal|onError|onEnd'
const REQUEST = 'signal|kwargs|discloseMe|options'
const OF_PUBLISH = `acknowledge|exclude_me|disclose_me|retain|rkey|${RECEIVERS}`

export function known(names: string, wamp = ''): Known {
  return {
    names: new RegExp(`^(${names})$`),
    wamp: new RegExp(`^(${wamp}|transaction_hash|forward_for|(x|ppt|enc)?_.*)$`),
  }
}

export const HANDLE_OPTIONS = /* @__PURE__ */ known(HANDLE)
export const CALL_OPTIONS = known(
  `${REQUEST}|timeout|idempotent`,
  'timeout|receive_progress|progress|disclose_me|rkey|runmode',
)
export const PUBLISH_OPTIONS = known(`${REQUEST}|id|retain|excludeMe|acknowledge`, OF_PUBLISH)
export const TESTAMENT_OPTIONS = /* @__PURE__ */ known(`${HANDLE}|kwargs|scope|options`, OF_PUBLISH)
export const REGISTER_OPTIONS = known(
  `${HANDLE}|match|invoke|concurrency|discloseCaller|options`,
  'match|invoke|concurrency|disclose_caller|force_reregister|forward_timeout',
)
export const SUBSCRIBE_OPTIONS = known(
  `${HANDLE}|match|after|includeOwn|load|retained|onRetainedEnd|onGap|buffer`,
)

/**
 * Throws a TypeError for an unknown option, a receiver list without a value, or a surplus argument.
 *
 * @param surplus the arguments after the options
 */
export function checkOptions({ names, wamp }: Known, options: unknown, surplus: unknown[] = []): void {
  if (typeof options === 'number' || (typeof options === 'string' && surplus.length > 0)) {
    return // The method is a callback of `map` or `forEach`, which adds a key and the collection.
  }
  if (surplus.some((argument) => argument !== undefined)) {
    throw new TypeError('Too many arguments: kwargs and all options belong in one object')
  }
  for (const [name, value] of entries(options, names)) {
    for (const [option, list] of name === 'options' ? entries(value, wamp) : []) {
      if (RECEIVER_LIST.test(option) && (list === null || !/^(object|string|number)$/.test(typeof list))) {
        throw new TypeError(`${option} must be a list; use [] for no one`)
      }
    }
  }
}

function entries(options: unknown, names: RegExp): [string, unknown][] {
  if (Object.prototype.toString.call(options ?? {}) !== '[object Object]') {
    throw new TypeError('Options must be an object')
  }
  const all = Object.entries(options ?? {})
  for (const [name] of all) {
    if (!names.test(name)) {
      const hint = RECEIVER_LIST.test(name) ? '; publish takes it in { options: { ... } }' : ''
      throw new TypeError(`Unknown option ${name}${hint}`)
    }
  }
  return all
}

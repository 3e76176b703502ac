// JSON that keeps 64-bit integers exact, in browsers that have JSON.rawJSON.

const { rawJSON, isRawJSON } = JSON as {
  rawJSON?: (text: string) => unknown
  isRawJSON?: (value: unknown) => boolean
}

function keepExact(_: string, value: unknown, context?: { source?: string }): unknown {
  const isRounded =
    typeof value === 'number' && Math.abs(value) >= 2 ** 53 && String(value) !== context?.source
  return isRounded && rawJSON && context?.source ? rawJSON(context.source) : value
}

/** Parses JSON. A number that a double would round becomes an object that stringifies exactly. */
export const parse = <T = unknown>(text: string): T => JSON.parse(text, keepExact)

/** Parses JSON that a user has typed. Each number stringifies as it was written, such as `5.0`. */
export const parseTyped = (text: string): unknown =>
  JSON.parse(text, (_, value, context?: { source?: string }) =>
    typeof value === 'number' && rawJSON && context?.source && context.source !== String(value)
      ? rawJSON(context.source)
      : value,
  )

/** Returns digits as an exact JSON integer. Any other text stays as it is, for the node to refuse. */
export const idOf = (text: string) => (/^[1-9]\d*$/.test(text) ? parse(text) : text)

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawJSON?.(value)

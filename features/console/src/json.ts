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

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawJSON?.(value)

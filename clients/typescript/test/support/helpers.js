export const range = (from, to) => Array.from({ length: to - from }, (_, index) => from + index)

/** Returns a handler that collects each event's first argument, and `onGap` options that collect gaps too. */
export function recorder() {
  const seen = []
  return {
    seen,
    handler: ({ args }) => void seen.push(args[0]),
    onGap: ({ reason, missed }) => void seen.push(missed === undefined ? reason : `${reason} ${missed}`),
  }
}

export async function collect(iterable) {
  const values = []
  for await (const value of iterable) {
    values.push(value)
  }
  return values
}

/** Resolves to the error with which a promise rejects. */
export const failure = (promise) =>
  promise.then(
    (value) => Promise.reject(new Error(`resolved to ${value} instead of failing`)),
    (error) => error,
  )

export const summary = ({ uri, dispatched }) => `${uri} ${dispatched}`

/** Waits in real time. The deadline only keeps a broken test from hanging. */
export async function eventually(condition) {
  const deadline = Date.now() + 120_000
  while (!(await condition())) {
    if (Date.now() > deadline) {
      throw new Error(`not within two minutes: ${condition}`)
    }
    await new Promise((resolve) => setTimeout(resolve, 5))
  }
}

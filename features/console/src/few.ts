// Things of which there are few. Observers may list them, so the page of one asks the list, too.
import { call, Refusal } from './api'

/** Returns the one of a list that has a name under a key. */
export async function find<T>(
  list: string,
  args: string[],
  key: keyof T,
  name: string,
): Promise<T | undefined> {
  return (await call<T[]>(list, args, { search: name })).find((each) => each[key] === name)
}

/** Returns what was found, or fails as the node does when there is no such thing. */
export function present<T>(found: T | undefined, name: string): T {
  if (found === undefined) {
    throw new Refusal(404, 'not_found', `there is no ${name}`)
  }
  return found
}

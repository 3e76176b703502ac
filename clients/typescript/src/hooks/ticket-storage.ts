import type { Stop } from '../protocol/environment.js'

export interface Ticket {
  id: string
  authid: string
  ticket: string
}

type Area = 'localStorage' | 'sessionStorage'

/** Keeps one ticket in the browser. If the browser blocks the storage, a login lasts until the next reload. */
export class TicketStorage {
  readonly #area: Area
  readonly #key: string

  constructor(area: Area, key: string) {
    this.#area = area
    this.#key = key
  }

  equals(other: TicketStorage): boolean {
    return this.#area === other.#area && this.#key === other.#key
  }

  load(): Ticket | undefined {
    return this.#access((storage) => JSON.parse(storage.getItem(this.#key) ?? ''))
  }

  save(ticket: Ticket): void {
    this.#access((storage) => storage.setItem(this.#key, JSON.stringify(ticket)))
  }

  remove(): void {
    this.#access((storage) => storage.removeItem(this.#key))
  }

  /** Causes a change even if there is no ticket to remove. */
  announceLogout(): void {
    this.#access((storage) => storage.setItem(this.#key, ''))
  }

  /** Reports the logins and logouts of other pages that use this storage. */
  onChange(listener: () => void): Stop {
    const onStorage = ({ key, storageArea }: StorageEvent) => {
      const isCleared = key === null
      if ((isCleared || key === this.#key) && storageArea === window[this.#area]) {
        listener()
      }
    }
    // React Native's window has no events.
    globalThis.window?.addEventListener?.('storage', onStorage)
    return () => globalThis.window?.removeEventListener?.('storage', onStorage)
  }

  #access<T>(action: (storage: Storage) => T): T | undefined {
    try {
      return action(window[this.#area])
    } catch {
      return undefined // There is no ticket, or the browser blocks the storage.
    }
  }
}

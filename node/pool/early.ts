/** The waiting ballots that came too early (`EARLY`). Each group has its own limit for them (`space.ts`). */
import { Usage } from './usage.ts'

export class EarlyBallots {
  /** The ballots' groups by id. */
  readonly #groups = new Map<string, string>()
  readonly #usage = new Usage<string>()

  has(id: string): boolean {
    return this.#groups.size > 0 && this.#groups.has(id)
  }

  countOf(group: string): number {
    return this.#usage.of(group)?.count ?? 0
  }

  add(id: string, group: string): void {
    this.#groups.set(id, group)
    this.#usage.note(group, 0, 1)
  }

  delete(id: string): void {
    if (!this.has(id)) return
    this.#usage.note(this.#groups.get(id)!, 0, -1)
    this.#groups.delete(id)
  }
}

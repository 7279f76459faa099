/**
 * Removes old values from all files of an open LevelDB. Its `CompactRange` alone does not promise that:
 * - A reader's snapshot keeps the values that it can see, and the files that it began with.
 * - Flushing the log copies every version of a key, possibly straight into the deepest level.
 * - A table of the deepest level is rewritten only if a table above it overlaps it.
 *
 * So a first pass moves all tables into the deepest level. A second pass sends a table that spans all keys down
 * to them. Each pass rewrites the database once.
 */
import type { ClassicLevel } from 'classic-level'
import { MAX_KEY_BYTES } from './limits.ts'

/** Both lie outside the keys that the `Database` port allows. */
const BELOW_ALL_KEYS = new Uint8Array(0)
const ABOVE_ALL_KEYS = new Uint8Array(MAX_KEY_BYTES + 1).fill(255)

export async function purgeLevel(
  level: ClassicLevel<Uint8Array, Uint8Array>,
  readers: Readers,
): Promise<void> {
  const compactAll = async (): Promise<void> => {
    await level.batch().del(BELOW_ALL_KEYS).del(ABOVE_ALL_KEYS).write()
    await level.compactRange(BELOW_ALL_KEYS, ABOVE_ALL_KEYS)
  }

  await readers.waitForCurrent()
  await compactAll()
  await compactAll()

  // LevelDB deletes the files that readers have held at its next flush, which any compaction begins with.
  await readers.waitForCurrent()
  await level.compactRange(ABOVE_ALL_KEYS, ABOVE_ALL_KEYS)
  // A compaction reports no failure, but all later writes do.
  await level.del(ABOVE_ALL_KEYS, { sync: true })
}

/** The running reads of a database. */
export class Readers {
  readonly #running = new Set<{ onEnd: (() => void)[] }>()

  /** Counts a read until the result is disposed of. */
  add(): Disposable {
    const reader = { onEnd: [] as (() => void)[] }
    this.#running.add(reader)
    return {
      [Symbol.dispose]: () => {
        this.#running.delete(reader)
        for (const resolve of reader.onEnd) resolve()
      },
    }
  }

  /** Waits for the reads that are running now. */
  async waitForCurrent(): Promise<void> {
    await Promise.all(
      [...this.#running].map(({ onEnd }) => new Promise<void>((resolve) => onEnd.push(resolve))),
    )
  }

  /** Ends all waits, because the database closes. */
  endAll(): void {
    for (const { onEnd } of this.#running) for (const resolve of onEnd) resolve()
    this.#running.clear()
  }
}

/** Keeps fetched pieces on disk until the state is installed, so that no later attempt or run fetches them again. */
import { toHex } from '../../core/base/bytes.ts'
import { encodeSnapshotRequest, type SnapshotRequest } from '../../core/ledger/snapshot/request.ts'
import type { Staging } from '../../storage/types.ts'

export class StagedPieces {
  readonly #staging: Staging
  /** The keys on disk, in hexadecimal. */
  readonly #keys = new Set<string>()

  constructor(staging: Staging) {
    this.#staging = staging
  }

  /** Finds the pieces of an earlier run. */
  async start(): Promise<void> {
    for await (const [key] of this.#staging.entries()) this.#keys.add(toHex(key))
  }

  get isEmpty(): boolean {
    return this.#keys.size === 0
  }

  /** The piece may be of another height, so the caller verifies it like a peer's. */
  async load(request: SnapshotRequest): Promise<Uint8Array | undefined> {
    const key = encodeSnapshotRequest(request)
    return this.#keys.has(toHex(key)) ? this.#staging.get(key) : undefined
  }

  async save(pieces: readonly (readonly [SnapshotRequest, Uint8Array])[]): Promise<void> {
    const changes = pieces.map(([request, value]) => ({ key: encodeSnapshotRequest(request), value }))
    if (changes.length > 0) await this.#staging.write(changes)
    for (const { key } of changes) this.#keys.add(toHex(key))
  }

  async clear(): Promise<void> {
    this.#keys.clear()
    await this.#staging.clear()
  }
}

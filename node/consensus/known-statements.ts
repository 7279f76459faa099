/**
 * Remembers the first verified statement of each validator, height, round and kind. This has two uses:
 * - A signature is verified only once. Each round change can carry a quorum of prepares, so verifying them
 *   again would cost the square of the number of validators.
 * - A conflicting statement becomes evidence even if it arrives after its height is final. That is the usual
 *   case if the author sent it to other validators only, because they pass it on after a delay.
 */

import { signaturesOf } from '../../consensus/authenticate.ts'
import { isSameStatement } from '../../consensus/statement.ts'
import type { AuthenticMessage, Signed } from '../../consensus/types.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { signerAndSlotKey } from '../chain/validators/consensus-message.ts'
import { MAX_KNOWN_STATEMENTS } from './limits.ts'

export class KnownStatements {
  readonly #firstBySlot = new LruMap<Signed>(MAX_KNOWN_STATEMENTS)

  /** Records the statements of a message. The validator set of its height must be certain. */
  note(message: AuthenticMessage): void {
    for (const signed of signaturesOf(message)) {
      const key = signerAndSlotKey(signed)
      // Copy the signature, because a view would keep the whole message in memory.
      if (!this.#firstBySlot.has(key))
        this.#firstBySlot.set(key, { ...signed, signature: new Uint8Array(signed.signature) })
    }
  }

  /** Whether this statement was recorded with exactly this signature. */
  readonly has = (signed: Signed): boolean => {
    const first = this.#firstBySlot.get(signerAndSlotKey(signed))
    if (first === undefined) return false
    return isSameStatement(first.statement, signed.statement) && equalBytes(first.signature, signed.signature)
  }

  /** Returns the recorded statement that this one contradicts, if there is one. */
  findContradicted(signed: Signed): Signed | undefined {
    const first = this.#firstBySlot.get(signerAndSlotKey(signed))
    return first === undefined || isSameStatement(first.statement, signed.statement) ? undefined : first
  }
}

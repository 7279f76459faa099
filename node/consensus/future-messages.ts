/**
 * Keeps consensus messages for heights that this node has not reached yet. Each validator has its own limit,
 * so that no validator can take another's space.
 */
import type { AuthenticMessage } from '../../consensus/types.ts'
import { sumOf } from '../../core/base/collections.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { signedStatementKey } from '../chain/validators/consensus-message.ts'
import { MAX_HEIGHTS_AHEAD, MAX_INBOX_BYTES_PER_VALIDATOR, MAX_INBOX_PER_VALIDATOR } from './limits.ts'

interface FutureMessage {
  readonly message: AuthenticMessage
  readonly block: WholeBlock | undefined
}

export class FutureMessages {
  readonly #byValidator = new Map<number, FutureMessage[]>()

  /** The largest number of messages that this buffer holds from any one validator. */
  get longestQueueLength(): number {
    return Math.max(0, ...this.#byValidator.values().map(({ length }) => length))
  }

  /**
   * Stores a message if it is for `height` or one of the next `MAX_HEIGHTS_AHEAD` heights. Drops the message
   * if its signer's space in the buffer is full. Dropping is safe because validators repeat their messages.
   */
  put(message: AuthenticMessage, block: WholeBlock | undefined, height: number): void {
    const { statement, validator } = message.signed
    if (statement.height < height || statement.height > height + MAX_HEIGHTS_AHEAD) return

    const kept = this.#byValidator.get(validator) ?? []
    // Keep each statement only once. Otherwise any peer could fill a validator's space with copies.
    const key = signedStatementKey(message.signed)
    if (kept.some((earlier) => signedStatementKey(earlier.message.signed) === key)) return

    const bytes = sumOf([...kept, { block }], (entry) => entry.block?.bytes.length ?? 0)
    if (kept.length >= MAX_INBOX_PER_VALIDATOR || bytes > MAX_INBOX_BYTES_PER_VALIDATOR) return

    kept.push({ message, block })
    this.#byValidator.set(validator, kept)
  }

  /**
   * Removes and returns the messages for a height. They are grouped by validator, and in order of arrival
   * within each group. Drops the messages for lower heights.
   */
  takeForHeight(height: number): readonly FutureMessage[] {
    const taken: FutureMessage[] = []
    for (const [validator, messages] of this.#byValidator) {
      const later = messages.filter(({ message }) => message.signed.statement.height > height)
      taken.push(...messages.filter(({ message }) => message.signed.statement.height === height))
      if (later.length === 0) this.#byValidator.delete(validator)
      else this.#byValidator.set(validator, later)
    }
    return taken
  }
}

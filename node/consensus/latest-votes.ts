/**
 * Remembers two things about each validator: the highest statement that it has signed (ordered by height,
 * round and kind), and the last message received from it.
 *
 * When a validator starts, it asks its peers for the highest statement signed with its own key
 * (`safety/twin-detection.ts`). The answer shows whether another process has used that key.
 *
 * The statements come from consensus messages, including nested ones, and from certificates. The statements
 * are kept only in memory. After a restart, the node reloads them from the WAL and from the certificates
 * of the latest blocks.
 */

import { signaturesOf } from '../../consensus/authenticate.ts'
import { decodeCertificate } from '../../consensus/certificate.ts'
import type { AuthenticMessage, Signed, StatementKind } from '../../consensus/types.ts'
import { toHex } from '../../core/base/bytes.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import type { State } from '../../core/ledger/state/state.ts'
import { compareSlots } from '../../storage/last-signed.ts'
import type { ChainStore, WriteAheadLog } from '../../storage/types.ts'
import { findSameNode } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import { decodeWalRecord } from '../chain/validators/wal-record.ts'
import { signingSlotOf } from '../keys/signing-rules.ts'
import type { Clock } from '../system/time/clock.ts'
import { LATE_VOTE_INTERVAL_MS, MAX_LIFE_LAG_BLOCKS, RECALLED_CERTIFICATES } from './limits.ts'

/** The last message received from a validator. `at` is its arrival time on the monotonic clock. */
export interface LastHeard {
  readonly height: number
  readonly round: number
  readonly kind: StatementKind
  readonly at: number
}

export class LatestVotes {
  readonly #validatorSets: ValidatorSets
  readonly #clock: Pick<Clock, 'monotonic'>
  readonly #onVote: (signed: Signed) => void
  /**
   * Each validator's highest statement (ordered by height, round and kind), keyed by the validator's public
   * key in hexadecimal.
   */
  readonly #highest = new Map<string, Signed>()
  readonly #heard = new Map<string, LastHeard>()

  /** `onVote` is called for every statement that is recorded, even if the statement is already known. */
  constructor(sets: ValidatorSets, clock: Pick<Clock, 'monotonic'>, onVote: (signed: Signed) => void) {
    this.#validatorSets = sets
    this.#clock = clock
    this.#onVote = onVote
  }

  highestVoteOf(publicKey: Uint8Array): Signed | undefined {
    return this.#highest.get(toHex(publicKey))
  }

  /**
   * Returns the last message received from each validator, keyed by the validator's public key in
   * hexadecimal.
   */
  lastHeardByValidator(): ReadonlyMap<string, LastHeard> {
    return this.#heard
  }

  /** Records a statement whose signature was verified. */
  note(signed: Signed): void {
    const signerKey = this.#validatorSets.signerKeyOf(signed)
    const known = this.#highest.get(signerKey ?? '')
    const isHigher =
      known === undefined || compareSlots(signingSlotOf(signed.statement), signingSlotOf(known.statement)) > 0
    if (signerKey !== undefined && isHigher) this.#highest.set(signerKey, signed)
    this.#onVote(signed)
  }

  noteMessage(message: AuthenticMessage): void {
    for (const signed of signaturesOf(message)) this.note(signed)
  }

  /** Records the commit votes of a certificate. The caller must have verified the certificate. */
  noteCertificate(encoded: Uint8Array): void {
    const certificate = decodeCertificate(encoded)
    if (!certificate.ok) return
    const { height, round, blockId, signatures } = certificate.value
    for (const signature of signatures)
      this.note({ statement: { kind: 'commit', height, round, blockId }, ...signature })
  }

  /**
   * Loads the statements from the WAL of the current height and from the certificates of the last blocks.
   * Older statements are not needed, because a validator that restarts could only contradict its recent
   * votes.
   */
  async loadRecentVotes(store: Pick<ChainStore, 'height' | 'loadBlock'>, wal: WriteAheadLog): Promise<void> {
    for (const record of wal.records()) {
      const decoded = decodeWalRecord(record)
      if (decoded.ok && decoded.value.input.type === 'message') this.noteMessage(decoded.value.input.message)
    }

    const head = store.height()
    for (let height = Math.max(1, head - RECALLED_CERTIFICATES + 1); height <= head; height++) {
      const stored = await store.loadBlock(height)
      if (stored !== undefined) this.noteCertificate(stored.certificate)
    }
  }

  /** Lets a node's new key inherit when its old key was last heard, so that the node does not look absent. */
  followNewKeys(state: State): void {
    const [before, next] = [genesisAt(state, state.head.height), genesisAt(state, state.head.height + 1)]
    for (const validator of before === next ? [] : next.validators) {
      const predecessor = findSameNode(before.validators, validator)
      const heard = predecessor && this.#heard.get(toHex(predecessor.publicKey))
      const key = toHex(validator.publicKey)
      if (heard !== undefined && !this.#heard.has(key)) this.#heard.set(key, heard)
    }
  }

  noteSignOfLife(signed: Signed): void {
    const { kind, height, round } = signed.statement
    const signerKey = this.#validatorSets.signerKeyOf(signed)
    if (signerKey !== undefined)
      this.#heard.set(signerKey, { height, round, kind, at: this.#clock.monotonic() })
  }

  /**
   * Whether a statement for a height that is already final is still worth verifying. It is if it could show
   * that a validator is alive, or has reached a further height. `head` is the height of our last block.
   */
  provesPresence(signed: Signed, head: number): boolean {
    const { height, round } = signed.statement
    if (height + MAX_LIFE_LAG_BLOCKS <= head) return false

    const heard = this.#heard.get(this.#validatorSets.signerKeyOf(signed) ?? '')
    if (heard === undefined || height > heard.height) return true
    const isNewer = height === heard.height && round > heard.round
    return isNewer && this.#clock.monotonic() - heard.at >= LATE_VOTE_INTERVAL_MS
  }
}

/** Plain readings of blocks and records that several checkers need. */
import { ballotId } from '../../../../../core/election/ballots/tracker.ts'
import type { RollEntry } from '../../../../../core/election/types.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, ElectionRecord, ElectionWithCeremony } from '../../../../../core/ledger/types.ts'
import type { Final } from '../types.ts'

export function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex')
}

/** Returns the id under which the checkers know a ballot's answers; '' for other transactions. */
export function ballotIdIn(transaction: Transaction): string {
  return transaction.kind === 'ballot' ? hex(ballotId(transaction.ballot)) : ''
}

export function electionIn({ elections }: Final, uuid: string): ElectionWithCeremony | undefined {
  return elections.find(({ record }) => record.draft.uuid === uuid)
}

/** Whether a trustee's transaction decrypts the tally of this record. */
export function isDecryption({ kind }: Transaction, { mixing }: ElectionRecord): boolean {
  return kind === 'partialDecryption' || (kind === 'mixingPart' && mixing?.turn === 0)
}

export function trusteeAt({ mandatoryTrustees, trustees }: ElectionDraft, place: number): string {
  return [...mandatoryTrustees, ...trustees][place]?.name ?? `place ${place}`
}

/**
 * Returns the name of a trustee by its owner number: mandatory trustees come first, then the members that
 * remained.
 */
export function trusteeOwning({ record: { draft }, ceremony }: ElectionWithCeremony, owner: number): string {
  const member = ceremony.members[owner - 1 - draft.mandatoryTrustees.length]
  return trusteeAt(draft, member?.place ?? owner - 1)
}

/** Follows the rolls and ballots in the blocks. */
export class Boards {
  /** The first chunk of each roll, by hash. No run has a longer roll. */
  readonly #rolls = new Map<string, readonly RollEntry[]>()
  /** The id of the last ballot, by election and credential. */
  readonly #last = new Map<string, Map<string, string>>()
  /** The votes of reviewed counts, by election. No run has more than one piece of them. */
  readonly votes: Map<string, Uint8Array> = new Map()

  add({ transactions }: Final): void {
    for (const { transaction } of transactions) {
      if (transaction.kind === 'rollChunk' && transaction.count === 1)
        this.#rolls.set(hex(transaction.rollHash), transaction.entries)
      if (transaction.kind === 'mixingPiece' && transaction.owner === 0)
        this.votes.set(transaction.uuid, transaction.content)
      if (transaction.kind !== 'ballot') continue
      const { uuid, credential } = transaction.ballot
      this.#last.set(uuid, (this.#last.get(uuid) ?? new Map()).set(hex(credential), ballotIdIn(transaction)))
    }
  }

  /** Returns the accepted roll of an election; undefined if it has none. */
  rollOf({ roll }: ElectionRecord): readonly RollEntry[] | undefined {
    return roll && (this.#rolls.get(hex(roll.hash)) ?? [])
  }

  lastBallots(uuid: string): ReadonlyMap<string, string> {
    return this.#last.get(uuid) ?? new Map()
  }
}

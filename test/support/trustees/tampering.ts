/**
 * Dishonest trustees. An adversary is an honest trustee with a manipulated board. The board has the trustee's
 * seed, sees what the trustee submits, and changes it, withholds it, or submits something else.
 */

import { unwrap } from '../../../core/base/result.ts'
import { ceremonyKeys } from '../../../core/election/dkg/certificate.ts'
import type { CeremonyKeys } from '../../../core/election/dkg/types.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  type Unsigned,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../../network/messages/transactions.ts'
import { buildCeremonyKeyContext } from '../../../node/keys/trustee/dkg-secrets.ts'
import { deriveCeremonySeed, deriveTrusteeSigningKey } from '../../../node/keys/trustee-secrets.ts'
import type { TrusteeBoard } from '../../../node/trustee/board.ts'
import { seedOf } from './material.ts'

/** The name of the corrupted trustee, and the real board. */
export interface CorruptedTrustee {
  readonly networkId: Uint8Array
  readonly name: string
  readonly board: TrusteeBoard
}

/** Creates the board for the corrupted trustee. */
export type TrusteeAdversary = (corrupted: CorruptedTrustee) => TrusteeBoard

/** The answer to a withheld transaction, which makes the trustee believe that it was submitted. */
export const WITHHELD: SubmitOutcome = { code: 'accepted', detail: 'withheld' }

/**
 * Returns a board that replaces each submitted transaction, or withholds it if `change` returns undefined.
 */
export function tampering(
  { board }: CorruptedTrustee,
  change: (transaction: Transaction) => Promise<Transaction | undefined>,
): TrusteeBoard {
  return {
    isExecuted: (uuid) => board.isExecuted?.(uuid) === true,
    chainTime: () => board.chainTime(),
    elections: () => board.elections(),
    batches: () => board.batches(),
    checkTally: (standing, options) => board.checkTally(standing, options),
    transaction: (id) => board.transaction(id),
    isWaiting: (id) => board.isWaiting(id),
    hasLeft: (key) => board.hasLeft(key),
    submit: async (bytes) => {
      const changed = await change(unwrap(decodeTransaction(bytes)))
      return changed === undefined ? WITHHELD : board.submit(encodeTransaction(changed))
    },
  }
}

/**
 * Hides the mandatory trustees' published keys, so that the trustee continues with a key that is not its own.
 */
export function hidingMandatory(board: TrusteeBoard): TrusteeBoard {
  return {
    ...board,
    elections: async () =>
      (await board.elections()).map(({ record, ceremony }) => ({
        record,
        ceremony: { ...ceremony, mandatory: ceremony.mandatory.map(() => ({})) },
      })),
  }
}

/** Signs a transaction with the corrupted trustee's key. */
export function resigned({ networkId, name }: CorruptedTrustee, body: Unsigned<Transaction>): Transaction {
  return signTransaction(networkId, body, deriveTrusteeSigningKey(seedOf(name)))
}

/** Returns the corrupted trustee's private keys in an attempt. */
export function stolenKeys(
  { networkId, name }: CorruptedTrustee,
  election: ElectionWithCeremony,
): CeremonyKeys {
  return ceremonyKeys(
    deriveCeremonySeed(seedOf(name), buildCeremonyKeyContext(networkId, election), election.ceremony.attempt),
  )
}

/** Returns the election from the real board. */
export async function electionSeenBy(
  { board }: CorruptedTrustee,
  uuid: string,
): Promise<ElectionWithCeremony> {
  const found = (await board.elections()).find(({ record }) => record.draft.uuid === uuid)
  if (found === undefined) throw new Error(`the election ${uuid} is not among the elections`)
  return found
}

/** Decrypts with another key than the one it published, and proves that it did so correctly (T19). */

import { assert, unwrap } from '../../../../core/base/index.ts'
import { deriveScalar } from '../../../../core/crypto/index.ts'
import {
  createPartialDecryption,
  decodeTally,
  encodePartialDecryption,
} from '../../../../core/election/index.ts'
import {
  decodeTransaction,
  electionOf,
  encodeTransaction,
  type Transaction,
  type TransactionOf,
} from '../../../../core/ledger/index.ts'
import type { SubmitOutcome } from '../../../../network/index.ts'
import { seededRandom } from '../../basics/parties.ts'
import { seedOf } from '../material.ts'
import { type CorruptedTrustee, electionSeenBy, resigned, type TrusteeAdversary } from '../tampering.ts'

/** Creates the adversary. `told` collects the answers to the submitted decryptions. */
export function wrongDecryptor(told: SubmitOutcome[] = []): TrusteeAdversary {
  return (corrupted) => ({
    ...corrupted.board,
    submit: async (bytes) => {
      const transaction = unwrap(decodeTransaction(bytes))
      if (transaction.kind !== 'partialDecryption') return corrupted.board.submit(bytes)
      const handed = await corrupted.board.submit(encodeTransaction(await wrongly(corrupted, transaction)))
      told.push(handed)
      return handed
    },
  })
}

async function wrongly(
  corrupted: CorruptedTrustee,
  transaction: TransactionOf<'partialDecryption'>,
): Promise<Transaction> {
  const { record } = await electionSeenBy(corrupted, transaction.uuid)
  const election = electionOf(record)
  assert(election !== undefined && record.tally !== undefined, 'the election is being decrypted')
  const tally = unwrap(decodeTally(record.draft.questions, record.tally))
  const other = deriveScalar(seedOf(corrupted.name), 'not the published key')
  const random = seededRandom(`wrong decryption of ${corrupted.name}`)
  const decryption = encodePartialDecryption(createPartialDecryption(election, tally, other, random))
  return resigned(corrupted, { ...transaction, decryption })
}

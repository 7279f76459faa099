/** Decrypts with another key than the one it published, and proves that it did so correctly (T19). */

import { assert } from '../../../../core/base/assert.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { deriveScalar } from '../../../../core/crypto/hash.ts'
import { encodePartialDecryption } from '../../../../core/election/formats/decryption-ssz.ts'
import { decodeTally } from '../../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../../core/election/tally/partial-decryption.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import type { Transaction, TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { SubmitOutcome } from '../../../../network/messages/transactions.ts'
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

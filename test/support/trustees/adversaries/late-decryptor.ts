/** Withholds its partial decryption until the election no longer needs one, and submits it then. */

import { unwrap } from '../../../../core/base/result.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { SubmitOutcome } from '../../../../network/messages/transactions.ts'
import { type TrusteeAdversary, WITHHELD } from '../tampering.ts'

/** Creates the adversary. `told` collects the answers to the late submissions. */
export function lateDecryptor(told: SubmitOutcome[] = []): TrusteeAdversary {
  return ({ board }) => {
    const held = new Map<string, Uint8Array>()
    return {
      ...board,
      elections: async () => {
        const elections = await board.elections()
        for (const [uuid, bytes] of held) {
          if (elections.some(({ record }) => record.draft.uuid === uuid)) continue
          held.delete(uuid)
          told.push(await board.submit(bytes))
        }
        return elections
      },
      submit: async (bytes) => {
        const transaction = unwrap(decodeTransaction(bytes))
        if (transaction.kind !== 'partialDecryption') return board.submit(bytes)
        held.set(transaction.uuid, bytes)
        return WITHHELD
      },
    }
  }
}

/**
 * Waits until all others have dealt. Knowing their coefficients, it then reveals either the polynomial that
 * it committed to or another one (T17).
 */

import { assert } from '../../../../core/base/assert.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { awaitedPlaces } from '../../../../core/ledger/dkg/ceremony.ts'
import { trusteePlace } from '../../../../core/ledger/record/trustees.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../../../network/messages/transactions.ts'
import { type TrusteeAdversary, WITHHELD } from '../tampering.ts'
import { otherDealing } from './broken-commitment.ts'

/** Creates the adversary. `told` collects the answers to the submitted dealings. */
export function rushingDealer(plan: 'reveal' | 'choose', told: SubmitOutcome[] = []): TrusteeAdversary {
  return (corrupted) => {
    const { board } = corrupted
    const held = new Map<string, Uint8Array>()
    const isLast = ({ record, ceremony }: ElectionWithCeremony, trustee: Uint8Array): boolean => {
      const awaited = awaitedPlaces(ceremony)
      return (
        ceremony.step === 'dealings' &&
        awaited.length === 1 &&
        awaited[0] === trusteePlace(record.draft, trustee)
      )
    }
    const decide = async (standing: ElectionWithCeremony): Promise<void> => {
      const bytes = held.get(keyOf(standing))
      if (bytes === undefined) return
      const dealing = unwrap(decodeTransaction(bytes))
      assert(dealing.kind === 'ceremonyDealing', 'only dealings are held back')
      if (!isLast(standing, dealing.trustee)) return
      held.delete(keyOf(standing))
      const chosen = plan === 'reveal' ? dealing : otherDealing(corrupted, dealing, standing)
      told.push(await board.submit(encodeTransaction(chosen)))
    }
    return {
      batches: () => board.batches(),
      chainTime: () => board.chainTime(),
      checkTally: (standing, options) => board.checkTally(standing, options),
      transaction: (id) => board.transaction(id),
      isWaiting: (id) => board.isWaiting(id),
      hasLeft: (key) => board.hasLeft(key),
      elections: async () => {
        const elections = await board.elections()
        for (const standing of elections) await decide(standing)
        return elections
      },
      submit: async (bytes) => {
        const transaction = unwrap(decodeTransaction(bytes))
        if (transaction.kind !== 'ceremonyDealing') return board.submit(bytes)
        held.set(`${transaction.uuid}/${transaction.attempt}`, bytes)
        return WITHHELD
      },
    }
  }
}

const keyOf = ({ record, ceremony }: ElectionWithCeremony): string =>
  `${record.draft.uuid}/${ceremony.attempt}`

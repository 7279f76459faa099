/**
 * Certifies another member's encryption key as its own. It learns the key before the other member's
 * certificate is finalised, and gets its own copy into a block first.
 */
import { assert } from '../../../../core/base/assert.ts'
import { unwrap } from '../../../../core/base/result.ts'
import {
  decodeTrusteeCertificate,
  encodeTrusteeCertificate,
} from '../../../../core/election/dkg/certificate.ts'
import { writeCertificate } from '../../../../core/election/dkg/messages.ts'
import type { TrusteeCertificate } from '../../../../core/election/dkg/types.ts'
import { signMessage } from '../../../../core/election/proofs/schnorr.ts'
import { contextOf, memberNumber } from '../../../../core/ledger/dkg/ceremony.ts'
import { trusteePlace } from '../../../../core/ledger/record/trustees.ts'
import type { Transaction, TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { seededRandom } from '../../basics/parties.ts'
import {
  type CorruptedTrustee,
  electionSeenBy,
  resigned,
  stolenKeys,
  type TrusteeAdversary,
  tampering,
  WITHHELD,
} from '../tampering.ts'

/** Returns the copier, and a board for its victim that lets the copier be first. */
export function keyCopier(): { readonly copier: TrusteeAdversary; readonly victim: TrusteeAdversary } {
  let heard: TrusteeCertificate | undefined
  let isCopied = false
  return {
    victim: ({ board }) => ({
      ...board,
      submit: async (bytes) => {
        const transaction = unwrap(decodeTransaction(bytes))
        if (transaction.kind !== 'ceremonyCertificate' || isCopied) return board.submit(bytes)
        heard = unwrap(decodeTrusteeCertificate(transaction.certificate))
        return WITHHELD
      },
    }),
    copier: (corrupted) =>
      tampering(corrupted, async (transaction) => {
        if (transaction.kind !== 'ceremonyCertificate') return transaction
        if (heard === undefined) return undefined
        isCopied = true
        return copied(corrupted, transaction, heard)
      }),
  }
}

async function copied(
  corrupted: CorruptedTrustee,
  transaction: TransactionOf<'ceremonyCertificate'>,
  { encryption }: TrusteeCertificate,
): Promise<Transaction> {
  const { uuid, trustee } = transaction
  const { record, ceremony } = await electionSeenBy(corrupted, uuid)
  const number = memberNumber(ceremony, trusteePlace(record.draft, trustee) ?? -1)
  assert(number !== undefined, 'the copier is a member')
  const { verification } = unwrap(decodeTrusteeCertificate(transaction.certificate))
  const text = writeCertificate(contextOf(record.draft, ceremony), number + 1, { verification, encryption })
  const random = seededRandom(`copy by ${corrupted.name}`)
  const signature = signMessage(stolenKeys(corrupted, { record, ceremony }).signing, text, random)
  const certificate = encodeTrusteeCertificate({ verification, encryption, signature })
  return resigned(corrupted, { ...transaction, certificate })
}

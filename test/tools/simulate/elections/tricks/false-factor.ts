import { invert } from '@noble/curves/abstract/modular.js'
import { unwrap } from '../../../../../core/base/result.ts'
import {
  encodePoint,
  GENERATOR,
  modOrder,
  ORDER,
  pointsToHex,
  pointToHex,
} from '../../../../../core/crypto/group.ts'
import { hashToScalar, sha256 } from '../../../../../core/crypto/hash.ts'
import { randomScalar } from '../../../../../core/crypto/random.ts'
import { multiplySecret } from '../../../../../core/crypto/secrets.ts'
import { encodePartialDecryption } from '../../../../../core/election/formats/decryption-ssz.ts'
import { encodeLongDecryption } from '../../../../../core/election/mixnet/bytes.ts'
import { proveFactors } from '../../../../../core/election/proofs/factor-proof.ts'
import { decodeTally } from '../../../../../core/election/tally/encrypted-tally.ts'
import type { EncryptedTally, PartialDecryption } from '../../../../../core/election/types.ts'
import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import { findDueTrusteeDuty } from '../../../../../node/keys/trustee/duty.ts'
import { deriveDecryptionKey } from '../../../../../node/keys/trustee/transactions.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { mixedTallyOf } from '../../../../support/ledger/whole-state.ts'
import { actorOn } from '../parties/trustees.ts'
import type { Trick } from './trick.ts'

export const falseFactor: Trick = {
  describe: "decrypts with false factors, for which Belenios' proofs verify",
  roles: ['trustee'],
  weight: 2,
  play: ({ world, party, tried }) => {
    let isPlayed = false
    return {
      sends: async (transaction) => {
        if (transaction.kind !== 'partialDecryption' && transaction.kind !== 'mixingPart')
          return [transaction]
        const election = world.election(transaction.uuid)
        const duty = election && findDueTrusteeDuty(election, transaction.trustee)
        if (isPlayed || election === undefined || duty?.kind !== 'decryption') return [transaction]
        isPlayed = true
        tried()
        const { record } = election
        const actor = actorOn(world.site, party)
        const key = unwrap(await deriveDecryptionKey(actor, duty, election))
        const belenios = electionOf(record)!
        const tally = record.mixing
          ? mixedTallyOf(world.state, record.draft.uuid)!
          : unwrap(decodeTally(record.draft.questions, record.tally!))
        const decryption = forged(belenios.fingerprint, tally, key)
        const factorProof = proveFactors(belenios, tally, decryption.factors, key, actor.random)
        if (transaction.kind === 'partialDecryption')
          return [
            world.sign(party, {
              ...transaction,
              decryption: encodePartialDecryption(decryption),
              factorProof,
            }),
          ]
        const content = encodeLongDecryption(decryption)
        return [world.sign(party, { ...transaction, content, hash: sha256(content), factorProof })]
      },
    }
  },
}

/** Belenios' challenge does not hash the factor, so the factor can be chosen after it. */
function forged(fingerprint: string, { ciphertexts }: EncryptedTally, key: bigint): PartialDecryption {
  const random = seededRandom('false factors')
  const prefix = `decrypt|${fingerprint}|${pointToHex(multiplySecret(GENERATOR, key))}|`
  const rows = ciphertexts.map((row) =>
    row.map(({ alpha }) => {
      const w = randomScalar(random)
      const commitments = pointsToHex([multiplySecret(GENERATOR, w), multiplySecret(alpha, w).add(GENERATOR)])
      const challenge = hashToScalar(prefix + commitments.join(','))
      const factor = encodePoint(
        multiplySecret(alpha, key).add(multiplySecret(GENERATOR, invert(challenge, ORDER))),
      )
      return { factor, proof: { challenge, response: modOrder(w - key * challenge) } }
    }),
  )
  return {
    factors: rows.map((row) => row.map(({ factor }) => factor)),
    proofs: rows.map((row) => row.map(({ proof }) => proof)),
  }
}

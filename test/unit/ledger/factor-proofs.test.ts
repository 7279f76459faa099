/** One trustee of four, of which three decrypt, publishes false factors with proofs that Belenios accepts. */
import { strict as assert } from 'node:assert'
import { concat } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePartialDecryption } from '../../../core/election/formats/decryption-ssz.ts'
import { encodeLongDecryption } from '../../../core/election/mixnet/bytes.ts'
import { proveFactors } from '../../../core/election/proofs/factor-proof.ts'
import { decodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import type { EncryptedTally } from '../../../core/election/types.ts'
import { recount } from '../../../core/ledger/count/recount.ts'
import { splitMixing, splitProvedDecryption } from '../../../core/ledger/mixing/mixing-work.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { aFalseDecryption } from '../../support/election/false-factors.ts'
import { shareOf } from '../../support/ledger/ceremony-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDecryption,
  anOpenElection,
  anyBeleniosOf,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  restart,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  aShuffle,
  signer,
} from '../../support/ledger/mixing-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'
import { mixedTallyOf } from '../../support/ledger/whole-state.ts'

const CHEAT = 'trustee 3'
const VOTERS = [0, 1, 2]

/**
 * Creates the false decryption, and the best proof of its factors that the trustee can make with its share.
 */
function forge(chain: TestChain, uuid: string, tally: EncryptedTally) {
  const election = anyBeleniosOf(chain, uuid)
  const share = shareOf(recordOf(chain, uuid).draft, electionCeremony(chain.state, uuid)!, CHEAT)
  const random = seededRandom(CHEAT)
  const decryption = aFalseDecryption(election, tally, share, random)
  return { decryption, factorProof: proveFactors(election, tally, decryption.factors, share, random) }
}

/** Holds an election in which all rank Red first, until two trustees have decrypted. */
function aRankingBeforeItsLastDecryption(chain: TestChain, questions = [ALL_TYPES[2]!]): string {
  const uuid = anOpenElection(chain, { draft: { questions, ...thresholdTrustees(4, 3) } })
  const answers = [
    [1, 2, 3],
    [0, 1, 0],
  ].slice(0, questions.length)
  extend(
    chain,
    VOTERS.map((voter) => cast(anAnyBallot(chain, uuid, voter, answers))),
  )
  closeElection(chain, uuid)
  for (const number of [1, 2, 3]) extend(chain, aShuffle(chain, uuid, `trustee ${number}`))
  for (const number of [1, 2]) extend(chain, aLongDecryption(chain, uuid, `trustee ${number}`))
  return uuid
}

describe('T19 a decryption with false factors', () => {
  it('cannot veto a result: it is refused with the name of its trustee, and the fourth one finishes', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { draft: thresholdTrustees(4, 3) })
    extend(
      chain,
      VOTERS.map((voter) => cast(aBallot(beleniosOf(chain, uuid), voter, [[1, 0]]))),
    )
    closeElection(chain, uuid)
    extend(
      chain,
      ['trustee 1', 'trustee 2'].map((name) => aDecryption(chain, uuid, name)),
    )
    const { draft, tally } = recordOf(chain, uuid)
    const { decryption, factorProof } = forge(chain, uuid, unwrap(decodeTally(draft.questions, tally!)))
    const body = {
      kind: 'partialDecryption',
      uuid,
      trustee: keyOf(CHEAT),
      decryption: encodePartialDecryption(decryption),
    } as const
    assertRefused(chain, signed(chain.networkId, body, CHEAT), 'decryption-invalid', 'check', /trustee 3/)
    const proved = signed(chain.networkId, { ...body, factorProof }, CHEAT)
    assertRefused(chain, proved, 'decryption-invalid', 'verify', /trustee 3.*factors/)
    extend(chain, [aDecryption(chain, uuid, 'trustee 4')])
    assert.deepEqual(unwrap(recount(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)), [[3n, 0n]])
  })

  it('cannot choose the rankings: its trustee gets a fault, and the fourth one finishes', () => {
    const chain = aChain()
    const uuid = aRankingBeforeItsLastDecryption(chain)
    const { decryption, factorProof } = forge(chain, uuid, mixedTallyOf(chain.state, uuid)!)
    const whole = encodeLongDecryption(decryption)
    const [unproved] = splitMixing(uuid, keyOf(CHEAT), whole).map(signer(chain, uuid, CHEAT))
    assertRefused(chain, unproved!, 'decryption-invalid', 'check')
    const parts = splitProvedDecryption(uuid, keyOf(CHEAT), concat(whole, factorProof))
    extend(chain, parts.map(signer(chain, uuid, CHEAT)))
    assert.deepEqual(recordOf(chain, uuid).mixing?.faults, [{ owner: 3, kind: 'false-decryption', times: 1 }])
    extend(chain, aLongDecryption(chain, uuid, 'trustee 4'))
    assert.deepEqual(resultOf(recordOf(chain, uuid)), [VOTERS.map(() => [1, 2, 3])])
  })

  it('cannot keep the nodes of an older network from restarting, although it ends the election there', () => {
    const chain = aChainOfVersion(3)
    const uuid = aRankingBeforeItsLastDecryption(chain, [ALL_TYPES[2]!, ALL_TYPES[0]!])
    const whole = encodeLongDecryption(forge(chain, uuid, mixedTallyOf(chain.state, uuid)!).decryption)
    extend(chain, splitMixing(uuid, keyOf(CHEAT), whole).map(signer(chain, uuid, CHEAT)))
    assert.equal(recordOf(chain, uuid).phase, 'abandoned')
    restart(chain)
  })
})

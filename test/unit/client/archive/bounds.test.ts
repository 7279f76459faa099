/** No honest archive is larger than a client accepts. Only growth is compared, not spare room. */

import { strict as assert } from 'node:assert'
import { archiveBounds } from '../../../../client/archive/download-limits.ts'
import { ARCHIVE_PART_BYTES } from '../../../../client/limits.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { PlainAnswer } from '../../../../core/election/ballots/create-ballot.ts'
import { encodePartialDecryption } from '../../../../core/election/formats/decryption-ssz.ts'
import { MAX_TRUSTEES_JSON } from '../../../../core/election/limits.ts'
import { proveFactors } from '../../../../core/election/proofs/factor-proof.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/question-types.ts'
import { decodeTally } from '../../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../../core/election/tally/partial-decryption.ts'
import { MAX_DRAFT_BYTES, MAX_TOTAL_WEIGHT } from '../../../../core/ledger/limits.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { archiveOf, viewOf } from '../../../support/client/certified-peers.ts'
import { shareOf } from '../../../support/ledger/ceremony-builders.ts'
import {
  aChain,
  anOpenElection,
  anyBeleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { aLongDecryption, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'

const question = 'Which?'
const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `name ${i}`)
const first = (count: number): number[] => names(count).map((_, i) => (i === 0 ? 1 : 0))
const lists = (count: number, length: number): readonly [AnyQuestion, PlainAnswer] => [
  {
    type: 'Lists',
    question,
    answers: names(count).map((list) => names(length).map((name) => `${list} ${name}`)),
  },
  names(count).map((_, list) => names(length).map((_, i) => (list === 0 && i < 2 ? 1 : 0))),
]

/** Each with a question, an answer to it, and how often the draft has it. */
const CASES: Readonly<Record<string, readonly [AnyQuestion, PlainAnswer, number]>> = {
  'long lists': [...lists(2, 20), 1],
  'many short lists': [...lists(12, 2), 1],
  'many questions with one list': [...lists(1, 2), 12],
  'any number of many answers': [
    { question, answers: names(24), blank: true, min: 0, max: 24 },
    first(25),
    1,
  ],
  'many questions with blank votes': [
    { question, answers: names(1), blank: true, min: 0, max: 1 },
    [1, 0],
    12,
  ],
  'many short rankings': [{ type: 'NonHomomorphic', question, answers: names(1) }, [255], 12],
  'a long ranking': [{ type: 'NonHomomorphic', question, answers: names(30) }, Array(30).fill(255), 1],
}

function aDecryptionOfSums(chain: TestChain, uuid: string, name: string): readonly Transaction[] {
  const { draft, tally } = recordOf(chain, uuid)
  const election = anyBeleniosOf(chain, uuid)
  const sums = unwrap(decodeTally(draft.questions, tally!))
  const secret = shareOf(draft, electionCeremony(chain.state, uuid)!, name)
  const random = seededRandom(name)
  const partial = createPartialDecryption(election, sums, secret, random)
  const factorProof = proveFactors(election, sums, partial.factors, secret, random)
  const decryption = encodePartialDecryption(partial)
  return [
    signed(
      chain.networkId,
      { kind: 'partialDecryption', uuid, trustee: keyOf(name), decryption, factorProof },
      name,
    ),
  ]
}

describe('the bound on the size of an archive', () => {
  for (const [name, [one, answer, times]] of Object.entries(CASES))
    it(`grows with each ballot, shuffle and decryption by more than the archive, with ${name}`, async () => {
      const chain = aChain()
      const draft = { questions: Array(times).fill(one), ...thresholdTrustees(2, 2) }
      const uuid = anOpenElection(chain, { voters: 2, draft })
      const room = async (): Promise<number> =>
        archiveBounds(recordOf(chain, uuid)).whole - (await archiveOf(viewOf(chain), uuid)).length
      const leavesRoom = async (what: string, act: () => void): Promise<void> => {
        const before = await room()
        act()
        const lacking = before - (await room())
        assert.ok(lacking <= 0, `${what} takes ${lacking} bytes more than the bound gives it`)
      }
      for (const [i, voter] of [0, 1, 1].entries()) {
        const ballot = anAnyBallot(chain, uuid, voter, Array(times).fill(answer), `ballot ${i}`)
        await leavesRoom('a ballot', () => extend(chain, [cast(ballot)]))
      }
      await leavesRoom('the tally', () => closeElection(chain, uuid))
      for (const publish of isNumbers(one) ? [aShuffle, aLongDecryption] : [aDecryptionOfSums])
        for (const trustee of ['trustee 1', 'trustee 2'])
          await leavesRoom(`the work of ${trustee}`, () => extend(chain, publish(chain, uuid, trustee)))
      assert.equal(recordOf(chain, uuid).phase, 'tallied')
    })

  it('has room for the most trustees, a draft in which every byte is escaped, and the greatest weight', () => {
    const { setup, voter } = ARCHIVE_PART_BYTES
    assert.ok(MAX_TRUSTEES_JSON + '\\u0000'.length * MAX_DRAFT_BYTES < setup)
    assert.ok(`"${'0'.repeat(64)},${MAX_TOTAL_WEIGHT}",`.length <= voter)
  })
})

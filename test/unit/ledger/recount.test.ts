/** A client's own count from a record and a ceremony, which a dishonest quorum may have certified. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { recount } from '../../../core/ledger/count/recount.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Ceremony, ElectionRecord } from '../../../core/ledger/types.ts'
import { aVote } from '../../support/ledger/changes.ts'
import {
  aChain,
  aDecryption,
  anOpenElection,
  closeElection,
  extend,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'

describe('a recount', () => {
  const chain = aChain()
  const uuid = anOpenElection(chain)
  extend(chain, [aVote(chain, uuid, 0)])
  closeElection(chain, uuid)
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
  const record = recordOf(chain, uuid)
  const ceremony = electionCeremony(chain.state, uuid)!
  const safeguards = record.safeguards!
  const swapped = <T extends { owner: number }>(both: readonly T[]): T[] =>
    both.map((one) => ({ ...one, owner: 3 - one.owner }))

  it('gives the result of an honest record', () => {
    assert.deepEqual(unwrap(recount(record, ceremony)), [[1n, 0n]])
  })

  const FORGERIES: readonly (readonly [string, RegExp, Partial<ElectionRecord>, Partial<Ceremony>?])[] = [
    ['an unreadable tally', /contradicts itself/, { tally: new Uint8Array(1) }],
    [
      'an unreadable key',
      /contradicts itself/,
      {},
      { mandatory: ceremony.mandatory.with(0, { ...ceremony.mandatory[0]!, key: new Uint8Array(1) }) },
    ],
    [
      'trustees whose keys give another election key',
      /key does not follow/,
      {},
      { mandatory: ceremony.mandatory.with(0, ceremony.mandatory[1]!) },
    ],
    [
      'a decryption by no trustee',
      /3 is unreadable/,
      { decryptions: [{ ...record.decryptions[0]!, owner: 3 }] },
    ],
    ["another trustee's decryption", /does not verify/, { decryptions: swapped(record.decryptions) }],
    [
      "another trustee's proof of factors",
      /false factors/,
      { safeguards: { ...safeguards, factorProofs: swapped(safeguards.factorProofs) } },
    ],
    ['too little weight', /no count up to 0/, { votedWeight: 0n }],
    ['another count', /other counts/, { result: [[1n, 1n]] }],
    ['a further answer', /other counts/, { result: [[1n, 0n, 0n]] }],
    ['a further question', /other counts/, { result: [[1n, 0n], []] }],
  ]
  for (const [what, detail, ofRecord, ofCeremony] of FORGERIES)
    it(`refuses ${what}`, () => {
      const counted = recount({ ...record, ...ofRecord }, { ...ceremony, ...ofCeremony })
      assert.ok(!counted.ok)
      assert.equal(counted.error.code, 'result-wrong')
      assert.match(counted.error.detail, detail)
    })
})

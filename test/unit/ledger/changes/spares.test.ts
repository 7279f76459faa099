import { strict as assert } from 'node:assert'
import { encodeCompanion } from '../../../../core/election/rules/companion.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import { MAX_REMOVALS } from '../../../../core/ledger/limits.ts'
import { eligibleOf, madeChanges } from '../../../../core/ledger/record/course.ts'
import type { PlanChange } from '../../../../core/ledger/types.ts'
import {
  agreed,
  atSecond,
  aVote,
  credentialOf,
  published,
  replacing,
} from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aDecryption,
  aStrike,
  closeElection,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../../support/ledger/rejections.ts'
import { assertImpossible, openWith } from './stage.ts'

const adding = (spare: number): PlanChange => ({
  kind: 'add',
  spare: credentialOf(spare),
  person: keyOf('Ada'),
})
const removing = (voter: number): PlanChange => ({ kind: 'remove', credential: credentialOf(voter) })

function resultOf(chain: TestChain, uuid: string): unknown {
  restart(chain)
  closeElection(chain, uuid)
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
  return recordOf(chain, uuid).result
}

describe('spare codes', () => {
  it('are those that enough registrars have signed with the roll', () => {
    const chain = aChain()
    const draft = aDraftWith({ provisions: { spares: 2 } })
    const signature = published(chain, draft)
    for (const wrong of [[0, 1, 2], [1, 0], [1, 1], [7]])
      assertRefused(chain, signature(1, wrong), 'roll-invalid', 'check')
    extend(chain, [signature(1, [2, 3]), signature(2), signature(3, [2])])
    restart(chain)
    assert.equal(recordOf(chain, draft.uuid).roll, undefined)
    extend(chain, [signature(3, [2, 3], 1)])
    const record = recordOf(chain, draft.uuid)
    assert.deepEqual(record.roll?.signers, [keyOf('registrar 1'), keyOf('registrar 3')])
    assert.deepEqual([record.changes?.unusedSpares, eligibleOf(record)?.voters], [[2, 3], 5])
  })

  it('are not given out after the closing, so a late signature voids no ballot', () => {
    const { chain, uuid } = openWith({ spares: 2 })
    const [first, second] = agreed(chain, uuid, replacing(0, 5))
    extend(chain, [first!, aVote(chain, uuid, 0)])
    extend(chain, [], atSecond(20) - 1)
    assertRefused(chain, second!, 'change-invalid', 'check', /voting has ended|count has begun/)
    extend(chain, [])
    assert.deepEqual([recordOf(chain, uuid).phase, recordOf(chain, uuid).voted], ['decrypting', 1])
  })

  it('are not needed to remove a stolen code with its ballot', () => {
    const { chain, uuid } = openWith({ oneBallot: true })
    extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1, 'No')])
    extend(chain, agreed(chain, uuid, removing(0)))
    assert.deepEqual(resultOf(chain, uuid), [[0n, 1n]])
  })

  it('have a limit', () => {
    const allows = (spares: number): boolean => encodeCompanion({ provisions: { spares } }, QUESTIONS).ok
    assert.deepEqual([0, MAX_SPARES, MAX_SPARES + 1].map(allows), [false, true, false])
  })

  it('T12 cannot vote or be struck off until they are given out, once to each person', () => {
    const { chain, uuid } = openWith({ spares: 2 })
    const [first, second] = agreed(chain, uuid, adding(5))
    assertLastRefused(chain, [first!, aVote(chain, uuid, 5)], 'spare-unused')
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [0, 5]), 'strike-invalid', 'check')
    extend(chain, [first!, second!, aVote(chain, uuid, 5)])
    assertImpossible(chain, uuid, adding(6), /added already/)
    assertImpossible(chain, uuid, replacing(0, 5), /given out already/)
    assertImpossible(chain, uuid, replacing(0, 1), /not an unused spare/)
    assertImpossible(chain, uuid, removing(6), /no voter/)
    assert.equal(eligibleOf(recordOf(chain, uuid))?.voters, 6)
    assert.deepEqual(resultOf(chain, uuid), [[1n, 0n]])
  })

  it("T47 take the thief's ballot out of the result", () => {
    const { chain, uuid } = openWith({ spares: 2 })
    extend(chain, [aVote(chain, uuid, 0, 'No'), aVote(chain, uuid, 1)])
    extend(chain, [...agreed(chain, uuid, replacing(0, 5)), aVote(chain, uuid, 5)])
    restart(chain)
    assertRefused(chain, aVote(chain, uuid, 0), 'revoked', 'check')
    assertImpossible(chain, uuid, replacing(0, 6), /revoked already/)
    assert.deepEqual(resultOf(chain, uuid), [[2n, 0n]])
    const record = recordOf(chain, uuid)
    assert.deepEqual([record.paper?.struck, record.changes?.leftOut, eligibleOf(record)?.voters], [0, 1, 5])
    assert.deepEqual(
      madeChanges(record).map(({ ballots, hadBallot }) => [ballots, hadBallot]),
      [[2, true]],
    )
  })

  for (const named of [0, 5, 6])
    it(`T47 do not escape a paper strike that names the voter's credential ${named}`, () => {
      const { chain, uuid } = openWith({ spares: 2 })
      extend(chain, [aStrike(chain, uuid, 'registrar 1', [0]), ...agreed(chain, uuid, replacing(0, 5))])
      extend(chain, [
        ...agreed(chain, uuid, replacing(5, 6)),
        aVote(chain, uuid, 6),
        aVote(chain, uuid, 1, 'No'),
      ])
      assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [named]), 'already-struck', 'check')
      extend(chain, [aStrike(chain, uuid, 'registrar 2', [named])])
      restart(chain)
      assertRefused(chain, aVote(chain, uuid, 6, 'No'), 'struck-off', 'check')
      assert.deepEqual(resultOf(chain, uuid), [[0n, 1n]])
      const { paper, changes } = recordOf(chain, uuid)
      assert.deepEqual([paper?.named, paper?.struck, paper?.leftOut, changes?.leftOut], [1, 1, 1, 0])
    })

  it('T47 are refused to a voter on paper, even if the request was signed before the strike', () => {
    const { chain, uuid } = openWith({ spares: 2 })
    const [first, second] = agreed(chain, uuid, replacing(0, 5))
    extend(chain, [
      first!,
      aStrike(chain, uuid, 'registrar 1', [0]),
      aStrike(chain, uuid, 'registrar 2', [0]),
    ])
    assertRefused(chain, second!, 'change-invalid', 'check', /on paper/)
    assertImpossible(chain, uuid, removing(0), /on paper/)
  })

  it('T47 do not let a removal void a list of strikes, or make room for a second addition', () => {
    const { chain, uuid } = openWith({ spares: 2 })
    extend(chain, [...agreed(chain, uuid, adding(5)), ...agreed(chain, uuid, removing(5))])
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [0, 5])),
    )
    assert.equal(recordOf(chain, uuid).paper?.struck, 1)
    assertImpossible(chain, uuid, adding(6), /added already/)
  })

  it('keep the weights right, and limit the removals', () => {
    const { chain, uuid } = openWith({ spares: 2 }, [4n, 3n, 1n, 1n, 1n, 4n, 2n])
    assertImpossible(chain, uuid, replacing(0, 6), /another weight/)
    extend(chain, [aVote(chain, uuid, 1)])
    for (const change of [replacing(0, 5), adding(6), removing(1), removing(2)])
      extend(chain, agreed(chain, uuid, change))
    const { reconciliation: _, ...older } = recordOf(chain, uuid)
    assert.match(faultOfChange(older, removing(3), 0) ?? '', /2 removals/)
    const faults = [MAX_REMOVALS - 1, MAX_REMOVALS].map((length) => {
      const changes = { ...older.changes!, made: new Array(length).fill(madeChanges(older).at(-1)) }
      return faultOfChange({ ...recordOf(chain, uuid), changes }, removing(3), 0)
    })
    assert.deepEqual(faults, [undefined, 'the draft allows no more than 2000 removals'])
    assertRefused(chain, aStrike(chain, uuid, 'registrar 1', [1]), 'strike-invalid', 'check')
    const { course, votedWeight } = recordOf(chain, uuid)
    assert.deepEqual([course?.eligible, votedWeight], [{ voters: 4, totalWeight: 8n }, 0n])
  })
})

describe('an election with one ballot only', () => {
  it('T13 refuses a second ballot, in the same block and after a restart', () => {
    const { chain, uuid } = openWith({ oneBallot: true })
    const both = [aVote(chain, uuid, 0), aVote(chain, uuid, 0, 'No')]
    assert.throws(() => extend(chain, both), /already-voted/)
    extend(chain, [both[0]!])
    restart(chain)
    assertRefused(chain, both[0]!, 'ballot-exists', 'check')
    assertRefused(chain, both[1]!, 'already-voted', 'check')
  })
})

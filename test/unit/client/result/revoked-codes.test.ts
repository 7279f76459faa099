/** A code is revoked in one election of a series, and stays valid in another. */
import { strict as assert } from 'node:assert'
import { planSignature } from '../../../../apps/office/acts/cosign.ts'
import { idOf, pendingIn } from '../../../../apps/office/network/queries/request-status.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { addRevokedBallots } from '../../../../client/queries/revoked-codes.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { Act } from '../../../../core/ledger/types.ts'
import { aGroup } from '../../../support/groups.ts'
import { credentialOf, frozenPoll, frozenWith, replacing } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  agreeOn,
  CANCEL,
  castVotes,
  declaring,
  meetingDraft,
  paperDrafts,
  releaseAndCount,
  requestedBy,
} from '../../../support/ledger/endings.ts'
import { aChain, aDraft, extend, recordOf, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar } from '../../../support/office/plans.ts'

const SPARES = [5, 6]
const ONE_SEAT: ElectionRules = { questions: [{ kind: 'seats', seats: 1 }] }
const PROVISIONS = { spares: SPARES.length, release: true } as const

const removing = (voter: number): Act => ({ kind: 'remove', credential: credentialOf(voter) })

async function figuresOf(chain: TestChain, uuid: string) {
  const fetchRecord = async (other: string) => recordOf(chain, other)
  return recordFigures(await addRevokedBallots({}, fetchRecord, recordOf(chain, uuid)))
}

async function revokedIn(chain: TestChain, uuid: string): Promise<number | undefined> {
  return decide(await figuresOf(chain, uuid)).uncertain?.revoked
}

type Step = (ids: { readonly chain: TestChain; readonly here: string; readonly other: string }) => void

/** Holds a motion with three ballots. `other` is the roster. */
function aCountedMotion(steps: Partial<Record<'before' | 'during' | 'after', Step>>, rules?: ElectionRules) {
  const chain = aChain()
  const terms = { closesAt: aDraft().closesAt + 5000 }
  const other = frozenWith(chain, meetingDraft(chain, 0, PROVISIONS, terms), SPARES)
  const here = frozenWith(chain, meetingDraft(chain, 1, { release: true }, {}, rules))
  const ids = { chain, here, other }
  steps.before?.(ids)
  agreeOn(chain, here, { kind: 'open' })
  castVotes(chain, here, 0, 1, 2)
  steps.during?.(ids)
  extend(chain, [], closingOf(recordOf(chain, here)))
  steps.after?.(ids)
  releaseAndCount(chain, here)
  return ids
}

/** Corrects the first of two papers. Its copy, which is `here`, votes after the `other` paper has closed. */
function aCountedCopy(steps: Partial<Record<'drafted' | 'open' | 'late', Step>>) {
  const chain = aChain()
  const [original = '', other = ''] = frozenPoll(chain, paperDrafts(chain, PROVISIONS), SPARES)
  const { opensAt, closesAt } = recordOf(chain, other).draft
  extend(chain, [], opensAt)
  castVotes(chain, other, 0, 1, 2)
  agreeOn(chain, original, CANCEL)
  const terms = { uuid: 'CorrectedCopy1', opensAt: opensAt + 2000, closesAt: closesAt + 2000 }
  const here = frozenWith(chain, aDraftWith({ corrects: original, provisions: PROVISIONS }, terms), SPARES)
  const ids = { chain, here, other }
  steps.drafted?.(ids)
  extend(chain, [], terms.opensAt)
  castVotes(chain, here, 0, 1, 2)
  steps.open?.(ids)
  extend(chain, [], closesAt)
  steps.late?.(ids)
  extend(chain, [], terms.closesAt)
  releaseAndCount(chain, here, other)
  return ids
}

const inOther =
  (act: Act): Step =>
  ({ chain, other }) =>
    agreeOn(chain, other, act)
const inHere =
  (act: Act): Step =>
  ({ chain, here }) =>
    agreeOn(chain, here, act)

describe('a code that is revoked on the roster', () => {
  it('is an uncertain ballot of a motion that has opened, and is not counted', async () => {
    const counts = []
    for (const when of ['before', 'during', 'after'] as const)
      for (const act of [removing(0), replacing(0, 5)]) {
        const { chain, here } = aCountedMotion({ [when]: inOther(act) })
        counts.push(await revokedIn(chain, here))
      }

    assert.deepEqual(counts, [undefined, undefined, 1, 1, 1, 1])
  })

  it('is none of a motion that is counted', async () => {
    const { chain, here, other } = aCountedMotion({})
    agreeOn(chain, other, removing(0))

    assert.equal(await revokedIn(chain, here), undefined)
  })

  it('is none if the motion has removed its ballot, too', async () => {
    const { chain, here } = aCountedMotion({ during: inOther(removing(0)), after: inHere(removing(0)) })

    assert.equal(await revokedIn(chain, here), undefined)
  })

  it('withholds only a verdict or quorum that its ballot could have turned', async () => {
    const { chain, here } = aCountedMotion({ during: inOther(removing(0)) })
    const figures = await figuresOf(chain, here)
    const statusOf = (result: readonly bigint[], needs: number): string => {
      const rules: ElectionRules = {
        questions: [{ kind: 'seats', seats: 1 }],
        quorum: { counts: 'people', needs },
      }
      return decide({ ...figures, rules, result: [result] }).questions[0]!.verdict.status
    }

    assert.deepEqual(
      [statusOf([3n, 0n], 2), statusOf([2n, 1n], 2), statusOf([3n, 0n], 3)],
      ['elected', 'withheld', 'withheld'],
    )
  })

  it('is accepted by any declaration, also by one of release 0.8, which does not say so', async () => {
    const removeAll: Step = ({ chain, other }) => {
      for (const voter of [0, 1, 2]) agreeOn(chain, other, removing(voter))
    }
    const { chain, here } = aCountedMotion({ during: removeAll }, ONE_SEAT)
    extend(chain, [requestedBy(chain, 'registrar 1', here, declaring())])
    const record = await addRevokedBallots({}, async (uuid) => recordOf(chain, uuid), recordOf(chain, here))

    await atTimeOf(chain, () => {
      const { problems } = planSignature(aGroup([record]), idOf(pendingIn(record)[0]!), registrar(2))
      assert.deepEqual(
        problems.map(({ code }) => code),
        ['declares-difference'],
      )
    })
  })

  it('leaves a declared result as it is', async () => {
    const { chain, here } = aCountedMotion({ during: inOther(removing(0)) })
    agreeOn(chain, here, declaring())

    assert.deepEqual(await figuresOf(chain, here), recordFigures(recordOf(chain, here)))
  })
})

describe('a code that is revoked while a ballot paper is corrected', () => {
  const both: Step = ({ chain, here, other }) => agreeOn(chain, [here, other], replacing(3, 5))
  const early = inOther(replacing(0, 5))
  for (const [title, steps, counts] of [
    ['on both papers', { drafted: both }, [undefined, undefined]],
    ['only on the other paper, before the copy opens', { drafted: early }, [1, undefined]],
    [
      'there, and later on the copy',
      { drafted: early, open: inHere(replacing(0, 5)) },
      [undefined, undefined],
    ],
    [
      'there, and on the copy after the other closing',
      { drafted: early, late: inHere(replacing(0, 5)) },
      [undefined, undefined],
    ],
    [
      'with its ballot on the copy, after the other closing',
      { late: inHere(replacing(0, 5)) },
      [undefined, 1],
    ],
    [
      'without a ballot on the copy, after the other closing',
      { late: inHere(replacing(3, 5)) },
      [undefined, undefined],
    ],
  ] as const)
    it(`has ${counts.some(Boolean) ? 'an' : 'no'} uncertain ballot if it is replaced ${title}`, async () => {
      const { chain, here, other } = aCountedCopy(steps)

      assert.deepEqual([await revokedIn(chain, here), await revokedIn(chain, other)], counts)
    })
})

/** The table of default terms: how a draft departs from it, what a copy keeps, and which id a repeated file has. */

import { strict as assert } from 'node:assert'
import { type PlanContext, planPublication } from '../../../../apps/office/acts/draft/plan.ts'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { pollCopyOf } from '../../../../apps/office/importing/drafts/copy.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { deriveUuid } from '../../../../apps/office/importing/drafts/exchange-drafts.ts'
import { planPapers } from '../../../../apps/office/importing/drafts/papers-file.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { foundersOf } from '../../../../apps/office/network/party-names.ts'
import { countUsualSpares } from '../../../../apps/office/register/codes/spare-lines.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import { agreeOn, CANCEL } from '../../../support/ledger/endings.ts'
import {
  aChain,
  aGenesis,
  aTrustee,
  extend,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext, BARE_TERMS } from '../../../support/office/publication.ts'

const RANKING = { question: 'Chair', answers: ['Adler', 'Zorn'], method: 'instant-runoff' }
const CHOICE = { question: 'Build it?', answers: ['Yes', 'No'], min: 1, max: 1 }
const TIMES = { opensAt: '+10d', closesAt: '+12d' }
const FILE = { name: 'Club', questions: [RANKING], ...TIMES }
const BARE = { ...FILE, ...BARE_TERMS, questions: [{ ...RANKING, lot: false }] }

const aTown = (registrars = 2): TestChain =>
  aChain(aGenesis({ registrars, trustees: [aTrustee('validator 1')] }))

function contextOf(chain: TestChain, records: readonly ElectionRecord[] = []): PlanContext {
  const findRecord = async (uuid: string) => records.find(({ draft }) => draft.uuid === uuid)
  return { ...aPlanContext(chain, Date.parse('2090-03-01')), findRecord }
}

async function draftsOf(file: object, context = contextOf(aTown())): Promise<readonly AccompaniedDraft[]> {
  return unwrap(await planPublication(file, context)).content.drafts
}

function publish(chain: TestChain, drafts: readonly AccompaniedDraft[]): readonly ElectionRecord[] {
  for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
  return drafts.map(({ uuid }) => recordOf(chain, uuid))
}

const provisionsIn = ([draft]: readonly AccompaniedDraft[]): Provisions =>
  provisionsOf({ ...draft!, draft: draft! })
const hasLot = (drafts: readonly AccompaniedDraft[]): boolean =>
  drafts.flatMap(({ questions }) => questions.filter(isNumbers)).some((asked) => statedMethod(asked)?.hasLot)

describe('the default terms of a draft', () => {
  it('are all gone if the draft writes the unsafe values down', async () => {
    const drafts = await draftsOf(BARE)
    assert.deepEqual([provisionsIn(drafts), hasLot(drafts)], [{}, false])
  })

  it('make the count wait for paper totals, unless the draft has another end', async () => {
    const files = [
      [{ paper: true }, true],
      [{ votingOnPaper: true }, true],
      [{ paperPlace: 'Town hall' }, true],
      [{ paper: true, reconcile: false }, undefined],
      [{ paper: true, release: false }, undefined],
      [{ paper: true, releaseWithin: '3d' }, undefined],
    ] as const
    for (const [more, expected] of files) {
      const { paper, reconcile } = provisionsIn(await draftsOf({ ...FILE, ...more }))
      assert.deepEqual([paper, reconcile], [true, expected], JSON.stringify(more))
    }
  })

  it('include no wait for a poll or unequal weights', async () => {
    const weighted = { ...contextOf(aTown()), hasUnequalWeights: true }
    for (const file of [FILE, { ...FILE, electorates: ['North', 'South'] }])
      assert.equal(provisionsIn(await draftsOf(file, weighted)).release, undefined)
  })

  it('keep the wait of protocol version 6 if a run of that time is finished or repeated', async () => {
    const papers = [CHOICE, RANKING].map((asked) => ({ name: asked.question, questions: [asked] }))
    for (const file of [
      FILE,
      { ...FILE, electorates: ['North', 'South'] },
      { name: 'Day', papers, ...TIMES },
    ]) {
      const chain = aChain(aGenesis({ protocolVersion: 6, trustees: [aTrustee('validator 1')] }))
      const refused = await planPublication(file, { ...contextOf(chain), version: 6 })
      assert.equal(refused.ok || refused.error.code, 'wrong-version')

      const provisions = { release: true, releaseMs: 7 * 86_400_000 } as const
      const drafts = await draftsOf(file, { ...contextOf(chain), provisions })
      assert.equal(provisionsIn(drafts).releaseMs, provisions.releaseMs)
      const context = contextOf(chain, publish(chain, drafts.slice(0, 1)))
      for (const version of [6, 7]) assert.deepEqual(await draftsOf(file, { ...context, version }), drafts)
    }
  })

  it('give way to countEveryBallot, which accepts rare weights and allows no minimum', async () => {
    const list = unwrap(readVoterList(utf8('name,weight\nAda,1\nBen,1\nCy,9\n')))
    const planWith = (more: object) => planPublication({ ...FILE, ...more }, { ...contextOf(aTown()), list })
    const [usual, counted] = [unwrap(await planWith({})), unwrap(await planWith({ countEveryBallot: true }))]
    assert.match(textOf(usual.problems.find(({ code }) => code === 'weights')!.message), /must accept this/)
    assert.equal(counted.problems.find(({ code }) => code === 'weights')?.isAdvisory, true)
    assert.equal(provisionsIn(counted.content.drafts).leastBallots, undefined)
    assert.ok(!(await planWith({ countEveryBallot: true, leastBallots: 5 })).ok)
  })

  it('have a lot on each ballot paper, but none beside an order for ties', async () => {
    const papers = [CHOICE, RANKING].map((asked) => ({ name: asked.question, questions: [asked] }))
    assert.ok(hasLot(await draftsOf({ name: 'Town day', papers, ...TIMES })))
    assert.ok(!hasLot(await draftsOf({ ...FILE, questions: [{ ...RANKING, tieOrder: ['Zorn', 'Adler'] }] })))
  })

  it('name a maker only among several registrars', async () => {
    assert.equal(provisionsIn(await draftsOf(FILE, contextOf(aTown(1)))).maker, undefined)
    assert.equal(provisionsIn(await draftsOf({ ...FILE, registrars: ['registrar 2'] })).maker, undefined)
    const electorates = [{ name: 'North', registrars: ['registrar 2'] }, 'South']
    assert.equal(provisionsIn(await draftsOf({ ...FILE, electorates })).maker, true)
  })

  it('refuse log-ins with spares, or with a quorum of an unknown number of people', async () => {
    for (const more of [{ spares: 5 }, { maker: true }, { quorum: 'at least 1/2 of eligible voters' }]) {
      const plan = await planPublication({ ...FILE, logIn: true, ...more }, contextOf(aTown()))
      assert.equal(plan.ok || plan.error.code, 'draft-invalid', JSON.stringify(more))
    }
  })

  it("are those of the original in a correction, and in a poll's copy", async () => {
    for (const file of [BARE, { ...FILE, paper: true, leastBallots: 7, spares: 9 }]) {
      const chain = aTown()
      const drafts = await draftsOf(file)
      const { uuid } = publish(chain, drafts)[0]!.draft
      agreeOn(chain, uuid, CANCEL)
      const record = recordOf(chain, uuid)

      const electorates = ['North', 'South'].map((name) => ({ name, record }))
      const copies = [
        { ...FILE, uuid: 'Second1Bridge2', corrects: uuid },
        pollCopyOf('Club', electorates, foundersOf(chain)),
      ]
      for (const copy of copies) {
        const copied = await draftsOf(copy, contextOf(chain, [record]))
        assert.deepEqual([provisionsIn(copied), hasLot(copied)], [provisionsIn(drafts), hasLot(drafts)])
      }
    }
  })

  it('leave a file the elections that it has without them, even if only some are published', async () => {
    const chain = aTown()
    const context = contextOf(chain)
    const papers = [CHOICE, RANKING].map((asked) => ({ name: asked.question, questions: [asked] }))
    const uuid = 'Second1Bridge2'
    const earlier = [
      [
        { name: 'Town day', papers, ...TIMES },
        unwrap(planPapers({ name: 'Town day', papers, ...TIMES }, context, context)).drafts,
      ],
      [{ ...FILE, uuid }, await draftsOf({ ...BARE, uuid })],
    ] as const

    for (const [file, drafts] of earlier) {
      assert.notDeepEqual(await draftsOf(file), drafts)
      assert.deepEqual(await draftsOf(file, contextOf(chain, publish(chain, drafts.slice(0, 1)))), drafts)
    }
  })

  it('do not change the id of a file with an exchange, whatever its list of voters is', async () => {
    const chain = aTown()
    const file = { ...FILE, questions: [{ ...CHOICE, seats: 1 }], exchange: true }
    const listing = (voters: number, records: readonly ElectionRecord[] = []): PlanContext => ({
      ...contextOf(chain, records),
      listed: voters > 0 ? Array.from({ length: voters }, () => 1n) : undefined,
    })
    const idsOf = async (json: object): Promise<ReadonlySet<string>> =>
      new Set(await Promise.all([0, 240, 239].map(async (n) => (await draftsOf(json, listing(n)))[0]!.uuid)))

    const { exchange: _, ...plain } = file
    const asWritten = deriveUuid(unwrap(readDraft(plain, listing(0))), {}, listing(0))
    assert.deepEqual(await idsOf(file), new Set([asWritten]))
    // This file needs the default of `latestClosing`.
    assert.equal((await idsOf({ ...file, reopenWithin: '2h' })).size, 1)

    const drafts = await draftsOf(file, listing(240))
    assert.notDeepEqual(await draftsOf(file, listing(239)), drafts)
    const records = publish(chain, drafts)
    for (const voters of [0, 239]) assert.deepEqual(await draftsOf(file, listing(voters, records)), drafts)
  })

  it('do not change the ids of ballot papers', async () => {
    const context = contextOf(aTown())
    const papers = [CHOICE, RANKING].map((asked) => ({ name: asked.question, questions: [asked] }))
    const file = { name: 'Town day', papers, ...TIMES }
    const { id } = unwrap(planPapers(file, context, context))
    assert.equal(unwrap(await planPublication(file, context)).papers?.id, id)
  })

  it('leave a poll its id when the network gets a second registrar', async () => {
    const chain = aTown()
    const poll = { ...FILE, electorates: ['North', 'South'] }
    const records = publish(chain, await draftsOf({ ...poll, maker: false }))
    assert.equal((await draftsOf(poll, contextOf(chain, records)))[0]!.uuid, records[0]!.draft.uuid)
  })

  it('give a roll one spare for 20 voters and one of each weight, within the limits', () => {
    const equal = (length: number) => Array.from({ length }, () => ({ weight: 1n }))
    const sizes = [1, 100, 101, 40_001].map((size) => countUsualSpares(equal(size), false))
    assert.deepEqual(sizes, [5, 5, 6, MAX_SPARES])
    assert.equal(countUsualSpares(equal(12), true), 20)
    assert.equal(
      countUsualSpares(
        equal(9).map((_, i) => ({ weight: BigInt(i + 1) })),
        false,
      ),
      9,
    )
  })
})

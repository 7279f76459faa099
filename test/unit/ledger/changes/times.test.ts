import { strict as assert } from 'node:assert'
import type { ElectionSeries } from '../../../../core/election/rules/provisions.ts'
import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import { CLOSING_NOTICE_MS, MAX_MOVES, MAX_STANDSTILLS } from '../../../../core/ledger/limits.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { memberUuid, memberUuids, seriesId } from '../../../../core/ledger/record/series.ts'
import { pollDrafts } from '../../../../core/ledger/record/verify-poll.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { PlanChange } from '../../../../core/ledger/types.ts'
import {
  agreed,
  atSecond,
  aVote,
  frozenPoll,
  frozenWith,
  published,
  RANGE,
  replacing,
} from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aStrike,
  extend,
  inputsOf,
  keyOf,
  recordOf,
  restart,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../../support/ledger/plain-transactions.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { assertImpossible, openInVersion4, openWith } from './stage.ts'

const moving = (from: number, to: number): PlanChange => ({
  kind: 'move',
  from: atSecond(from),
  to: atSecond(to),
})

function phaseAt(chain: TestChain, uuid: string, second: number): string {
  extend(chain, [], atSecond(second))
  const { phase, course } = recordOf(chain, uuid)
  return course?.heldUntil === undefined ? phase : 'held'
}

/**
 * Adds a block with a signature under a void request. Version 4 takes it, and later versions may refuse it.
 */
function offer(chain: TestChain, signature: Transaction, time = chain.state.head.time + 100): void {
  const { rejected } = buildBlock(chain.state, [signature], time, inputsOf(chain, []))
  extend(chain, rejected.length === 0 ? [signature] : [], time)
}

describe('the closing', () => {
  it('moves within the range of the draft', () => {
    const { chain, uuid } = openWith({ closing: RANGE })
    assertImpossible(chain, uuid, moving(20, 301), /latest/)
    assertImpossible(chain, uuid, moving(20, 13), /earliest/)
    extend(chain, agreed(chain, uuid, moving(20, 30)))
    assertImpossible(chain, uuid, moving(20, 25), /has moved/)
    extend(chain, [aVote(chain, uuid, 0)], atSecond(25))
    assert.equal(phaseAt(chain, uuid, 30), 'decrypting')
    assertImpossible(chain, uuid, moving(30, 40), /count has begun/)
  })

  it('T46 is not moved again by old signatures, and only so often', () => {
    const { chain, uuid } = openWith({ closing: RANGE })
    const later = agreed(chain, uuid, moving(20, 100))
    extend(chain, [...later, ...agreed(chain, uuid, moving(100, 20))])
    assertRefused(chain, later[0]!, 'change-invalid', 'check', /has been made/)
    for (let i = 0; i < MAX_MOVES - 2; i++) extend(chain, agreed(chain, uuid, moving(20 + i, 21 + i)))
    assertImpossible(chain, uuid, moving(18 + MAX_MOVES, 200), /32 times/)
  })

  it('T46 is not moved by a request that was half signed before another move', () => {
    for (const { chain, uuid } of [openInVersion4({ closing: RANGE }), openWith({ closing: RANGE })]) {
      const [first, second] = agreed(chain, uuid, moving(20, 200))
      extend(chain, [
        first!,
        ...agreed(chain, uuid, moving(20, 100)),
        ...agreed(chain, uuid, moving(100, 20)),
      ])
      offer(chain, second!)
      assert.equal(closingOf(recordOf(chain, uuid)), atSecond(20))
    }
  })

  it('T48 comes early only if enough ballots hide each other', () => {
    const { chain, uuid } = openWith({ closing: RANGE })
    extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1)], atSecond(14))
    assertImpossible(chain, uuid, { kind: 'close' }, /needs 3 ballots/)
    assertImpossible(chain, uuid, moving(20, 18), /needs 3 ballots/)
    extend(chain, [aVote(chain, uuid, 2)])
    extend(chain, [...agreed(chain, uuid, { kind: 'close' }), aVote(chain, uuid, 3)], atSecond(15))
    assert.equal(closingOf(recordOf(chain, uuid)), atSecond(15) + CLOSING_NOTICE_MS)
    assert.equal(phaseAt(chain, uuid, 16), 'decrypting')
  })

  it('T46 is not brought forward by a request from before an extension or a standstill', () => {
    for (const [isExtended, version] of [
      [true, 4],
      [false, 4],
      [true, 5],
      [false, 5],
    ] as const) {
      const { chain, uuid } = openWith({ closing: RANGE }, undefined, aChainOfVersion(version))
      const [first, second] = agreed(chain, uuid, { kind: 'close' })
      extend(
        chain,
        [0, 1, 2].map((voter) => aVote(chain, uuid, voter)),
        atSecond(14),
      )
      extend(chain, [first!])
      if (isExtended) extend(chain, agreed(chain, uuid, moving(20, 200)))
      offer(chain, second!, atSecond(isExtended ? 15 : 100))
      assert.equal(phaseAt(chain, uuid, 102), isExtended ? 'open' : 'held')
    }
  })

  it('T46 is not brought forward after an outage that a rest would hide', () => {
    const chain = aChain()
    const closing = { ...RANGE, latest: atSecond(9000) }
    const uuid = frozenWith(chain, aDraftWith({ provisions: { closing } }, { closesAt: atSecond(9000) }))
    const [first, second] = agreed(chain, uuid, { kind: 'close' })
    const votes = [0, 1, 2].map((voter) => aVote(chain, uuid, voter))
    extend(chain, votes, atSecond(14))
    extend(chain, [first!], atSecond(200))
    extend(chain, [second!], atSecond(700))
    assert.equal(closingOf(recordOf(chain, uuid)), atSecond(9000))
    extend(chain, [], atSecond(3600))
    assert.equal(restsUntil(chain.state), atSecond(4200))
  })

  it('must lie in its range', () => {
    const chain = aChain()
    for (const wrong of [
      { earliest: atSecond(21) },
      { latest: atSecond(19) },
      { earliest: atSecond(10) },
      { latest: 2 ** 52 },
    ])
      assertRefused(
        chain,
        draftBy(chain, aDraftWith({ provisions: { closing: { ...RANGE, ...wrong } } })),
        'draft-invalid',
        'check',
        /closing/,
      )
  })
})

describe('a standstill', () => {
  it('T48 over the closing holds the count, so that registrars can reopen, in version 4', () => {
    const { chain, uuid } = openInVersion4({ closing: RANGE })
    assert.equal(phaseAt(chain, uuid, 100), 'held')
    restart(chain)
    assertImpossible(chain, uuid, replacing(0, 5), /reopen it first/)
    assertRefused(chain, aVote(chain, uuid, 0), 'not-open', 'check')
    assertRefused(chain, aDecryption(chain, uuid, 'validator 1'), 'wrong-phase', 'check')
    assertRefused(
      chain,
      aPaperCount(chain, uuid, 'registrar 1', { ballots: 1, counts: [[1n, 0n]] }),
      'wrong-phase',
      'check',
    )
    extend(chain, [aStrike(chain, uuid, 'registrar 1', [1])])
    extend(chain, [...agreed(chain, uuid, moving(20, 105)), aVote(chain, uuid, 0)])
    assert.equal(phaseAt(chain, uuid, 105), 'decrypting')
    assert.deepEqual(recordOf(chain, uuid).changes?.standstills, [{ from: atSecond(10), to: atSecond(100) }])
  })

  it('holds the count for the stated time, also if it ends just before the closing', () => {
    for (const { chain, uuid } of [openInVersion4({ closing: RANGE }), openWith({ closing: RANGE })]) {
      extend(chain, agreed(chain, uuid, moving(20, 101)))
      assert.deepEqual(
        [100, 101, 109, 110].map((second) => phaseAt(chain, uuid, second)),
        ['open', 'held', 'held', 'decrypting'],
      )
    }
  })

  it('does not hold the count once registrars decide against reopening, in version 4', () => {
    const { chain, uuid } = openInVersion4({ closing: RANGE })
    extend(chain, agreed(chain, uuid, { kind: 'close' }), atSecond(100))
    assert.equal(phaseAt(chain, uuid, 101), 'decrypting')
    assert.equal(closingOf(recordOf(chain, uuid)), atSecond(20))
  })

  it('is only noted if the closing is fixed, or the latest closing has passed, in version 4', () => {
    for (const { chain, uuid } of [openInVersion4({}), openInVersion4({ closing: RANGE })]) {
      assert.equal(phaseAt(chain, uuid, 300), 'decrypting')
      assert.equal(recordOf(chain, uuid).changes?.standstills.length, 1)
    }
  })

  it('displaces the shortest one from a full list', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { draft: { closesAt: atSecond(1_000_000) } })
    for (let i = 0; i <= MAX_STANDSTILLS; i++)
      extend(chain, [], (restsUntil(chain.state) ?? chain.state.head.time) + (i === 9 ? 20_000 : 30_000))
    const { standstills, unlistedStandstills } = recordOf(chain, uuid).changes!
    assert.equal(standstills.filter(({ from, to }) => to - from === 30_000).length, MAX_STANDSTILLS)
    assert.equal(unlistedStandstills, 1)
  })
})

const NAMED = { name: 'Town', nonce: aDraft().uuid }
const PAPERS: ElectionSeries = { kind: 'papers', ...NAMED, papers: ['Mayor', 'Council'] }
const MEETING: ElectionSeries = { kind: 'meeting', ...NAMED, motions: 128 }

function aMember(chain: TestChain, series: ElectionSeries, number: number): ReturnType<typeof aDraftWith> {
  const uuid = memberUuid(seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series), number)
  return series.kind === 'papers'
    ? aDraftWith({ series, provisions: { closing: RANGE } }, { uuid, name: series.papers[number] ?? 'More' })
    : aDraftWith({ series, provisions: { opensByHand: true } }, { uuid })
}

describe('elections that belong together', () => {
  for (const [kind, version] of [
    ['poll', 4],
    ['series', 4],
    ['poll', 5],
    ['series', 5],
  ] as const)
    it(`T48 are not counted while another one of their ${kind} takes ballots, in version ${version}`, () => {
      const chain = aChainOfVersion(version)
      const draft = aDraftWith({ provisions: { closing: RANGE } })
      const poll = pollDrafts(
        chain.networkId,
        keyOf('administrator 1'),
        { poll: 'Bridge', electorates: ['North', 'South'] },
        [draft, draft],
      )
      const drafts = kind === 'poll' ? poll.drafts : [0, 1].map((number) => aMember(chain, PAPERS, number))
      const [first, second] = frozenPoll(chain, drafts)
      extend(chain, agreed(chain, second!, moving(20, 30)), atSecond(10))
      assert.deepEqual(
        [20, 29, 30].map((time) => phaseAt(chain, first!, time)),
        ['held', 'held', 'decrypting'],
      )
      assert.equal(recordOf(chain, second!).phase, 'decrypting')
    })

  it('T48 include a corrected paper, which waits for the others', () => {
    for (const chain of [aChainOfVersion(4), aChain()]) {
      const [first, second] = [0, 1].map((number) => frozenWith(chain, aMember(chain, PAPERS, number)))
      extend(chain, [...agreed(chain, first!, { kind: 'cancel' }), ...agreed(chain, second!, moving(20, 30))])
      const copy = frozenWith(chain, aDraftWith({ corrects: first!, provisions: { closing: RANGE } }))
      assert.deepEqual(
        [10, 20, 30].map((time) => phaseAt(chain, copy, time)),
        ['open', 'held', 'decrypting'],
      )
    }
  })

  it('T49 cannot be joined by a draft with other officers, or one that the series does not list', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const paper = aMember(chain, PAPERS, 1)
    extend(chain, [draftBy(chain, aMember(chain, PAPERS, 0))])
    const others = [
      { ...paper, closesAt: atSecond(19) },
      { ...paper, registrarThreshold: 1 },
      { ...paper, mandatoryTrustees: paper.mandatoryTrustees.slice(1) },
      { ...paper, name: 'Other' },
      aMember(chain, PAPERS, 2),
      aDraft({ uuid: paper.uuid }),
      aDraft({ uuid: paper.uuid.slice(0, -2) }),
    ]
    for (const other of others)
      assertRefused(chain, draftBy(chain, other), 'draft-invalid', 'check', /series/)
    const { companion, ...draft } = paper
    const foreign = signed(
      chain.networkId,
      { kind: 'draft', draft, companion, administrator: keyOf('administrator 2') },
      'administrator 2',
    )
    assertRefused(chain, foreign, 'draft-invalid', 'check', /series/)
  })

  it('have uuids that differ on a disk that ignores case', () => {
    assert.equal(new Set(memberUuids('Set', MEETING).map((uuid) => uuid.toLowerCase())).size, 129)
  })

  it('open by hand in a meeting, in which the roll may be signed after the deadline for the key', () => {
    const chain = aChain()
    const motion = aMember(chain, MEETING, 1)
    assertRefused(chain, draftBy(chain, motion), 'draft-invalid', 'check', /in order/)
    const roster = frozenWith(chain, aMember(chain, MEETING, 0))
    const signature = published(chain, motion)
    assertImpossible(chain, roster, { kind: 'open' }, /only holds the roll/)
    assertImpossible(chain, motion.uuid, { kind: 'open' }, /lacks/)
    extend(chain, [signature(1), signature(2)], atSecond(12))
    assertRefused(chain, aVote(chain, motion.uuid, 0), 'not-open', 'check')
    extend(
      chain,
      [...agreed(chain, motion.uuid, { kind: 'open' }), aVote(chain, motion.uuid, 0)],
      atSecond(13),
    )
    restart(chain)
    assert.deepEqual(recordOf(chain, motion.uuid).course, { openedAt: atSecond(13) })
    assert.equal(phaseAt(chain, roster, 20), 'abandoned')
  })
})

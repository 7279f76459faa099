import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { maxFaulty, quorum } from '../../../../consensus/quorum.ts'
import { BLOCK_PATIENCE_MS, COUNT_PATIENCE_MS } from '../../../../node/safety/limits.ts'
import { decide, type Facts, type NodeFacts, type RuleName } from '../../../../node/safety/rules.ts'
import {
  aNode,
  COUNT,
  FATES,
  type Fate,
  type Harm,
  HOUR_MS,
  hasLastBlocks,
  listHarms,
  MINUTE_MS,
  type Outage,
  type Plan,
  startMsOf,
} from './outage-model.ts'

const LATE_MS = [1000, 40_000, 10 * MINUTE_MS, 2 * HOUR_MS]
const PLANS: readonly Plan[] = FATES.flatMap((fate) =>
  (fate === 'off' ? [false] : [false, true]).map((isClockWrong) => ({ fate, isClockWrong })),
)

/** The rules treat all validators alike, so their order does not matter. */
function combine(n: number, from = 0): readonly (readonly Plan[])[] {
  if (n === 0) return [[]]
  return PLANS.slice(from).flatMap((plan, index) =>
    combine(n - 1, from + index).map((rest) => [plan, ...rest]),
  )
}

const countOf = (plans: readonly Plan[], ...fates: Fate[]): number =>
  plans.filter(({ fate }) => fates.includes(fate)).length
const machinesOf = ({ validators, copy }: Outage): readonly Plan[] =>
  copy ? [...validators, copy] : validators

const OUTAGES: readonly Outage[] = [1, 2, 3, 4]
  .flatMap((n) => combine(n))
  // The last blocks needed a quorum, and the first count needed the copy.
  .filter((validators) => validators.length - countOf(validators, 'behind') >= quorum(validators.length))
  .flatMap((validators) => {
    const copies = validators.length === 1 ? PLANS.filter(({ fate }) => fate !== 'behind') : []
    return [undefined, ...copies].map((copy) => ({ validators, copy, lateMs: 0 }))
  })
  .flatMap((outage) =>
    countOf(machinesOf(outage), 'late') > 0 ? LATE_MS.map((lateMs) => ({ ...outage, lateMs })) : outage,
  )

function isWithinModel(outage: Outage): boolean {
  const faulty = machinesOf(outage).filter(
    ({ fate, isClockWrong }) => isClockWrong || ['snapshot', 'cold', 'restored', 'off'].includes(fate),
  )
  return faulty.length <= maxFaulty(outage.validators.length)
}

/** Returns when the first machine with the last blocks starts. */
function lastBlocksMs(outage: Outage): number {
  return Math.min(
    ...machinesOf(outage)
      .filter(hasLastBlocks)
      .map((plan) => startMsOf(plan, outage)),
  )
}

const isAlone = ({ validators }: Outage): boolean => validators.length === 1
const hasNoNewCopy = ({ copy }: Outage): boolean => copy === undefined || !hasLastBlocks(copy)
const countShutDown = ({ validators }: Outage): number => countOf(validators, 'cold', 'behind')

/** What can happen beyond the fault model, in the words of docs/security/risks.md. */
const RISKS: readonly (readonly [Harm, string, (outage: Outage) => boolean])[] = [
  [
    'fork',
    'Several validators sign a second chain if no node with the last blocks answers within two minutes.',
    (outage) => !isAlone(outage) && lastBlocksMs(outage) > 2 * MINUTE_MS,
  ],
  [
    'fork',
    'They wait only three seconds if a quorum has old disks of machines that were shut down.',
    (outage) =>
      !isAlone(outage) &&
      countShutDown(outage) >= quorum(outage.validators.length) &&
      lastBlocksMs(outage) > 3000,
  ],
  [
    'second tally',
    'Their trustees count again on that chain if no such node answers within an hour.',
    (outage) => !isAlone(outage) && lastBlocksMs(outage) > HOUR_MS,
  ],
  [
    'second tally',
    'They count again at once if enough of them have old disks of machines that were shut down.',
    (outage) => !isAlone(outage) && 2 * countShutDown(outage) >= outage.validators.length,
  ],
  [
    'fork',
    'The only validator signs a second chain if it has no live copy with the last blocks.',
    (outage) => isAlone(outage) && hasNoNewCopy(outage),
  ],
  ['second tally', 'Its trustee then counts again.', (outage) => isAlone(outage) && hasNoNewCopy(outage)],
  [
    'confirmed fork',
    'Operators lose the last blocks if they confirm an older one while no node with the last blocks runs.',
    (outage) => lastBlocksMs(outage) === Number.POSITIVE_INFINITY,
  ],
  [
    'early closing',
    'An election closes early if the clocks of a quorum are wrong alike.',
    ({ validators }) =>
      validators.filter(({ isClockWrong }) => isClockWrong).length >= quorum(validators.length),
  ],
  ['operator', 'Blocks or a count wait for an operator.', () => true],
]

function describeOutage(outage: Outage): string {
  const words = machinesOf(outage).map(
    ({ fate, isClockWrong }) => `${fate}${isClockWrong ? ' (wrong clock)' : ''}`,
  )
  return `${words.join(', ')}${outage.copy ? ' as the copy' : ''}; late by ${outage.lateMs} ms`
}

describe('T31 the rules for signing and decrypting, after each outage of one to four validators', () => {
  let harms: ReadonlyMap<Outage, ReadonlySet<Harm>>
  before(() => {
    harms = new Map(OUTAGES.map((outage) => [outage, listHarms(outage)]))
  })

  it('allow no fork, no second tally and no wait for an operator within the fault model', () => {
    for (const outage of OUTAGES.filter(isWithinModel))
      assert.deepEqual([...harms.get(outage)!], [], describeOutage(outage))
  })

  it('allow beyond it exactly what the list of risks names', () => {
    const met = new Set<string>()
    for (const [outage, found] of harms)
      for (const harm of found) {
        const risk = RISKS.find(([kind, , explains]) => kind === harm && explains(outage))
        assert.ok(risk, `${harm} after: ${describeOutage(outage)}`)
        met.add(risk[1])
      }

    const page = readFileSync(new URL('../../../../docs/security/risks.md', import.meta.url), 'utf8')
    const section = page.split('## Old disks and wrong clocks')[1] ?? ''
    const listed = [...section.matchAll(/^- (.*)$/gm)].map(([, sentence]) => sentence)
    assert.deepEqual([...met].sort(), listed.sort())
  })

  const aCopy = { peer: 'copy', address: 'copy', height: 19, silentMs: 0, isAhead: false }
  const ONLY: Partial<NodeFacts> = { isOnlyValidator: true, others: [], copies: [aCopy] }
  const counting = (changes: Partial<typeof COUNT>): Facts => ({
    node: aNode(),
    count: { ...COUNT, ...changes },
  })

  /** For each rule, the harm that it prevents in the outages, or a danger outside them that only it answers. */
  const NEEDS: Readonly<Record<RuleName, Harm | readonly [string, Facts]>> = {
    mark: 'second tally',
    copies: 'fork',
    recovery: 'fork',
    answers: 'fork',
    patience: 'fork',
    clock: 'early closing',
    restored: 'second tally',
    'missing-validator': 'second tally',
    blocks: ['a peer has later blocks', { node: aNode({ isCaughtUp: false }) }],
    twin: [
      'the original of a restored home may run',
      { node: aNode({ ...ONLY, disk: 'restored', isMarked: true }) },
    ],
    barred: [
      'the WAL bars a vote, and no block comes',
      { node: aNode({ isBarred: true, stallMs: MINUTE_MS, answeredMs: 0 }) },
    ],
    closing: ['validators have closed the election too early', counting({ closesInMs: 1 })],
    'second-tally': ['another tally is recorded', counting({ decrypted: 'another', isAllowed: true })],
    'no-copy': [
      'the copy lacks the tally',
      { node: aNode(ONLY), count: COUNT, wanted: { height: 20, ms: 0 } },
    ],
    weights: ['the weights would show a vote', counting({ isDisclosure: true })],
    'few-voters': ['few voters have voted', counting({ hasFewVoters: true })],
    successors: ['validators may have invented a registrar', counting({ hasSuccessors: true })],
  }

  for (const [rule, need] of Object.entries(NEEDS) as [RuleName, (typeof NEEDS)[RuleName]][])
    if (typeof need === 'string')
      it(`need the rule ${rule} against a further ${need}`, () => {
        assert.ok(
          OUTAGES.some((outage) => !harms.get(outage)!.has(need) && listHarms(outage, rule).has(need)),
        )
      })
    else
      it(`need the rule ${rule} if ${need[0]}`, () => {
        const blocking = decide(need[1]).waits.filter(({ step }) => step?.type !== 'unlock')
        assert.deepEqual(
          blocking.map((wait) => wait.rule),
          [rule],
        )
      })
})

describe('the patience for a missing validator', () => {
  const others: NodeFacts['others'] = aNode().others.map((other, index) => ({
    ...other,
    isOnChain: index > 0 || undefined,
  }))
  const waited = (ms: number, changes: Partial<NodeFacts> = {}): NodeFacts =>
    aNode({ disk: 'unclean', others, hasLastingWitness: false, runMs: ms, answeredMs: ms, ...changes })
  const leftMs = (facts: Facts): number | undefined => decide(facts).waits[0]?.leftMs
  const unchecked = waited(BLOCK_PATIENCE_MS, { disk: 'unchecked' })

  it('holds blocks for two minutes from the first answer, and counts for an hour', () => {
    assert.equal(leftMs({ node: waited(BLOCK_PATIENCE_MS - 1, { runMs: HOUR_MS }) }), 1)
    assert.equal(decide({ node: waited(BLOCK_PATIENCE_MS) }).verdict, 'sign')
    assert.equal(leftMs({ node: waited(COUNT_PATIENCE_MS - 1), count: COUNT }), 1)
    assert.equal(decide({ node: waited(COUNT_PATIENCE_MS), count: COUNT }).verdict, 'decrypt')
  })

  it('holds a count beyond the hour if the validator turns up with another chain', () => {
    const node = waited(COUNT_PATIENCE_MS, { others: others.with(0, { ...others[0]!, isOnChain: false }) })
    assert.deepEqual(decide({ node, count: COUNT }).waits, [
      { rule: 'missing-validator', missing: ['1'], asks: true },
    ])
  })

  it('holds no count that could fail, that is allowed, or whose election is newer than the start', () => {
    assert.equal(leftMs({ node: unchecked, count: { ...COUNT, spareMs: 1 } }), 1)
    for (const changes of [{ spareMs: 0 }, { isAllowed: true }, { draftedAt: unchecked.diskTime + 1 }])
      assert.equal(decide({ node: unchecked, count: { ...COUNT, ...changes } }).verdict, 'decrypt')
  })

  it('holds nothing after a clean stop, or beside a witness that has run throughout', () => {
    for (const node of [waited(3000, { disk: 'clean' }), waited(3000, { hasLastingWitness: true })])
      assert.equal(decide({ node, count: COUNT }).verdict, 'decrypt')
  })

  it('holds only the count after a consent, or beside a witness that has itself gone on unchecked', () => {
    for (const changes of [{ hasConsent: true }, { hasLastingWitness: true, hasUncheckedWitness: true }]) {
      const { waits } = decide({ node: waited(3000, changes), count: COUNT })
      assert.deepEqual(
        waits.map(({ rule }) => rule),
        ['missing-validator'],
      )
    }
  })
})

/** Convictions by the checkers of turns [R24] and of punctual ballots [T5]. */
import assert from 'node:assert/strict'
import { proposerOf } from '../../../../consensus/quorum.ts'
import type { Happening } from '../../../tools/simulate/types.ts'
import {
  BLOCKS,
  certificateOf,
  facts,
  judge,
  made,
  N,
  type RunBlock,
  START,
  seatOf,
  speaks,
  vote,
  votes,
} from './honest-run.ts'

const ALL = [0, 1, 2, 3]
const SOUND = {
  hasSoundNetwork: true,
  seats: ALL.map((index) => ({ name: seatOf(index), index, role: 'correct' as const })),
}
const [FIRST, SECOND, THIRD] = BLOCKS as [RunBlock, RunBlock, RunBlock]
/** The proposer of the third block, and two other validators. */
const PROPOSER = proposerOf(THIRD.height, 0, N)
const [OTHER, LAST] = [(PROPOSER + 1) % N, (PROPOSER + 2) % N]
const OTHERS = ALL.filter((index) => index !== PROPOSER)

/** All validators start and vote. */
const START_OF_RUN: readonly Happening[] = [
  ...ALL.map((index): Happening => ({ type: 'started', atMs: 0, seat: seatOf(index), height: START })),
  ...votes('prepare', FIRST, 0, ALL),
]

function commits(block: RunBlock, atMs: number, by = ALL, round = 0): readonly Happening[] {
  const { height, bytes, stateRoot } = block
  const common = {
    atMs,
    height,
    block: bytes,
    certificate: certificateOf(block, round),
    stateRoot,
    undurable: 0,
  }
  return by.map((index) => ({ type: 'committed', seat: seatOf(index), ...common }))
}

describe('the checker of turns', () => {
  /** The first two blocks become final at 5 s and at 6 s. */
  const twoBlocks = (by = ALL): readonly Happening[] => [
    ...commits(FIRST, 5000, by),
    ...commits(SECOND, 6000, by),
  ]
  const roundChange = (atMs: number): readonly Happening[] => {
    const signed = vote<'roundChange'>({ kind: 'roundChange', height: THIRD.height, round: 1 }, OTHER)
    return speaks({ kind: 'roundChange', signed, prepares: [] }, undefined, atMs)
  }

  it('convicts a skip of a connected proposer, and not a timeout', () => {
    const run = (atMs: number): readonly Happening[] => [
      ...START_OF_RUN,
      ...twoBlocks(),
      ...roundChange(atMs),
    ]
    assert.match(judge('turns', run(6300), SOUND).join(), /skips validator \d after 300 ms in round 0/)
    assert.deepEqual(judge('turns', run(7500), SOUND), [])
  })

  it('accepts a skip if the proposer is behind, or the network may lose messages', () => {
    assert.deepEqual(judge('turns', [...START_OF_RUN, ...twoBlocks(OTHERS), ...roundChange(6300)], SOUND), [])

    const run = [...START_OF_RUN, ...twoBlocks(), ...roundChange(6300)]
    const lossy = { ...SOUND, hasSoundNetwork: false }
    assert.deepEqual(judge('turns', run, lossy), [])
    assert.equal(judge('turns', [{ type: 'healed', atMs: 0 }, ...run], lossy).length, 1)
  })

  it("convicts a height that does not end in its connected proposer's round", () => {
    const run = (round: number): readonly Happening[] => [
      ...START_OF_RUN,
      ...twoBlocks(),
      ...commits(THIRD, 8000, ALL, round),
    ]
    assert.match(judge('turns', run(1), SOUND).join(), /loses its turn/)
    assert.deepEqual(judge('turns', run(0), SOUND), [])
  })

  it('convicts a wait for a proposer that stopped cleanly or died long ago, and not for one that just died', () => {
    const count = (type: 'stopping' | 'killed', downAtMs: number, leftAtMs: number): number => {
      const down: Happening = { type, atMs: downAtMs, seat: seatOf(PROPOSER) }
      return judge('turns', [...START_OF_RUN, down, ...twoBlocks(OTHERS), ...roundChange(leftAtMs)], SOUND)
        .length
    }
    assert.deepEqual([count('stopping', 4900, 7800), count('killed', 1000, 7800)], [1, 1])
    assert.deepEqual([count('stopping', 4900, 6300), count('killed', 4900, 7800)], [0, 0])
  })

  it('convicts a wait for a proposer that just died only if the others knew its peer', () => {
    const killed: Happening = { type: 'killed', atMs: 5100, seat: seatOf(PROPOSER) }
    const run = [
      ...START_OF_RUN,
      ...commits(FIRST, 5000),
      killed,
      ...commits(SECOND, 6000, OTHERS),
      ...roundChange(7800),
    ]
    assert.deepEqual(judge('turns', run, SOUND), [])
    assert.match(judge('turns', run, { ...SOUND, hasKnownPeers: true }).join(), /all wait 1800 ms/)
  })
})

describe('the checker of punctual ballots', () => {
  const { closesAt } = facts.election
  const ballot = made(2, [1, 0], 'last')

  /** The third block closes the election without a ballot that was cast so long before. */
  function count(beforeMs: number, meanwhile: readonly Happening[] = [], closedAfterMs = 500): number {
    const statement = { kind: 'proposal', height: THIRD.height, round: 0, blockId: THIRD.id } as const
    const signed = vote<'proposal'>(statement, PROPOSER)
    const run: readonly Happening[] = [
      ...START_OF_RUN,
      { type: 'cast', atMs: closesAt - beforeMs, seat: seatOf(OTHER), ballot, outcome: 'accepted' },
      ...meanwhile,
      ...speaks({ kind: 'proposal', signed, roundChanges: [], prepares: [] }, THIRD.bytes, closesAt),
      ...commits(THIRD, closesAt + closedAfterMs),
    ]
    return judge('punctual-ballots', run, SOUND).length
  }
  const killed = (index: number): Happening => ({ type: 'killed', atMs: closesAt - 500, seat: seatOf(index) })

  it('convicts the loss of a ballot that came a second before the closing, and not of a later one', () => {
    assert.deepEqual([count(1000), count(1000, [killed(LAST)]), count(999)], [1, 1, 0])
  })

  it('accepts the loss if the ballot died with a mempool, or the closing block comes too late', () => {
    const restarted: Happening = {
      type: 'started',
      atMs: closesAt - 100,
      seat: seatOf(PROPOSER),
      height: START,
    }
    assert.equal(count(1000, [killed(OTHER)]), 0)
    assert.equal(count(1000, [killed(PROPOSER), restarted]), 0)
    assert.equal(count(1000, [], facts.maxDelayMs(1)), 0)
  })
})

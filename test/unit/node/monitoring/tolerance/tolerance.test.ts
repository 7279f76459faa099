import { strict as assert } from 'node:assert'
import { quorum } from '../../../../../core/base/quorum.ts'
import {
  canSpareForBlocks,
  computeTolerance,
  listDependentElections,
  type SurveyedElection,
  type SurveyedServer,
} from '../../../../../node/monitoring/tolerance/tolerance.ts'
import {
  describeUnknowns,
  describeWeakPoints,
  summariseTolerance,
} from '../../../../../node/monitoring/tolerance/words.ts'

type IsLinked = (a: number, b: number) => boolean | undefined

/** The servers A, B, C and so on. `isLinked` gets the later position first, and is undefined if unknown. */
function someServers(count: number, isLinked: IsLinked = () => true, seats = count): SurveyedServer[] {
  return Array.from({ length: count }, (_, a) => {
    const earlier = Array.from({ length: a }, (_, b) => b)
    return {
      name: String.fromCharCode(65 + a),
      isSeated: a < seats,
      signs: 'yes',
      unlinked: earlier.filter((b) => isLinked(a, b) === false),
      unsure: earlier.filter((b) => isLinked(a, b) === undefined),
    }
  })
}

function anElection(needed: number, ...holders: readonly (number | undefined)[]): SurveyedElection {
  const members = holders.map((server) =>
    server === undefined ? { name: 'Notary' } : { name: String.fromCharCode(65 + server), server },
  )
  return { uuid: 'uuid', name: 'Bridge', mandatory: [], members, needed }
}

function say(servers: readonly SurveyedServer[], ...elections: readonly SurveyedElection[]): string {
  const tolerance = computeTolerance({ servers, elections })
  return [
    summariseTolerance(tolerance),
    ...describeWeakPoints(tolerance),
    ...describeUnknowns(tolerance),
  ].join(' ')
}

describe('the failure tolerance', () => {
  it('is what the size allows if all are connected', () => {
    assert.equal(say(someServers(1)), 'A network of this size survives no failure.')
    assert.equal(say(someServers(4)), 'The network survives 1 more failure.')
    assert.equal(say(someServers(256, (a, b) => a + b > 1)), 'The network survives 85 more failures.')
  })

  it('names the only link, also if it is no validator', () => {
    assert.equal(
      say(someServers(4, (_, b) => b === 0)),
      'The network survives no further failure. 1 more failure can stop the blocks. ' +
        'A is the only link from C and D to B. Let these nodes connect directly.',
    )
    assert.match(say(someServers(5, (a) => a === 4, 4)), /no further failure.* E is the only link/)
  })

  it('gives one sentence to the blocks and a count that lack the same node', () => {
    assert.equal(
      say(
        someServers(4, (a) => a < 3),
        anElection(3, 0, 1, 2, 3),
      ),
      'The network survives no further failure. Without D, 1 more failure can stop the blocks and the count ' +
        'of "Bridge" (uuid).',
    )
  })

  it('counts the keys of former members', () => {
    const election = anElection(3, 0, 1, 4, 5)
    assert.equal(say(someServers(6, undefined, 4), election), 'The network survives 1 more failure.')
    assert.equal(
      say(
        someServers(6, (a) => a < 4, 4),
        election,
      ),
      'An election has too few trustees for its count. Without E and F, the count of "Bridge" (uuid) cannot go ahead.',
    )
  })

  it('is none with a mandatory trustee, which hides no weak link', () => {
    const election = { ...anElection(0), mandatory: [{ name: 'B', server: 1 }] }
    assert.equal(
      say(someServers(4), election),
      'The network survives no failure, because "Bridge" has a trustee that it cannot do without.',
    )
    assert.match(
      say(
        someServers(4, (_, b) => b === 0),
        election,
      ),
      /A is the only link/,
    )
  })

  it('is unknown only if an unseen trustee or link matters', () => {
    assert.equal(
      say(someServers(4), anElection(3, 0, 1, 2, undefined)),
      'The network survives at most 1 more failure. ' + 'This node cannot see whether Notary takes part.',
    )
    assert.equal(
      say(someServers(4), anElection(2, 0, 1, 2, undefined)),
      'The network survives 1 more failure.',
    )
    assert.match(say(someServers(4, (_, b) => b === 0 || undefined)), /at most 1 more.*cannot see all links/)
  })

  it('is unknown, and not too high, if the search reaches its limit', () => {
    const { atLeast, atMost } = computeTolerance({
      servers: someServers(40, (a, b) => a - b <= 4),
      elections: [],
    })
    assert.ok(atLeast >= 1 && atLeast <= 3 && atMost >= 3, `${atLeast} to ${atMost}`)
  })

  it('equals that of trying all failures, on every network of five servers', () => {
    const all = [0, 1, 2, 3, 4]
    for (let graph = 0; graph < 2 ** 10; graph++)
      for (const seats of [4, 5]) {
        const isLinked = (a: number, b: number): boolean =>
          a < b ? isLinked(b, a) : a > b && (graph & (1 << ((a * (a - 1)) / 2 + b))) !== 0
        const works = (left: readonly number[]): boolean =>
          left.some((first) => {
            const group = new Set([first])
            for (const a of group) for (const b of left) if (isLinked(a, b)) group.add(b)
            const count = (nodes: readonly number[]): number => nodes.filter((node) => group.has(node)).length
            return count(all.slice(0, seats)) >= quorum(seats) && count([2, 3, 4]) >= 2
          })
        const survivors = Array.from({ length: 32 }, (_, bits) => all.filter((node) => bits & (1 << node)))
        const expected = Math.min(...survivors.filter((left) => !works(left)).map(({ length }) => 4 - length))

        const servers = someServers(5, isLinked, seats)
        const { atLeast, atMost } = computeTolerance({ servers, elections: [anElection(2, 2, 3, 4)] })
        assert.deepEqual([atLeast, atMost], [expected, expected], `graph ${graph}, ${seats} seats`)
      }
  })

  it('spares a server only if blocks and counts are known to go on', () => {
    const star = someServers(4, (_, b) => b === 0)
    assert.deepEqual([canSpareForBlocks(star, 0), canSpareForBlocks(star, 1)], [false, true])
    assert.equal(
      canSpareForBlocks(
        someServers(4, (_, b) => b === 0 || undefined),
        0,
      ),
      false,
    )

    const survey = { servers: someServers(4), elections: [anElection(2, 0, 1, undefined)] }
    assert.deepEqual(
      [0, 3].map((server) => listDependentElections(survey, server).length),
      [1, 0],
    )
  })
})

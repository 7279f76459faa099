import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { ELECTIONS_PAGE_MIN } from '../../../client/limits.ts'
import type { BoardMark } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import { recount } from '../../../core/ledger/count/recount.ts'
import { newCeremony } from '../../../core/ledger/dkg/ceremony.ts'
import { MAX_PROVED_VOTERS } from '../../../core/ledger/limits.ts'
import { createDraftElectionState, updateRoots } from '../../../core/ledger/state/election-state.ts'
import {
  electionCeremony,
  governance as governanceOf,
  type State,
  stateRoot,
  withElection,
} from '../../../core/ledger/state/state.ts'
import { certify, type PeerLies, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aClientOf, aHistory, aScene, type SceneVotes, uuid } from '../../support/liars/scene.ts'

const SCENE = aScene()

/** A client of two honest peers of a chain, which may be another one than the scene's. */
async function aClient(
  chain: TestChain,
  view: PeerView = viewOf(chain),
  lies: PeerLies = {},
): Promise<Client> {
  const scene = { chain, view, earlier: SCENE.earlier }
  const { client } = await aClientOf(scene, [
    { view, lies },
    { view, lies },
  ])
  return client
}

describe('a query of a client', () => {
  const { chain, earlier } = SCENE
  const at = { height: chain.state.head.height, time: chain.state.head.time }

  it('about a voter is answered with weight, place and the ballot that counts, if any', async () => {
    const client = await aClient(chain)
    const [first, , third, stranger] = [...aRoll(3), aRoll(9)[8]!].map(({ credential }) => credential)
    const last = tracker(ballotId([...chain.ballots.values()][2]!))
    const standing = await client.voter(uuid, first!)
    assert.ok(standing.isOnRoll)
    assert.deepEqual([standing.weight, standing.tracker, standing.height], [1n, last, at.height])
    const idle = await client.voter(uuid, third!)
    assert.ok(idle.isOnRoll && idle.tracker === undefined)
    assert.deepEqual(await client.voter(uuid, stranger!), {
      election: uuid,
      phase: 'tallied',
      isOnRoll: false,
      isStruckOff: false,
      ...at,
    })
    const wrong = await asResult(client.voter(uuid, new Uint8Array(31)))
    assert.ok(!wrong.ok && wrong.error.code === 'unknown-credential')
  })

  it('about many voters is answered as for each of them', async () => {
    const credentials = aRoll(MAX_PROVED_VOTERS).map(({ credential }) => credential)
    const client = await aClient(chain, viewOf(chain))
    const each = await Promise.all(credentials.map((credential) => client.voter(uuid, credential)))
    assert.deepEqual(await client.voters(uuid, credentials), each)
  })

  it('about many voters fails if the peers hide the ballot of one, or leave one out', async () => {
    const [voted, , idle] = aRoll(3).map(({ credential }) => credential)
    const hiding: PeerLies['ballot'] = (answer) => ({
      ...answer,
      counting: { ...answer.counting!, ballotId: new Uint8Array(32) },
    })
    const skipping: PeerLies['ballot'] = ({ counting, ...rest }) =>
      counting?.ballotId.some(Boolean) ? rest : { ...rest, counting: counting! }
    for (const ballot of [hiding, skipping]) {
      const client = await aClient(chain, viewOf(chain), { ballot })
      const answer = await asResult(client.voters(uuid, [idle!, voted!]))
      assert.equal(!answer.ok && answer.error.code, 'untrusted-answer')
    }
  })

  it('about a voter who voted on paper says so, and no ballot counts', async () => {
    const open = aChain(aGenesis({ validators: 4 }))
    const id = anOpenElection(open)
    const ballot = aBallot(beleniosOf(open, id), 0)
    extend(open, [cast(ballot)])
    extend(
      open,
      ['registrar 1', 'registrar 2'].map((name) => aStrike(open, id, name, [0])),
    )
    const client = await aClient(open)
    const voter = await client.voter(id, ballot.credential)
    assert.ok(voter.isOnRoll && voter.isStruckOff && voter.tracker === undefined)
    const standing = await client.ballotStatus(id, ballotId(ballot))
    assert.deepEqual(
      [standing.isOnBoard, standing.counts, standing.isStruckOff, standing.replacedBy],
      [true, false, true, undefined],
    )
    assert.equal(await client.counting(id, ballot.credential), undefined)
  })

  it('about a tracker is answered with its place on the board, also of a ballot that was replaced, or that it is not there', async () => {
    const client = await aClient(chain)
    const trackers = [...chain.ballots.values()].map((ballot) => tracker(ballotId(ballot)))
    const places = []
    for (const one of trackers) places.push(await client.ballot(uuid, one))
    assert.deepEqual(
      places,
      [0, 1, 2].map((position) => ({ position, ...at })),
    )
    assert.deepEqual(await client.ballot(uuid, 'A'.repeat(43)), at)
    const wrong = await asResult(client.ballot(uuid, 'no tracker'))
    assert.ok(!wrong.ok && wrong.error.code === 'refused')
  })

  it('about an election that is not there is an error of its own, whatever is asked', async () => {
    const client = await aClient(chain)
    for (const id of ['NoSuchVote1234', '../..'])
      for (const answer of [
        await asResult(client.election(id)),
        await asResult(client.turnout(id)),
        await asResult(client.voter(id, aRoll(1)[0]!.credential)),
        await asResult(client.voters(id, [aRoll(1)[0]!.credential])),
        await asResult(client.ballot(id, 'A'.repeat(43))),
        await asResult(client.result(id)),
        await asResult(client.extends({ ...earlier, uuid: id })),
        await asResult(client.export(id)),
      ])
        assert.ok(!answer.ok && answer.error.code === 'unknown-election', id)
  })

  it('about the turnout has phase, voters and ballots', async () => {
    const { phase, ballots, voted, roll, name, height } = await (await aClient(chain)).turnout(uuid)
    assert.deepEqual(
      { phase, ballots, voted, voters: roll?.voters, name, height },
      { phase: 'tallied', ballots: 3, voted: 2, voters: 3, name: 'The bridge', height: at.height },
    )
  })

  it('about governance has what was decided, and who has approved what', async () => {
    const deciding = aHistory()
    const motion = aMotion(deciding, 'validator 2', { from: 100_000 })
    extend(deciding, [motion, anApproval(deciding, 'validator 4', motion)])
    const { keys, governance, height } = await (await aClient(deciding)).governance()
    assert.equal(keys.length, 4)
    assert.deepEqual(governance, governanceOf(deciding.state))
    assert.deepEqual(governance.motions[0]?.approvals, [1, 3])
    assert.equal(height, deciding.state.head.height)
  })

  it('about the validators has their keys, and who was convicted', async () => {
    const convicting = aHistory()
    extend(convicting, [evidenceAgainst(convicting.networkId, 'validator 2')])
    const { keys, convictions } = await (await aClient(convicting)).validators()
    assert.deepEqual(
      keys,
      [1, 2, 3, 4].map((number) => keyOf(`validator ${number}`)),
    )
    assert.deepEqual(
      convictions.map(({ validator }) => validator),
      [keyOf('validator 2')],
    )
  })

  it('about the result is answered with counts that are recomputed here, and before there are any with the phase', async () => {
    assert.deepEqual((await (await aClient(chain)).result(uuid)).result, [[0n, 2n]])
    const open = aChain(aGenesis({ validators: 4 }))
    anOpenElection(open)
    const early = await asResult((await aClient(open)).result(uuid))
    assert.ok(!early.ok && early.error.code === 'not-tallied')
    assert.match(early.error.detail, /its status is open/)
  })

  it('T25 about the growth of a board is answered with the present one, which is the next to start from', async () => {
    const client = await aClient(chain)
    const grown = await client.extends(earlier)
    const { ballotsRoot, ballots } = recordOf(chain, uuid)
    assert.deepEqual(grown, { uuid, ballotsRoot, ballots, height: at.height })
    assert.deepEqual(await client.extends(grown), grown)
  })

  it('T25 says that a board was rewritten where a quorum certified it', async () => {
    const mark: BoardMark = { ...earlier, ...recordOf(chain, uuid), height: 1 }
    const yes = [[1, 0]]
    for (const votes of [
      [],
      [[2, yes]],
      [0, 1, 2, 0].map((voter) => [voter, yes] as const),
    ] as SceneVotes[]) {
      const other = aHistory({ votes })
      const said = await asResult((await aClient(other)).extends(mark))
      assert.ok(!said.ok && said.error.code === 'rewritten', `${votes.length} votes`)
      assert.match(said.error.detail, /ballots of .* were removed or changed/)
    }
  })

  it('does not take a peer for a liar that is behind the board that is asked about', async () => {
    const { client, warnings } = await aClientOf(SCENE, [{ view: SCENE.view }])
    const late = await asResult(client.extends({ ...earlier, height: at.height + 1 }))
    assert.ok(!late.ok && late.error.detail.startsWith('the peers are behind'))
    assert.deepEqual(warnings, [])
  })
})

describe('a result that a quorum certified', () => {
  const { chain } = SCENE
  const record = recordOf(chain, uuid)
  const ceremony = electionCeremony(chain.state, uuid)!

  it('is taken when it follows', () => {
    assert.deepEqual(unwrap(recount(record, ceremony)), [[0n, 2n]])
  })

  const other = recordOf(aHistory({ votes: [[0, [[1, 0]]]] }), uuid)
  const foreign = aHistory({ trustee: 'validator 4' })
  for (const [what, [changed, of]] of Object.entries<readonly [Partial<typeof record>, typeof ceremony]>({
    'other counts': [{ result: [[2n, 0n]] }, ceremony],
    'counts of another form': [{ result: [[0n, 2n, 0n]] }, ceremony],
    'the tally of other ballots': [{ tally: other.tally! }, ceremony],
    'a decryption of another tally': [{ decryptions: other.decryptions }, ceremony],
    'a decryption less': [{ decryptions: record.decryptions.slice(1) }, ceremony],
    'a decryption of nobody': [
      { decryptions: record.decryptions.map((one) => ({ ...one, owner: 9 })) },
      ceremony,
    ],
    'a decryption that is none': [
      { decryptions: record.decryptions.map((one) => ({ ...one, decryption: new Uint8Array(9) })) },
      ceremony,
    ],
    'the key of other trustees': [{}, electionCeremony(foreign.state, uuid)!],
    'a ceremony that is not over': [{}, { ...ceremony, mandatory: ceremony.mandatory.map(() => ({})) }],
    'a tally that is none': [{ tally: new Uint8Array(5) }, ceremony],
  }))
    it(`T26 is not taken with ${what}`, () => {
      const said = recount({ ...record, ...changed }, of)
      assert.ok(!said.ok && said.error.code === 'result-wrong', what)
    })
})

describe('the list of all elections', () => {
  /** A chain whose state has so many elections, certified; made without blocks. */
  function aLongList(count: number): { readonly chain: TestChain; readonly view: PeerView } {
    const chain = aHistory({ votes: [] })
    let state: State = chain.state
    for (let index = 1; index < count; index++) {
      const draft = aDraft({ uuid: `Made${String(index).replaceAll('0', 'z').padStart(10, 'A')}` })
      const ceremony = newCeremony(draft, { time: 0 })
      state = withElection(
        state,
        updateRoots(createDraftElectionState(index, draft, keyOf('administrator 1'), ceremony)),
      )
    }
    const header = { ...chain.blocks.at(-1)!.header, stateRoot: stateRoot(state) }
    return { chain, view: { ...viewOf(chain), state, head: certify(chain, header) } }
  }

  it('is complete, and says so where there is none', async () => {
    const { elections } = await (await aClient(SCENE.chain)).elections()
    assert.deepEqual(
      elections.map(({ uuid: id, phase }) => [id, phase]),
      [[uuid, 'tallied']],
    )
    const empty = aChain(aGenesis({ validators: 4 }))
    extend(empty, [])
    assert.deepEqual((await (await aClient(empty)).elections()).elections, [])
  })

  const cut =
    (most: number): NonNullable<PeerLies['elections']> =>
    (answer) => ({ ...answer, proofs: answer.proofs.slice(0, most) })

  it('is read in pieces, none of which may be needlessly small', async () => {
    const count = ELECTIONS_PAGE_MIN + 2
    const { chain, view } = aLongList(count)
    const listed = async (most: number) => {
      const lies = { elections: cut(most) }
      const { client } = await aClientOf({ ...SCENE, chain }, [{ view, lies }])
      return asResult(client.elections())
    }
    const { elections } = unwrap(await listed(ELECTIONS_PAGE_MIN))
    assert.equal(new Set(elections.map(({ uuid: id }) => id)).size, count)
    const few = await listed(ELECTIONS_PAGE_MIN - 1)
    assert.ok(!few.ok && few.error.code === 'untrusted-answer')
    assert.match(few.error.detail, /leaves out the rest/)
  })

  it('T26 may leave out nothing, repeat nothing and have nothing in another place', async () => {
    const { chain, view } = aLongList(6)
    for (const wrong of [
      cut(5),
      (answer) => ({ ...answer, proofs: answer.proofs.toSpliced(2, 1) }),
      (answer) => ({ ...answer, proofs: answer.proofs.toReversed() }),
      (answer) => ({ ...answer, proofs: [...answer.proofs, answer.proofs[0]!] }),
    ] satisfies PeerLies['elections'][]) {
      const said = await asResult((await aClient(chain, view, { elections: wrong })).elections())
      assert.ok(!said.ok && said.error.code === 'untrusted-answer')
    }
    assert.equal((await (await aClient(chain, view)).elections()).elections.length, 6)
  })
})

/** Snapshots of lists that need several pieces, and the lists of ended elections. */
import { strict as assert } from 'node:assert'
import { toBigEndian, toHex } from '../../../../core/base/bytes.ts'
import { batchesOf } from '../../../../core/base/collections.ts'
import { countFrom, tabulate } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { BOARD_PIECE_DEPTH, CHUNK_ENTRIES, PIECE_DEPTH, ROLL_DEPTH } from '../../../../core/ledger/limits.ts'
import { loadElectionLists } from '../../../../core/ledger/loading/load.ts'
import { paperVotingCountersOf } from '../../../../core/ledger/paper/paper.ts'
import { planElectionLists, planSnapshot, type SnapshotPlan } from '../../../../core/ledger/snapshot/plan.ts'
import { proveSnapshotPiece } from '../../../../core/ledger/snapshot/prove.ts'
import { encodeSnapshotRequest } from '../../../../core/ledger/snapshot/request.ts'
import { iterateUnprovedVoters } from '../../../../core/ledger/snapshot/unproved-voters.ts'
import {
  appendToBoard,
  type ElectionState,
  updateRoots,
} from '../../../../core/ledger/state/election-state.ts'
import { withElectionListsRestored } from '../../../../core/ledger/state/eviction.ts'
import { encodeBoardDbKey } from '../../../../core/ledger/state/image.ts'
import { buildChunkTree, buildRollFromChunks, packRollEntries } from '../../../../core/ledger/state/roll.ts'
import {
  requireElectionLists,
  type State,
  stateRoot,
  withElection,
} from '../../../../core/ledger/state/state.ts'
import { NO_VOTERS, withVoterIndexesAppended } from '../../../../core/ledger/state/voter-indexes.ts'
import { createZeroMerkleList, withListValue } from '../../../../core/ledger/trees/list-tree.ts'
import type { BlockHeader } from '../../../../core/ledger/types.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { completePlan, loadImage, readerOf } from '../../../support/ledger/snapshots.ts'
import { castOneByOne, listScenes } from './scenes.ts'

const { uuid } = aDraft()
const [PIECE, BOARD_PIECE] = [2 ** PIECE_DEPTH, 2 ** BOARD_PIECE_DEPTH]
const SUMMARY = { kind: 'summary', election: 0, owner: 0, number: 0 } as const

function opened(chain: TestChain = aChain()): TestChain {
  anOpenElection(chain)
  return chain
}

function tallied(version: number): TestChain {
  const chain = opened(aChainOfVersion(version))
  castOneByOne(chain, 0, 0, 1)
  closeElection(chain, uuid)
  end.decryptBy(chain, uuid)
  return chain
}

function headerOf({ blocks }: TestChain, state: State): BlockHeader {
  return { ...blocks.at(-1)!.header, stateRoot: stateRoot(state) }
}

/** Fetches and loads a state, which checks its root. Returns the names of the pieces. */
async function fetchAndLoad(chain: TestChain, state: State): Promise<readonly string[]> {
  const { pieces, image } = completePlan(planSnapshot(headerOf(chain, state)), state)
  unwrap(await loadImage(state, image))
  return pieces.map(({ request }) => `${request.kind} ${request.number}`)
}

describe('the pieces of a snapshot', () => {
  const chain = opened()

  /** Gives the election a made-up roll and board. One registrar has named the last voter. */
  function enlarged(voters: number, ballots: number): State {
    const election = requireElectionLists(chain.state, uuid)!
    const entries = tabulate(voters, (i) => ({
      credential: toBigEndian(BigInt(i), 32).toReversed(),
      weight: 1n,
    }))
    const roll = buildRollFromChunks(
      batchesOf(entries, CHUNK_ENTRIES).map(packRollEntries).map(buildChunkTree),
    )
    const zeros = createZeroMerkleList(ROLL_DEPTH, voters)
    const strikes = withListValue(zeros, voters - 1, new Uint8Array(32).with(0, 1))
    const record = {
      ...election.record,
      roll: { ...election.record.roll!, voters, root: roll.root },
      paper: paperVotingCountersOf(election.record),
    }
    const ids = tabulate(ballots, (i) => sha256(`${i}`))
    const rollIndexes = tabulate(ballots, (i) => (7 * i) % voters)
    const empty = { ...election, record, roll, strikes, counting: zeros }
    return withElection(chain.state, updateRoots(appendToBoard(empty, ids, rollIndexes)))
  }

  it('end with full lists, and begin anew with one more value; a piece of zeros is not fetched', async () => {
    const start = ['summary 0', 'roots 0', 'election 0', 'contents 0', 'roll 0', 'roll 1']
    assert.deepEqual(await fetchAndLoad(chain, enlarged(PIECE, BOARD_PIECE)), [
      ...start,
      'board 0',
      'strikes 0',
    ])
    assert.deepEqual(await fetchAndLoad(chain, enlarged(PIECE + 1, BOARD_PIECE + 1)), [
      ...start,
      ...['roll 2', 'board 0', 'board 1', 'strikes 1'],
    ])
  })

  it('of an earlier height are accepted if they have not changed', () => {
    const [earlier, later] = [enlarged(PIECE, BOARD_PIECE + 1), enlarged(PIECE, BOARD_PIECE + 2)]
    const plan = planSnapshot(headerOf(chain, later))
    const fetchedAgain: string[] = []
    for (const request of plan.missing()) {
      if (plan.accept(request, proveSnapshotPiece(earlier, request)!).ok) continue
      unwrap(plan.accept(request, proveSnapshotPiece(later, request)!))
      fetchedAgain.push(`${request.kind} ${request.number}`)
    }
    assert.deepEqual(fetchedAgain, ['summary 0', 'roots 0', 'election 0', 'contents 0', 'board 1'])
    assert.deepEqual(plan.progress(), { done: 9, known: 9 })
  })

  it('have no list of an ended election, even if the peer has it in memory', async () => {
    const ended = tallied(7)
    const { record, ceremony } = requireElectionLists(ended.state, uuid)!
    let { state } = ended
    for (const index of countFrom(1, PIECE)) {
      const draft = { ...record.draft, uuid: createUuid(seededRandom(`${index}`)) }
      state = withElection(state, { index, record: { ...record, draft }, ceremony, rolls: [] })
    }
    assert.deepEqual(await fetchAndLoad(ended, state), [
      ...['summary 0', 'roots 0', 'roots 1'],
      ...new Array<string>(PIECE + 1).fill('election 0'),
    ])
  })

  it('are only the summary if the network has no elections', async () => {
    const empty = aChain()
    extend(empty, [])
    assert.deepEqual(await fetchAndLoad(empty, empty.state), ['summary 0'])
  })

  it('are refused if they are not missing, and absent if the state has none', () => {
    const plan = planSnapshot(chain.blocks.at(-1)!.header)
    const summary = proveSnapshotPiece(chain.state, SUMMARY)!
    unwrap(plan.accept(SUMMARY, summary))
    const again = plan.accept(SUMMARY, summary)
    assert.equal(again.ok || again.error.code, 'not-missing')

    for (const request of [
      { kind: 'roots', number: 1 },
      { kind: 'election', election: 1 },
      { kind: 'roll', number: 1 },
      { kind: 'roll', owner: 1 },
      { kind: 'board' },
    ] as const)
      assert.equal(proveSnapshotPiece(chain.state, { ...SUMMARY, ...request }), undefined)
  })

  it('have the bytes that the specification gives', () => {
    const request = { kind: 'parts', election: 1, owner: 2, number: 3 } as const
    assert.equal(toHex(encodeSnapshotRequest(request)), '0b01000000020003000000')
    const { pieces } = completePlan(planSnapshot(headerOf(chain, enlarged(3, 9))), enlarged(3, 9))
    assert.equal(toHex(pieces.at(-1)!.bytes), '0c0000000c0000000c00000001000000')
  })
})

describe('the lists of an ended election', () => {
  /** Returns the plan of a node that lacks the lists, and the state of a peer that moves the replaced ballot. */
  function lyingAbout(chain: TestChain): { plan: SnapshotPlan; liar: State } {
    const lists = requireElectionLists(chain.state, uuid)!
    const entryAt = (position: number) => chain.image.get(toHex(encodeBoardDbKey(0, position)))![1]
    const rollIndexes = [2, 1, 2].map((position) => entryAt(position).at(-1)!)
    const voters = withVoterIndexesAppended(NO_VOTERS, 0, rollIndexes)
    const liar = withElectionListsRestored(chain.state, { ...lists, voters })
    return { plan: planElectionLists(listScenes(chain).at(-1)!.state, uuid), liar }
  }

  /** Says for each unproved voter whether the ballot has that credential. */
  function compareVoters(chain: TestChain, lists: ElectionState): readonly boolean[] {
    return Array.from(iterateUnprovedVoters(lists), ({ id, credential }) => {
      const ballot = chain.ballots.get(toHex(id))!
      return toHex(ballot.credential) === toHex(credential)
    })
  }

  it('of version 7 are refused at once with a false voter', () => {
    const chain = tallied(7)
    const { plan, liar } = lyingAbout(chain)
    assert.throws(() => completePlan(plan, liar), /bad-piece: the piece contents/)
    assert.deepEqual(compareVoters(chain, requireElectionLists(chain.state, uuid)!), [])
  })

  it('of version 6 load with a false voter, which the replaced ballot then shows', async () => {
    const chain = tallied(6)
    const { plan, liar } = lyingAbout(chain)
    const read = readerOf(completePlan(plan, liar).image)
    assert.deepEqual(compareVoters(chain, unwrap(await loadElectionLists(chain.state, uuid, read))), [false])
    assert.deepEqual(compareVoters(chain, requireElectionLists(chain.state, uuid)!), [true])
  })
})

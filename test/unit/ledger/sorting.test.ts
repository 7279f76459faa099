/**
 * Boards made anew without the ballots of voters struck off, some at a time: no test casts as many as a block
 * sorts, so it is given less room.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { nextEvent } from '../../../core/election/archive/events.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { continueRebuildingBoard, countBoardRebuildProgress } from '../../../core/ledger/count/sorting.ts'
import { encodeRecord } from '../../../core/ledger/record/record.ts'
import {
  computeFirstBoardHead,
  type ElectionState,
  updateRoots,
} from '../../../core/ledger/state/election-state.ts'
import { encodeElectionRecordDbKey, encodeHeadDbKey, headCodec } from '../../../core/ledger/state/image.ts'
import { beginSortingOutBallots } from '../../../core/ledger/state/lifecycle.ts'
import { requireElectionLists, stateRoot, withElection } from '../../../core/ledger/state/state.ts'
import {
  aBallot,
  aChain,
  anOpenElection,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { boardEntries, loadState } from '../../support/ledger/whole-state.ts'

/** Five ballots in their order on the board; the voter of the second and the fourth is struck off. */
function aMixedBoard(): {
  readonly chain: TestChain
  readonly uuid: string
  readonly left: readonly Uint8Array[]
} {
  const chain = aChain()
  const uuid = anOpenElection(chain, { voters: 4 })
  const ballots = [0, 1, 2, 1, 3].map((voter, i) => aBallot(beleniosOf(chain, uuid), voter, [[1, 0]], `${i}`))
  for (const ballot of ballots) extend(chain, [cast(ballot)])
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [1])),
  )
  return { chain, uuid, left: [0, 2, 4].map((i) => ballotId(ballots[i]!)) }
}

/** Only elections with rankings or grades depend on it. */
const AT = { time: 0 }

describe('a board without the ballots of voters struck off', () => {
  it('is the chain of events of the other ballots, however many are sorted at a time', () => {
    const { chain, uuid, left } = aMixedBoard()
    const open = requireElectionLists(chain.state, uuid)!
    let head = computeFirstBoardHead(open)
    for (const id of left) head = nextEvent(head, 'Ballot', id).head
    for (const room of [1, 2, 3, 5, 100]) {
      let election = beginSortingOutBallots(open, AT.time)
      const boards: (string | undefined)[] = []
      for (let blocks = 0; election.record.phase === 'sorting'; blocks++) {
        assert.ok(blocks < 5)
        const before = countBoardRebuildProgress(election.record)
        election = continueRebuildingBoard(election, room, AT)
        assert.equal(countBoardRebuildProgress(election.record), Math.min(before + room, 5))
        boards.push(election.record.board && toHex(election.record.board.hash))
      }
      assert.equal(boards.length, Math.ceil(5 / room))
      assert.equal(election.record.paper?.leftOut, 2)
      assert.equal(election.record.board?.height, left.length + 2)
    }
    closeElection(chain, uuid)
    const { board, phase } = recordOf(chain, uuid)
    assert.equal(phase, 'decrypting')
    assert.equal(
      toHex(board!.hash),
      toHex(continueRebuildingBoard(beginSortingOutBallots(open, AT.time), 100, AT).record.board!.hash),
    )
    assert.equal(nextEvent(head, 'EndBallots').head.height, board!.height - 1)
  })

  it('can be read, and loaded from the durable image, while it is made', async () => {
    const { chain, uuid } = aMixedBoard()
    const half: ElectionState = updateRoots(
      continueRebuildingBoard(
        beginSortingOutBallots(requireElectionLists(chain.state, uuid)!, AT.time),
        3,
        AT,
      ),
    )
    assert.equal(half.record.phase, 'sorting')
    const state = withElection(chain.state, half)
    const kinds: string[] = []
    for await (const entry of boardEntries(state, uuid, async (id) => chain.ballots.get(toHex(id))!))
      if (entry.kind === 'event') kinds.push(entry.json.replace(/.*"type":"(\w+)".*/, '$1'))
    assert.deepEqual(kinds, ['Setup', 'Ballot', 'Ballot'])
    const image = new Map(chain.image)
    const put = (key: Uint8Array, value: Uint8Array): unknown => image.set(toHex(key), [key, value])
    put(encodeElectionRecordDbKey(half.index), encodeRecord(half.record))
    put(encodeHeadDbKey(), headCodec.encode({ ...state.head, stateRoot: stateRoot(state), elections: 1 }))
    const loaded = unwrap(loadState(chain.genesis, chain.networkId, image.values()))
    const [resumed, straight] = [loaded, state].map(
      (from) => continueRebuildingBoard(requireElectionLists(from, uuid)!, 100, AT).record.board!.hash,
    )
    assert.equal(toHex(resumed!), toHex(straight!))
  })

  it('is no other board where whoever is struck off had cast nothing', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
    const before = recordOf(chain, uuid).board!
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [1])),
    )
    closeElection(chain, uuid)
    assert.equal(recordOf(chain, uuid).board!.height, before.height + 2)
    assert.equal(recordOf(chain, uuid).paper?.leftOut, 0)
  })
})

/** Limits that no test could reach by filling something: the state is given the size instead. */

import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { checkTransaction, checkTransactionInContext } from '../../../core/ledger/kinds/check.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import {
  BOARD_DEPTH,
  MAX_BALLOT_BYTES,
  MAX_BALLOTS,
  MAX_BALLOTS_PER_MINUTE,
  MAX_ELECTIONS,
  MAX_LIVE_ELECTIONS,
  MAX_QUOTA_EVER,
  MAX_QUOTA_PER_DAY,
  MAX_RECORD_BYTES,
  MAX_ROLL_CHUNKS,
} from '../../../core/ledger/limits.ts'
import { measureElectionQuotaCost } from '../../../core/ledger/record/quota-usage.ts'
import { decodeRecord } from '../../../core/ledger/record/record.ts'
import { withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import { requireElectionLists, type State, withElection } from '../../../core/ledger/state/state.ts'
import { NO_VOTERS } from '../../../core/ledger/state/voter-indexes.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { createZeroMerkleList } from '../../../core/ledger/trees/list-tree.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  restart,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused } from '../../support/ledger/rejections.ts'

function codeOf(checked: ReturnType<typeof checkTransaction>): string {
  return checked.ok ? 'ok' : checked.error.code
}

describe('the ledger takes no more than its limit', () => {
  it('of elections, ever and at the same time', () => {
    const chain = aChain()
    const { draft } = aPreparation(chain.networkId, aDraft(), aRoll(1))
    const { state } = chain
    const sized = (length: number, live: number): State => ({
      ...state,
      inside: {
        ...state.inside,
        elections: { ...state.inside.elections, length },
        live: Array.from({ length: live }, (_, i) => i),
      },
    })
    const block = { versionRules: RELEASE.versions[0], find: () => undefined, time: state.head.time }
    const check = (length: number, live: number): string =>
      codeOf(checkTransactionInContext(draft, { ...block, state: sized(length, live) }))
    assert.equal(check(MAX_ELECTIONS - 1, 0), 'ok')
    assert.equal(check(MAX_ELECTIONS, 0), 'draft-invalid')
    assert.equal(check(MAX_LIVE_ELECTIONS, MAX_LIVE_ELECTIONS - 1), 'ok')
    assert.equal(check(MAX_LIVE_ELECTIONS, MAX_LIVE_ELECTIONS), 'draft-invalid')
  })

  it('of ballots on one board', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const election = requireElectionLists(chain.state, uuid)!
    const ballot = cast(aBallot(beleniosOf(chain, uuid), 0))
    const check = (ballots: number): string => {
      const sized = { ...election, ballots: createZeroMerkleList(BOARD_DEPTH, ballots) }
      return codeOf(checkTransaction(withElection(chain.state, sized), ballot, chain.state.head.time))
    }
    assert.equal(check(MAX_BALLOTS - 1), 'ok')
    assert.equal(check(MAX_BALLOTS), 'board-full')
  })

  it('of ballots on one board, also where a block reaches it', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const sized = {
      ...requireElectionLists(chain.state, uuid)!,
      ballots: createZeroMerkleList(BOARD_DEPTH, MAX_BALLOTS - 2),
      voters: createZeroMerkleList(NO_VOTERS.depth, MAX_BALLOTS / 8),
    }
    const ballots = [0, 1, 2].map((voter) => cast(aBallot(beleniosOf(chain, uuid), voter)))
    const state = withElection(chain.state, sized)
    const { block, rejected } = buildBlock(state, ballots, state.head.time + 1, inputsOf(chain, []))
    assert.equal(block.transactions.length, 2)
    assert.deepEqual(
      rejected.map(({ rejection }) => rejection.code),
      ['board-full'],
    )
  })

  it('of ballots on one board, and goes on if the archive has too many files', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    const election = requireElectionLists(chain.state, uuid)!
    const { draft, board } = election.record
    const long = withElectionRecordFields(election, { board: { ...board!, height: MAX_BALLOTS - 1 } })
    const ballot = cast(aBallot(beleniosOf(chain, uuid), 0))
    const inputs = inputsOf(chain, [])
    const voted = buildBlock(withElection(chain.state, long), [ballot], chain.state.head.time + 1, inputs)
    assert.equal(voted.block.transactions.length, 1)
    const closed = buildBlock(voted.execution.state, [], draft.closesAt, inputs)
    assert.equal(requireElectionLists(closed.execution.state, uuid)?.record.board?.height, MAX_BALLOTS + 2)
  })

  it('of places that an administrator ever drafts', () => {
    const chain = aChain()
    const { state } = chain
    const check = (total: number): string => {
      const usedPlaces = new Map([
        [toHex(keyOf('administrator 1')), total - measureElectionQuotaCost({ draft: aDraft() })],
      ])
      const sized = { ...state, inside: { ...state.inside, usedPlaces } }
      return codeOf(checkTransaction(sized, draftBy(chain, aDraft()), state.head.time))
    }
    assert.equal(check(MAX_QUOTA_EVER), 'ok')
    assert.equal(check(MAX_QUOTA_EVER + 1), 'draft-invalid')
  })

  it('of places that an administrator drafts in a day', () => {
    const chain = aChain()
    extend(chain, [draftBy(chain, aDraft())])
    extend(chain, [], aDraft().opensAt)
    const ended = requireElectionLists(chain.state, aDraft().uuid)!
    const midnight = GENESIS_TIME + 86_400_000
    const draft = aDraft({ uuid: 'Second1Bridge2', opensAt: midnight + 60_000, closesAt: midnight + 120_000 })
    const check = (total: number, time: number, name = 'administrator 1'): string => {
      const pieces = {
        ids: [],
        own: total - measureElectionQuotaCost(ended.record) - measureElectionQuotaCost({ draft }),
      }
      const sized = withElection(
        chain.state,
        withElectionRecordFields(ended, { pieces, administrator: keyOf(name) }),
      )
      return codeOf(checkTransaction(sized, draftBy(chain, draft), time))
    }
    assert.equal(check(MAX_QUOTA_PER_DAY, midnight - 1), 'ok')
    assert.equal(check(MAX_QUOTA_PER_DAY + 1, midnight - 1), 'draft-invalid')
    assert.equal(check(MAX_QUOTA_PER_DAY + 1, midnight), 'ok')
    assert.equal(check(MAX_QUOTA_PER_DAY + 1, midnight - 1, 'administrator 2'), 'ok')
  })

  for (const version of [3, 4])
    it(`of a voter's ballots in a minute: in version ${version}, ${version < 4 ? 'only in pools' : 'also in blocks'}`, () => {
      const chain = aChainOfVersion(version)
      const election = beleniosOf(chain, anOpenElection(chain))
      const ballot = (number: number) => cast(aBallot(election, 0, undefined, `ballot ${number}`))
      for (let i = 1; i <= MAX_BALLOTS_PER_MINUTE; i++) extend(chain, [ballot(i)])
      assert.equal(codeOf(checkTransaction(chain.state, ballot(0), chain.state.head.time)), 'too-often')
      if (version < 4) extend(chain, [ballot(0)])
      else {
        restart(chain)
        assertLastRefused(chain, [ballot(0)], 'too-often')
      }
    })

  it('of chunks of one roll', () => {
    const chain = aChain()
    const { draft, chunks } = aPreparation(chain.networkId, aDraft(), aRoll(1))
    assert.ok(draft.kind === 'draft' && chunks[0]?.kind === 'rollChunk')
    const chunk = chunks[0]
    extend(chain, [draft])
    const check = (count: number): string =>
      codeOf(checkTransaction(chain.state, { ...chunk, index: count - 1, count }, chain.state.head.time))
    assert.equal(check(MAX_ROLL_CHUNKS), 'ok')
    assert.equal(check(MAX_ROLL_CHUNKS + 1), 'roll-invalid')
  })

  it('of bytes in a ballot and in a record', () => {
    const ballot = decodeTransaction(new Uint8Array(MAX_BALLOT_BYTES + 2).fill(5))
    assert.ok(!ballot.ok && /a ballot of more than/.test(ballot.error.detail))
    const within = decodeTransaction(new Uint8Array(MAX_BALLOT_BYTES + 1).fill(5))
    assert.ok(!within.ok && !/more than/.test(within.error.detail))
    const record = decodeRecord(new Uint8Array(MAX_RECORD_BYTES + 1))
    assert.ok(!record.ok && /at most/.test(record.error.detail))
  })
})

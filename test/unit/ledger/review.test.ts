/** The rules V1 to V6 of a count that validators review. */
import { strict as assert } from 'node:assert'
import { concatAll } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { shuffleBytes } from '../../../core/election/mixnet/bytes.ts'
import { awaitedTrustees } from '../../../core/ledger/dkg/ceremony.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { maxMixedVoters } from '../../../core/ledger/mixing/mixnet.ts'
import { awaitsValidators, mixingPieces } from '../../../core/ledger/mixing/review.ts'
import { mixingTurnMs } from '../../../core/ledger/mixing/turns.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import {
  findVoterCiphertexts,
  iterateVoterCiphertexts,
  NO_NUMBERS,
  withVoterCiphertexts,
} from '../../../core/ledger/state/cast-numbers.ts'
import { withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import { electionCeremony, requireElectionLists, withElection } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { aChange, aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import { extend, recordOf, signed } from '../../support/ledger/ledger-builders.ts'
import { queryPeer } from '../../support/ledger/plain-evidence.ts'
import {
  ALWAYS_REVIEWING,
  aClosedCount,
  aFinding,
  aWork,
  reviewAll,
  reviewOf,
  type TestCount,
  workInTurn,
} from '../../support/ledger/review-builders.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const recordIn = ({ chain, uuid }: TestCount) => recordOf(chain, uuid)
const faultsIn = (count: TestCount) =>
  recordIn(count).mixing!.faults.map(({ owner, kind }) => `${owner} ${kind}`)
const acceptedIn = (count: TestCount) =>
  recordIn(count).review!.accepted.map(({ kind, owner }) => `${kind} ${owner}`)
const flippedAt = (at: number) => (bytes: Uint8Array) => bytes.with(at, bytes.at(at)! ^ 1)

function codeOf({ chain: { state } }: TestCount, transaction: Transaction): string {
  const checked = checkTransaction(state, transaction, state.head.time + 1)
  return checked.ok ? 'ok' : checked.error.code
}

function passDeadline(count: TestCount): void {
  const { chain } = count
  const { deadline } = recordIn(count).mixing!
  while (chain.state.head.time < deadline) extend(chain, [], chain.state.head.time + 1000)
}

/** Lets trustee 1 announce its work, and withhold the pieces. */
async function withhold(count: TestCount, times: number): Promise<void> {
  for (let i = 0; i < times; i++) extend(count.chain, [(await aWork(count, 1))[0]])
}

function passUntil({ chain }: TestCount, time: number): void {
  while (chain.state.head.time < time) extend(chain, [], Math.min(time, chain.state.head.time + 1000))
}

describe('a count that validators review', () => {
  let closed: TestCount
  before(() => {
    closed = aClosedCount()
  })
  const aCount = (): TestCount => ({ ...closed, chain: aCopy(closed.chain) })

  it('ends with an archive that passes the audit, although the node restarts at every step', async () => {
    const count = await workInTurn(aCount(), [])
    const { chain, uuid } = count
    for (const trustee of [1, 2, 3, 1]) {
      for (const transaction of await aWork(count, trustee)) {
        extend(chain, [transaction])
        chain.state = unwrap(
          loadState(chain.genesis, chain.networkId, chain.image.values(), ALWAYS_REVIEWING),
        )
      }
      await reviewAll(count)
    }
    assert.equal(acceptedIn(count).join(), 'tally 0,shuffle 1,shuffle 2,decryption 3,decryption 1,result 0')
    assert.deepEqual(recordIn(count).result?.[0], [0n, 1n, 2n])
    assert.throws(() => resultOf(recordIn(count)), /fetched first/)
    assert.ok(auditArchive((await queryPeer(chain, uuid)).evidence.archive).ok)
  })

  it('V5 needs a quorum of equal findings, one from each validator', async () => {
    const count = aCount()
    const outcome = (await reviewOf(count)).outcome!
    extend(count.chain, [
      aFinding(count, 1, outcome),
      aFinding(count, 2, outcome),
      aFinding(count, 3, { ...outcome, length: 1 }),
    ])
    assert.deepEqual(acceptedIn(count), [])
    assert.equal(codeOf(count, aFinding(count, 3, outcome)), 'already-signed')
    assert.equal(codeOf(count, aFinding(count, 5, outcome)), 'unknown-validator')
    assert.equal(codeOf(count, aFinding(count, 4, { ...outcome, counts: [[1n]] })), 'wrong-step')
    extend(count.chain, [aFinding(count, 4, outcome)])
    assert.deepEqual(acceptedIn(count), ['tally 0'])
  })

  it('V4 takes no finding about earlier work, and drops those of an earlier validator set', async () => {
    const count = aCount()
    const { chain } = count
    const earlier = aFinding(count, 4)
    await reviewAll(count)
    extend(chain, await aWork(count, 1))
    assert.equal(codeOf(count, earlier), 'wrong-step')
    const { outcome } = await reviewOf(count)
    extend(chain, [aFinding(count, 1, outcome), aFinding(count, 4, outcome)])
    const [changes, from] = [[aChange('validator', { leaving: 'validator 4' })], chain.state.head.height + 4]
    const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from })
    extend(chain, [
      motion,
      anApproval(chain, 'validator 2', motion),
      anApproval(chain, 'validator 3', motion),
    ])
    while (chain.state.head.height < from - 1) extend(chain, [])
    assert.equal(codeOf(count, aFinding(count, 4, outcome)), 'unknown-validator')
    extend(chain, [])
    extend(chain, [aFinding(count, 2, outcome)])
    assert.deepEqual(acceptedIn(count), ['tally 0'])
    extend(chain, [aFinding(count, 1, outcome)])
    assert.deepEqual(acceptedIn(count), ['tally 0', 'shuffle 1'])
  })

  it('V1 V2 takes only the pieces of the latest announcement, each once', async () => {
    const count = await workInTurn(aCount(), [])
    const [part, piece] = await aWork(count, 1)
    assert.equal(codeOf(count, piece!), 'wrong-step')
    assert.equal(codeOf(count, { ...part, content: new Uint8Array(64) } as Transaction), 'wrong-step')
    extend(count.chain, [part])
    assert.equal(codeOf(count, piece!), 'ok')
    assert.equal(codeOf(count, { ...piece!, content: flippedAt(0)(piece!.content) }), 'piece-invalid')
    const again = await aWork(count, 1)
    extend(count.chain, [again[0]])
    for (const old of [part, piece!]) assert.equal(codeOf(count, old), 'wrong-step')
    extend(count.chain, again.slice(1))
    for (const late of [...again, ...(await aWork(count, 1))]) assert.equal(codeOf(count, late), 'wrong-step')
  })

  const pauseEnd = (count: TestCount) => recordIn(count).review!.attempts[0]!.pausedUntil
  const turnLength = (count: TestCount) => recordIn(count).mixing!.deadline - count.chain.state.head.time

  it('V1 doubles the pause from the third decryption on, for this trustee alone', async () => {
    const count = await workInTurn(aCount(), [1])
    const turn = turnLength(count)
    await workInTurn(count, [2])
    const [other] = await aWork(count, 2)
    extend(count.chain, await aWork(count, 1, flippedAt(-1)))
    await reviewAll(count)
    await withhold(count, 1)
    for (const turns of [1, 2, 4]) {
      await withhold(count, 1)
      const end = count.chain.state.head.time + turns * turn
      const [part] = await aWork(count, 1)
      passUntil(count, end - 1)
      assert.deepEqual([codeOf(count, part), codeOf(count, other)], ['wrong-step', 'ok'])
      passUntil(count, end)
      assert.equal(codeOf(count, part), 'ok')
    }
    await workInTurn(count, [1, 2])
    assert.equal(recordIn(count).phase, 'tallied')
  })

  it('V1 pauses repeated shuffles, and gives a whole turn after the pause', async () => {
    const count = await workInTurn(aCount(), [])
    const turn = turnLength(count)
    await withhold(count, 2)
    extend(count.chain, await aWork(count, 1, flippedAt(-1)))
    for (const trustee of [2, 3]) {
      await reviewAll(count)
      extend(count.chain, await aWork(count, trustee, flippedAt(-1)))
    }
    await reviewAll(count)
    const early = checkTransaction(
      count.chain.state,
      (await aWork(count, 1))[0],
      count.chain.state.head.time + 1,
    )
    assert.match(JSON.stringify(early), /too often/)
    passUntil(count, pauseEnd(count))
    assert.equal(turnLength(count), turn)
    await workInTurn(count, [1, 2, 1, 2])
    assert.equal(recordIn(count).phase, 'tallied')
  })

  it('V3 waits for the validators only while work is in the queue', async () => {
    const count = aCount()
    assert.equal(awaitsValidators(recordIn(count)), true)
    await reviewAll(count)
    assert.equal(awaitsValidators(recordIn(count)), false)
  })

  it('V2 takes the pieces of long work in any order', async () => {
    const count = await workInTurn(aCount(), [])
    const { chain, uuid } = count
    const [announcement] = await aWork(count, 1)
    assert.ok(announcement.kind === 'mixingPart')
    // The size of a shuffle follows from this number alone.
    const voted = 3000
    chain.state = withElection(
      chain.state,
      withElectionRecordFields(requireElectionLists(chain.state, uuid)!, { voted }),
    )
    const pieces = mixingPieces(uuid, { owner: 1, step: 0 }, new Uint8Array(shuffleBytes(1, voted)))
    extend(chain, [
      signed(
        chain.networkId,
        { ...announcement, content: concatAll(pieces.map(transactionId)) },
        'trustee 1',
      ),
    ])
    const waiting = [2, 0, 1].map((index) => {
      extend(chain, [pieces[index]!])
      return recordIn(count).review!.waiting.length
    })
    assert.deepEqual(waiting, [0, 0, 1])
  })

  it('V2 refuses an announced piece that is a byte too short or too long', async () => {
    for (const shufflers of [[], [1, 2]]) {
      const count = await workInTurn(aCount(), shufflers)
      for (const more of [-1, 1]) {
        const [part, piece] = await aWork(count, 1, ({ length }) => new Uint8Array(length + more))
        extend(count.chain, [part])
        assert.equal(codeOf(count, piece!), 'piece-invalid')
      }
    }
  })

  it('V3 blames a trustee for a missing piece, but not for slow validators', async () => {
    const count = await workInTurn(aCount(), [])
    const [part, piece] = await aWork(count, 1)
    extend(count.chain, [part])
    passDeadline(count)
    assert.equal(codeOf(count, piece!), 'wrong-step')
    extend(count.chain, await aWork(count, 2))
    passDeadline(count)
    assert.deepEqual(awaitedTrustees(recordIn(count), electionCeremony(count.chain.state, count.uuid)!), [])
    await reviewAll(count)
    assert.deepEqual([faultsIn(count), acceptedIn(count)], [['1 silent'], ['tally 0', 'shuffle 2']])
  })

  for (const [what, change] of Object.entries({
    'a false last scalar': flippedAt(-1),
    'a false point': flippedAt(31),
  }))
    it(`names the trustee whose shuffle and decryption have ${what}, and goes on`, async () => {
      const count = await workInTurn(aCount(), [])
      for (const _ of ['shuffles', 'decryptions']) {
        extend(count.chain, await aWork(count, 1, change))
        await workInTurn(count, [2, 3])
      }
      assert.deepEqual(faultsIn(count), ['1 false-shuffle', '1 false-decryption'])
      assert.equal(recordIn(count).phase, 'tallied')
    })

  it('drops a waiting decryption that is not needed any more', async () => {
    const count = await workInTurn(aCount(), [1, 2])
    for (const trustee of [3, 2, 1]) extend(count.chain, await aWork(count, trustee))
    await reviewAll(count)
    assert.deepEqual(acceptedIn(count).slice(3), ['decryption 3', 'decryption 2', 'result 0'])
  })

  it('allows four rankings on the largest roll, and gives a turn time for its ballots', () => {
    const { safeguards, draft } = recordIn(closed)
    const four = { ...draft, questions: Array(4).fill(draft.questions[2]) }
    assert.equal(maxMixedVoters({ draft: four, safeguards: safeguards! }), 2 ** 20)
    assert.equal(maxMixedVoters({ draft: four }), 4096)
    const turnMs = (ballots: number) => mixingTurnMs(1, ballots, { heartbeatMs: 0, roundTimeoutMs: 0 })
    assert.deepEqual([16_384, 16_385].map(turnMs), [327_680, 327_684])
  })
})

describe('the table of encrypted rankings', () => {
  it('replaces a ballot without changing the earlier version', () => {
    const entry = (place: number, value: number) => [place, Uint8Array.of(value, value)] as const
    const first = withVoterCiphertexts(NO_NUMBERS, [entry(999_999, 1), entry(129, 0), entry(128, 3)])
    const second = withVoterCiphertexts(first, [entry(128, 4)])
    assert.deepEqual([...iterateVoterCiphertexts(second)], [entry(128, 4), entry(129, 0), entry(999_999, 1)])
    assert.deepEqual(
      [128, 130, 0].map((place) => findVoterCiphertexts(first, place)?.[0]),
      [3, undefined, undefined],
    )
  })
})

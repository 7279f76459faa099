/** A trustee acts only on the state of an election that it has checked. */

import { strict as assert } from 'node:assert'
import { refuse } from '../../../../core/base/result.ts'
import type { ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { createMemoryDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { createLocalTrusteeBoard, type TrusteeBoard } from '../../../../node/trustee/board.ts'
import type { NodeChain } from '../../../support/node/node-chain.ts'
import { aClosedElection } from '../../../support/trustees/closed.ts'
import { responsesTo } from '../../../support/trustees/shown.ts'

const withVoters = ({ record, ceremony }: ElectionWithCeremony, voted: number): ElectionWithCeremony => ({
  record: { ...record, voted },
  ceremony,
})

/** Compares the number of voters, as a recount does. */
const recounting = (on: NodeChain): Partial<TrusteeBoard> => ({
  checkTally: async (election, ...rest) =>
    election.record.voted === 1
      ? createLocalTrusteeBoard(on).checkTally(election, ...rest)
      : refuse('wrong-tally', 'the board has one ballot'),
})

describe('the minimum of voters: a trustee that wants ten voters', () => {
  it('does not decrypt a tally that it has checked when a quorum then certifies more voters for it', async () => {
    const { on, view } = await aClosedElection(true)
    const showing = { minVoters: 10, board: recounting(on) }
    assert.deepEqual(await responsesTo(on, 'A', [view, withVoters(view, 10)], showing), [])
    assert.equal((await responsesTo(on, 'A', [view], { board: recounting(on) })).length, 1)
  })

  it('decrypts an empty tally, which reveals no vote', async () => {
    const { view } = await aClosedElection(false, [])
    assert.equal(view.record.phase, 'tallied')
  })

  it('does not decrypt a ballot when a quorum certifies that there is none', async () => {
    for (const isRanked of [false, true]) {
      const { on, view } = await aClosedElection(isRanked)
      const showing = { minVoters: 10, board: recounting(on) }
      assert.deepEqual(await responsesTo(on, 'A', [view, withVoters(view, 0)], showing), [])
    }
  })

  it('does not ask its operator about a number of voters that it has not checked', async () => {
    const { on, view } = await aClosedElection(false)
    const decryptions = createMemoryDecryptionRecords()
    await responsesTo(on, 'A', [withVoters(view, 9)], { minVoters: 10, decryptions, board: recounting(on) })
    assert.deepEqual(await decryptions.loadAwaitingPermission(), [])
  })
})

describe('a trustee without a validator', () => {
  it('goes on after a certified election that contradicts itself', async () => {
    const { on, view } = await aClosedElection(false)
    const impossible = { ...view, record: { ...view.record, electionHash: new Uint8Array(32) } }
    const failures: unknown[] = []
    const sent = await responsesTo(on, 'A', [impossible, view], {
      onFailure: (error) => failures.push(error),
    })
    assert.deepEqual([failures, sent.length], [[], 1])
  })
})

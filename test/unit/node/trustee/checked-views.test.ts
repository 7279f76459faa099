/** A trustee acts only on the state of an election that it has checked. */

import { strict as assert } from 'node:assert'
import type { ElectionWithCeremony } from '../../../../client/index.ts'
import { ok, refuse } from '../../../../core/base/index.ts'
import { memoryDecryptions } from '../../../../node/home/trustee-decryptions.ts'
import type { TrusteeBoard } from '../../../../node/trustee/board.ts'
import { ALL_TYPES } from '../../../support/ledger/mixing-builders.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { heldBy } from '../../../support/trustees/material.ts'
import {
  aDraftOn,
  finaliseWaiting,
  passTo,
  recordOn,
  standingOn,
  startTrusteeOn,
} from '../../../support/trustees/on-chain.ts'
import { answersTo } from '../../../support/trustees/shown.ts'

/** An election without ballots that waits for the decryption of its only trustee. */
async function aClosedElection(isRanked: boolean): Promise<{ on: NodeChain; view: ElectionWithCeremony }> {
  const on = await aNodeChain()
  const trustee = startTrusteeOn(on, 'A', { minVoters: 10 })
  const questions = isRanked ? { questions: [ALL_TYPES[2]!] } : {}
  const { draft, registrars } = await aDraftOn(on, { ...heldBy(0, [], ['A']), ...questions })
  await on.extend(registrars)
  while (recordOn(on, draft.uuid).phase === 'draft') await finaliseWaiting(on)
  await passTo(on, draft.opensAt)
  await passTo(on, draft.closesAt)
  await finaliseWaiting(on)
  await trustee.stop()
  return { on, view: standingOn(on, draft.uuid) }
}

const withVoters = ({ record, ceremony }: ElectionWithCeremony, voted: number): ElectionWithCeremony => ({
  record: { ...record, voted },
  ceremony,
})

/** Compares the number of voters, as a recount does. */
const checkTally: TrusteeBoard['checkTally'] = async ({ record }) =>
  record.voted === 0
    ? ok(record.mixing ? [new Uint8Array(0)] : [])
    : refuse('wrong-tally', 'the board has no ballots')

describe('the minimum of voters: a trustee that wants ten voters', () => {
  it('does not decrypt a tally that it has checked when a quorum then certifies more voters for it', async () => {
    const { on, view } = await aClosedElection(true)
    const showing = { minVoters: 10, board: { checkTally } }
    assert.deepEqual(await answersTo(on, 'A', [view, withVoters(view, 10)], showing), [])
    assert.equal((await answersTo(on, 'A', [view], { board: { checkTally } })).length, 1)
  })

  it('does not ask its operator about a number of voters that it has not checked', async () => {
    const { on, view } = await aClosedElection(false)
    const decryptions = memoryDecryptions()
    await answersTo(on, 'A', [withVoters(view, 9)], { minVoters: 10, decryptions, board: { checkTally } })
    assert.deepEqual(await decryptions.waiting(), [])
  })
})

describe('a trustee without a validator', () => {
  it('goes on after a certified election that contradicts itself', async () => {
    const { on, view } = await aClosedElection(false)
    const impossible = { ...view, record: { ...view.record, electionHash: new Uint8Array(32) } }
    const failures: unknown[] = []
    const sent = await answersTo(on, 'A', [impossible, view], { onFailure: (error) => failures.push(error) })
    assert.deepEqual([failures, sent.length], [[], 1])
  })
})

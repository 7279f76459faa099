import { strict as assert } from 'node:assert'
import { createAnyBallot } from '../../../../core/election/ballots/create-ballot.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { aMotion, anApproval } from '../../../support/ledger/governance-builders.ts'
import { aGenesis, cast, secretOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../../support/ledger/mixing-builders.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { heldBy } from '../../../support/trustees/material.ts'
import { aDraftOn, passTo, recordOn, startTrusteeOn } from '../../../support/trustees/on-chain.ts'

const NAMES = ['A', 'B']

/** Finalises the transactions in the mempool that the ledger takes, and lets the trustees react. */
async function finaliseValid(on: NodeChain): Promise<void> {
  await on.clock.settle()
  const entries = [...on.mempool.entries()]
  const { rejected } = await on.chain.buildBlock(entries, on.chain.state().head.time + 1000)
  on.mempool.dropRejected(rejected)
  await on.extend(entries.filter(({ id }) => !rejected.has(id)).map(({ transaction }) => transaction))
  await on.clock.settle()
}

describe('trustees at the upgrade to protocol version 4', () => {
  for (const [work, isRanked, shuffles] of [
    ['a decryption of sums', false, 0],
    ['the second shuffle', true, 1],
    ['a decryption of rankings', true, 2],
  ] as const)
    it(`finish with proofs of their factors if ${work} waits in the pool`, async () => {
      const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: 3, noticeBlocks: 2 }) })
      for (const name of NAMES) startTrusteeOn(on, name)
      const questions = isRanked ? { questions: [ALL_TYPES[2]!] } : {}
      const { draft, registrars } = await aDraftOn(on, { ...heldBy(2, NAMES), ...questions })
      const record = () => recordOn(on, draft.uuid)
      await on.extend(registrars)
      while (record().phase === 'draft') await finaliseValid(on)
      await passTo(on, draft.opensAt)
      const answers = [isRanked ? [1, 2, 3] : [1, 0]]
      await on.extend([
        cast(createAnyBallot(electionOf(record())!, secretOf(0), answers, seededRandom('ballot'))),
      ])
      await passTo(on, draft.closesAt)
      for (let shuffle = 0; shuffle < shuffles; shuffle++) await finaliseValid(on)
      const place = { networkId: on.networkId, state: on.chain.state() }
      const motion = aMotion(place, 'validator 1', { version: 4, from: place.state.head.height + 3 })
      await on.extend([motion, anApproval(place, 'validator 2', motion)])
      await on.extend([])
      for (let blocks = 0; blocks < 5 && record().phase === 'decrypting'; blocks++) await finaliseValid(on)
      assert.equal(record().phase, 'tallied')
      assert.equal(record().safeguards?.factorProofs.length, 2)
      assert.deepEqual(record().mixing?.faults ?? [], [])
    })
})

/** Several elections at the same time on four nodes. `npm run rehearse -- russia` holds 1,700 of them. */

import { strict as assert } from 'node:assert'
import { quorum } from '../../../consensus/quorum.ts'
import { pointToHex } from '../../../core/crypto/group.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import type { ElectionDraft, Phase } from '../../../core/ledger/types.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aPreparation, aRoll, seededRandom } from '../../support/ledger/ledger-builders.ts'
import {
  aRunningNetwork,
  castThrough,
  electionAt,
  type NodeNetwork,
} from '../../support/node/node-network.ts'
import { aDraftFor } from '../../support/trustees/on-network.ts'

const ELECTIONS = [0, 1, 2]
const VOTERS = byDepth(4, 8)

async function untilAll(
  network: NodeNetwork,
  drafts: readonly ElectionDraft[],
  phase: Phase,
  limitMs: number,
): Promise<void> {
  const isThere = (): boolean => drafts.every(({ uuid }) => network.record(3, uuid)?.phase === phase)
  await network.runUntil(isThere, limitMs, `all are ${phase}`)
}

describe('elections at the same time', () => {
  it('get every ballot final and every result right, each with its own roll and key', async () => {
    const network = await aRunningNetwork(4)
    const { trustees } = network.genesis
    const drafts = ELECTIONS.map((number) =>
      aDraftFor(network, 20_000, {
        uuid: createUuid(seededRandom(`election ${number}`)),
        closesAt: network.clock.now() + 40_000,
        mandatoryTrustees: [],
        trustees,
        trusteeThreshold: quorum(trustees.length),
      }),
    )
    const rolls = ELECTIONS.map((number) => aRoll(number + VOTERS).slice(number))
    const prepared = drafts.map((draft, i) => aPreparation(network.networkId, draft, rolls[i]!))
    for (const [i, { draft }] of prepared.entries()) assert.equal(await network.submit(i, draft), 'accepted')
    await untilAll(network, drafts, 'draft', 10_000)
    for (const [i, { chunks }] of prepared.entries())
      for (const chunk of chunks) assert.equal(await network.submit(i, chunk), 'accepted')
    const haveRolls = (): boolean => drafts.every(({ uuid }) => network.record(0, uuid)?.rolls.length === 1)
    await network.runUntil(haveRolls, 10_000, 'the rolls')
    for (const { signatures } of prepared)
      for (const signature of signatures) assert.equal(await network.submit(0, signature), 'accepted')
    await untilAll(network, drafts, 'open', 60_000)
    const keys = drafts.map(({ uuid }) => pointToHex(electionAt(network, 0, uuid).publicKey))
    assert.equal(new Set(keys).size, drafts.length)

    // One voter of each election after the other, as people come. In election N, N + 1 voters are for it.
    for (let voter = 0; voter < VOTERS; voter++)
      for (const [number, { uuid }] of drafts.entries())
        await castThrough(network, voter % 4, uuid, number + voter, [voter <= number ? [1, 0] : [0, 1]])
    await untilAll(network, drafts, 'tallied', 60_000)
    for (const [number, { uuid }] of drafts.entries()) {
      const { ballots, result } = network.record(3, uuid)!
      assert.deepEqual([ballots, result], [VOTERS, [[BigInt(number + 1), BigInt(VOTERS - number - 1)]]])
    }
    await network.stopAll()
  })
})

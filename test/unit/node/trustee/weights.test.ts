/** In protocol version 6, a trustee decrypts a tally that shows a voter by weight only after an acceptance. */

import { strict as assert } from 'node:assert'
import { DISCLOSURE_ACCEPTED } from '../../../../core/ledger/record/secrecy.ts'
import { releaseFigures } from '../../../../core/ledger/requests/figures.ts'
import {
  createMemoryDecryptionRecords,
  type DecryptionRecords,
} from '../../../../node/safety/trustee-decryptions.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { atSecond } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  aBallot,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  keyOf,
  signed,
} from '../../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'
import { showChain, startAloneOn } from '../../../support/trustees/alone.ts'
import { heldBy } from '../../../support/trustees/material.ts'
import {
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  waitingOn,
} from '../../../support/trustees/on-chain.ts'

const TIMES = { ...heldBy(0, [], ['City']), opensAt: atSecond(60), closesAt: atSecond(120) }
const { uuid } = aDraftWith({}, TIMES)
const [WITH_HOLDER, WITHOUT_HOLDER] = [
  [0, 1, 2, 3],
  [1, 2, 3],
]
const ACCEPTING = `${DISCLOSURE_ACCEPTED}The statutes say so`

/** Holds an election up to its count. Voter 0 has 100 votes. With `reasons`, registrars 1, 2… sign releases. */
async function counting(voters: readonly number[], ...reasons: readonly string[]): Promise<NodeChain> {
  const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: 6 }) })
  const trustee = startTrusteeOn(on, 'City')
  const provisions = { leastBallots: 3, ...(reasons.length > 0 && { release: true as const }) }
  const prepared = aPreparation(
    on.networkId,
    aDraftWith({ provisions }, TIMES),
    aRoll(4, [100n, 1n, 1n, 1n]),
    true,
  )
  await on.extend([prepared.draft])
  await on.extend([...prepared.chunks, ...prepared.signatures])
  while (recordOn(on, uuid).phase === 'draft') await finaliseWaiting(on)
  await trustee.stop()

  await passTo(on, TIMES.opensAt)
  const election = choiceElectionOf(recordOn(on, uuid))!
  await on.extend(voters.map((voter) => cast(aBallot(election, voter, [[1, 0]]))))
  await passTo(on, TIMES.closesAt)

  const parts = [{ uuid, act: { kind: 'release', figures: releaseFigures(recordOn(on, uuid)) } } as const]
  for (const [i, reason] of reasons.entries()) {
    const [name, request] = [`registrar ${i + 1}`, { parts, reason, expiresAt: atSecond(3600) }]
    await on.extend([
      signed(on.networkId, { kind: 'request', registrar: keyOf(name), request, isRetraction: false }, name),
    ])
  }
  await on.extend([])
  assert.equal(recordOn(on, uuid).phase, 'decrypting')
  return on
}

/** Each of these says whether a trustee decrypts within some seconds. */
const TRUSTEES: Readonly<
  Record<string, (on: NodeChain, decryptions: DecryptionRecords) => Promise<boolean>>
> = {
  'in a validator': async (on, decryptions) => {
    const trustee = startTrusteeOn(on, 'City', { decryptions })
    await on.clock.advance(5000)
    await trustee.stop()
    return waitingOn(on).length > 0
  },
  alone: async (on, decryptions) => {
    const { genesis, networkId } = on
    const [shown, clock] = [await showChain(on), createManualClock(atSecond(200))]
    const trustee = await startAloneOn(shown, 'City', {
      genesis,
      networkId,
      clock,
      logger: SILENT,
      decryptions,
    })
    for (let i = 0; i < 8; i++) await clock.advance(1000)
    await trustee.stop()
    return shown.decryptions.length > 0
  },
}

for (const [place, decrypts] of Object.entries(TRUSTEES))
  describe(`a trustee ${place}, in an election with a large holder`, () => {
    const decryptsAfter = async (...args: Parameters<typeof counting>): Promise<boolean> =>
      decrypts(await counting(...args), createMemoryDecryptionRecords())

    it('waits for its operator if that holder has voted, and the count has begun by itself', async () => {
      const [on, decryptions] = [await counting(WITH_HOLDER), createMemoryDecryptionRecords()]
      assert.equal(await decrypts(on, decryptions), false)

      const [waiting] = await decryptions.loadAwaitingPermission()
      assert.ok(waiting)
      assert.deepEqual([waiting.reason, waiting.isRevealing], ['weights', true])
      await decryptions.allow(waiting, waiting.hash)
      assert.equal(await decrypts(on, decryptions), true)
    })

    it('decrypts at once if that holder has not voted', async () => {
      assert.equal(await decryptsAfter(WITHOUT_HOLDER), true)
    })

    it('decrypts after a release only if the request that has made it accepts the disclosure', async () => {
      assert.equal(await decryptsAfter(WITH_HOLDER, ACCEPTING, '', ''), false)
      assert.equal(await decryptsAfter(WITH_HOLDER, '', ACCEPTING, ACCEPTING), true)
    })
  })

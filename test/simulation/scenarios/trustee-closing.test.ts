/** When trustees decrypt an election whose closing the registrars have moved (T22). */

import { strict as assert } from 'node:assert'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { waitingText } from '../../../core/ledger/trustee/waiting-text.ts'
import type { PlanChange } from '../../../core/ledger/types.ts'
import {
  createMemoryDecryptionRecords,
  type WaitingDecryption,
} from '../../../node/safety/trustee-decryptions.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { aRequest, aSignature, atSecond } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  aBallot,
  aGenesis,
  aPreparation,
  aRoll,
  aStrike,
  cast,
} from '../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { aNodeChain, chainViewOf, type NodeChain } from '../../support/node/node-chain.ts'
import { type AloneOptions, showChain, startAloneOn } from '../../support/trustees/alone.ts'
import { heldBy } from '../../support/trustees/material.ts'
import { finaliseWaiting, passTo, recordOn, startTrusteeOn } from '../../support/trustees/on-chain.ts'

const [EARLIEST, EARLY, PLANNED, LATE] = [atSecond(600), atSecond(1200), atSecond(1800), atSecond(2400)]
const MINUTE_MS = 60_000
const REGISTRARS = ['registrar 1', 'registrar 2']
const DRAFT = aDraftWith(
  { provisions: { closing: { earliest: EARLIEST, latest: LATE, reopenMs: 0, leastVoters: 3 } } },
  { ...heldBy(0, [], ['City']), opensAt: atSecond(60), closesAt: PLANNED },
)
const { uuid } = DRAFT

/** Opens an election, in which three voters vote. */
async function opened(version: { readonly protocolVersion?: number } = {}): Promise<NodeChain> {
  const genesis = aGenesis({ validators: 4, ...version })
  const on = await aNodeChain({ genesis, signers: [0, 1, 2] })
  const trustee = startTrusteeOn(on, 'City')
  const { draft, chunks, signatures } = aPreparation(on.networkId, DRAFT, aRoll(3))
  await on.extend([draft])
  await on.extend([...chunks, ...signatures])
  for (let i = 0; i < 8 && recordOn(on, uuid).phase === 'draft'; i++) await finaliseWaiting(on)
  await trustee.stop()
  await passTo(on, DRAFT.opensAt)
  const election = choiceElectionOf(recordOn(on, uuid))!
  await on.extend([0, 1, 2].map((voter) => cast(aBallot(election, voter, [[1, 0]]))))
  return on
}

/** Holds an election until it closes at `to`. Some voters are struck off after the move. */
async function closedAt(to: number, onPaper: readonly number[] = [], version = {}): Promise<NodeChain> {
  const on = await opened(version)
  const move: PlanChange = { kind: 'move', from: PLANNED, to }
  await on.extend([1, 2].map((registrar) => aSignature(chainViewOf(on), uuid, registrar, aRequest(move))))
  if (onPaper.length > 0)
    await on.extend(REGISTRARS.map((name) => aStrike(chainViewOf(on), uuid, name, onPaper)))
  await passTo(on, to)
  assert.equal(recordOn(on, uuid).phase, 'decrypting')
  return on
}

/** Whether the trustee decrypts within some seconds, if its own clock shows `time`. */
async function decryptsAt(
  on: NodeChain,
  time: number,
  options: Partial<AloneOptions> = {},
): Promise<boolean> {
  const { genesis, networkId } = on
  const [shown, clock] = [await showChain(on), createManualClock(time)]
  const trustee = await startAloneOn(shown, 'City', { genesis, networkId, clock, logger: SILENT, ...options })
  for (let i = 0; i < 8; i++) await clock.advance(1000)
  await trustee.stop()
  return shown.decryptions.length > 0
}

describe('a trustee whose home is marked during the voting', () => {
  it('T22 asks at once if the election can have closed, and an answer holds until the next mark', async () => {
    const on = await opened()
    const [inside, alone, unaffected] = [
      createMemoryDecryptionRecords(),
      createMemoryDecryptionRecords(),
      createMemoryDecryptionRecords(),
    ]
    for (const home of [inside, alone]) await home.markRestored(EARLIEST, 'copy-behind')
    await unaffected.markRestored(EARLIEST - 1)
    await unaffected.dateRestoreMark((await unaffected.loadRestoreMark())!, EARLIEST - 1)
    const trustee = startTrusteeOn(on, 'City', { decryptions: inside })
    await on.clock.settle()
    await trustee.stop()
    for (const decryptions of [alone, unaffected]) await decryptsAt(on, EARLIEST, { decryptions })
    assert.deepEqual(await unaffected.loadAwaitingPermission(), [])
    for (const home of [inside, alone]) {
      const [{ election, cause, isEarly, hash, ...of }] = (await home.loadAwaitingPermission()) as [
        WaitingDecryption,
      ]
      assert.deepEqual([election, cause, isEarly], [uuid, 'copy-behind', true])
      await home.allow({ ...of, election }, hash)
    }

    await passTo(on, PLANNED)
    assert.equal(await decryptsAt(on, LATE, { decryptions: alone, minVoters: 4 }), false)
    assert.equal(await decryptsAt(on, LATE, { decryptions: alone }), true)
    // The clock is as old as the disk.
    await inside.markRestored(EARLIEST, 'rolled-back')
    assert.equal(await decryptsAt(on, LATE, { decryptions: inside }), false)
    const waiting = (await inside.loadAwaitingPermission()).map(({ cause, voters }) => [cause, voters])
    assert.deepEqual(waiting, [['rolled-back', 3]])
  })

  it('T22 dates the mark by a later block, if its clock and its first block were both behind', async () => {
    const on = await opened()
    const [decryptions, begunAt] = [createMemoryDecryptionRecords(), on.clock.now()]
    let aheadMs = 0
    await decryptions.markRestored(0)
    const trustee = startTrusteeOn(on, 'City', {
      decryptions,
      adversary: ({ board }) => ({ ...board, chainTime: () => on.clock.now() + aheadMs }),
    })

    for (const [ms, expected] of [
      [0, 0],
      [1000, 0],
      [60 * MINUTE_MS, 60 * MINUTE_MS],
    ] as const) {
      aheadMs = ms
      await on.clock.settle()
      await on.clock.advance(10_000)
      assert.equal(await decryptions.loadRestoredAt(), begunAt + expected)
    }
    await trustee.stop()
  })
})

describe('a trustee of an election whose closing has moved', () => {
  for (const [what, to] of Object.entries({ earlier: EARLY, later: LATE }))
    it(`T22 waits for the ${what} closing by its own clock`, async () => {
      const on = await closedAt(to)
      assert.equal(await decryptsAt(on, to - MINUTE_MS), false)
      assert.equal(await decryptsAt(on, to), true)
    })

  it('T22 waits for the earliest closing of the draft, whatever closing the validators certify', async () => {
    const on = await closedAt(EARLY)
    const certified: AloneOptions['certified'] = ({ record, ceremony }) => ({
      ceremony,
      record: { ...record, course: { closesAt: DRAFT.opensAt + 1 } },
    })
    assert.equal(await decryptsAt(on, EARLIEST - MINUTE_MS, { certified }), false)
    assert.equal(await decryptsAt(on, EARLIEST, { certified }), true)
  })

  it('T22 takes no earliest closing from a companion that the draft does not name', async () => {
    const on = await closedAt(EARLY)
    const companion = DRAFT.companion.replace(`${EARLIEST}`, `${DRAFT.opensAt + 1}`)
    const certified: AloneOptions['certified'] = ({ record, ceremony }) => ({
      ceremony,
      record: { ...record, companion, course: { closesAt: DRAFT.opensAt + 1 } },
    })
    assert.equal(await decryptsAt(on, EARLIEST - MINUTE_MS, { certified }), false)
  })

  it('T22 gets no ballots if strikes leave too few after an early closing', async () => {
    const { voted, reconciliation } = recordOn(await closedAt(EARLY, [0]), uuid)
    assert.deepEqual([voted, reconciliation?.sealed?.ballots], [0, 2])
  })

  it('T22 waits for its operator in that case in protocol version 6', async () => {
    const on = await closedAt(EARLY, [0], { protocolVersion: 6 })
    const read = { record: recordOn(on, uuid), ceremony: electionCeremony(chainViewOf(on).state, uuid)! }
    assert.match(waitingText(read) ?? '', new RegExp(`City .*; it has 2 of the 3 .*trustee allow ${uuid} `))
    const decryptions = createMemoryDecryptionRecords()
    assert.equal(await decryptsAt(on, LATE, { decryptions }), false)
    const [waiting] = await decryptions.loadAwaitingPermission()
    assert.ok(waiting)
    assert.deepEqual([waiting.election, waiting.voters, waiting.reason], [uuid, 2, 'few-voters'])
    await decryptions.allow(waiting, waiting.hash)
    assert.equal(await decryptsAt(on, LATE, { decryptions }), true)
  })
})

/** Pools, trustees and the pace of blocks while the count of an election waits, and after it has failed. */
import { strict as assert } from 'node:assert'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import { restsUntil } from '../../../core/ledger/blocks/idle.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { releaseFigures } from '../../../core/ledger/requests/figures.ts'
import { liveElections } from '../../../core/ledger/state/state.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import type { Chain } from '../../../node/chain/chain.ts'
import { CountReviewer } from '../../../node/chain/count-reviewer.ts'
import { findNextDeadline } from '../../../node/consensus/block-pacing.ts'
import { TRUSTEE_RETRY_MS } from '../../../node/safety/limits.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import { withMemoryScratch } from '../../../node/system/files/scratch.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { aRequest, aSignature, atSecond } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, anAnyBallot } from '../../support/ledger/mixing-builders.ts'
import { ALWAYS_REVIEWING, pieceLoader } from '../../support/ledger/review-builders.ts'
import { aNodeChain, ballotOn, chainViewOf, type NodeChain } from '../../support/node/node-chain.ts'
import {
  aNodeNetwork,
  castThrough,
  chainViewIn,
  type GossipDelay,
  type NodeNetwork,
} from '../../support/node/node-network.ts'
import { createInlineMixer } from '../../support/trustees/inline-mixer.ts'
import { heldBy } from '../../support/trustees/material.ts'
import {
  electionWithCeremonyOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
  waitingOn,
} from '../../support/trustees/on-chain.ts'

const HOUR_MS = 3_600_000
const HEARTBEAT_MS = 7000
const TRUSTEES = ['City', 'College', 'Paper']
const TIMES = { ...heldBy(2, TRUSTEES), opensAt: atSecond(100), closesAt: atSecond(8 * 3600) }

/** Opens an election whose trustees run, and casts one ballot. */
async function withOneBallot(draft: AccompaniedDraft): Promise<NodeChain> {
  const on = await aNodeChain()
  for (const name of TRUSTEES) startTrusteeOn(on, name)
  const steps = ledger.aPreparation(on.networkId, draft, ledger.aRoll(5))
  await on.extend([steps.draft, ...steps.chunks, ...steps.signatures])
  for (let step = 0; step < 4; step++) await finaliseWaiting(on)
  await passTo(on, draft.opensAt)
  await on.extend([ballotOn(on, draft.uuid, 0).transaction])
  return on
}

/** Runs two validators with an election that has opened, and that closes at second 80. */
async function whileOpen(
  provisions: Provisions,
  travel: GossipDelay,
  use: (network: NodeNetwork, uuid: string) => Promise<void>,
): Promise<void> {
  const network = aNodeNetwork(2, undefined, travel, { heartbeatMs: HEARTBEAT_MS })
  for (const index of [0, 1]) await network.start(index)
  const trustees = { mandatoryTrustees: [], trustees: network.genesis.trustees, trusteeThreshold: 2 }
  const draft = aDraftWith({ provisions }, { ...trustees, opensAt: atSecond(60), closesAt: atSecond(80) })
  const steps = ledger.aPreparation(network.networkId, draft, ledger.aRoll(3))
  try {
    for (const one of [steps.draft, ...steps.chunks, ...steps.signatures]) {
      await network.run(2000)
      await network.submit(0, one)
    }
    await untilStatus(network, draft.uuid, 'open', 60_000)
    await use(network, draft.uuid)
  } finally {
    await network.stopAll()
  }
}

function statusIn(network: NodeNetwork, uuid: string): string | undefined {
  const record = network.record(0, uuid)
  return record && statusOf(record)
}

function untilStatus(network: NodeNetwork, uuid: string, status: string, limitMs: number): Promise<void> {
  return network.runUntil(() => statusIn(network, uuid) === status, limitMs, status)
}

async function blocksIn(network: NodeNetwork, ms: number): Promise<number> {
  const before = network.height(0)
  await network.run(ms)
  return network.height(0) - before
}

describe('an outage over the closing', () => {
  it('leaves the registrars their cancellation from the pool, and trustees decrypt nothing', async () => {
    const draft = ledger.aDraft(TIMES)
    const on = await withOneBallot(draft)
    const request = aRequest({ kind: 'cancel' }, { expiresAt: atSecond(72 * 3600) })
    for (const registrar of [1, 2]) {
      const signature = aSignature(chainViewOf(on), draft.uuid, registrar, request)
      assert.equal((await on.mempool.add(encodeTransaction(signature), undefined, true)).code, 'accepted')
    }
    // The first block does not even have the cancellation.
    await on.extend([], draft.closesAt + 60_000)
    await on.clock.advance(TRUSTEE_RETRY_MS)
    assert.equal(recordOn(on, draft.uuid).ending?.awaits, 'standstill')
    assert.deepEqual(
      waitingOn(on).map(({ kind }) => kind),
      ['request', 'request'],
    )
    for (let block = 0; block < 2; block++) await finaliseWaiting(on)
    const record = recordOn(on, draft.uuid)
    assert.deepEqual([statusOf(record), record.decryptions, waitingOn(on)], ['cancelled', [], []])
  })

  it('costs no blocks for a late ballot, which is dropped if the voting cannot reopen', () => {
    const travel: GossipDelay = (_, now) => (now > atSecond(65) && now < atSecond(110) ? undefined : 0)
    return whileOpen({ paper: false }, travel, async (network, uuid) => {
      await network.run(15_000)
      for (const index of [0, 1]) await castThrough(network, index, uuid, 0, [[1, 0]])
      await untilStatus(network, uuid, 'closed', 120_000)
      assert.equal(await blocksIn(network, HEARTBEAT_MS), 1)
      assert.deepEqual(
        [...network.running.values()].map(({ node }) => node.mempool.size),
        [0, 0],
      )
    })
  })
})

describe('a count that waits for its release', () => {
  it('lets the network rest, shows in its report, and begins at once when it is released', () =>
    whileOpen(
      { release: true },
      () => 0,
      async (network, uuid) => {
        await castThrough(network, 0, uuid, 0, [[1, 0]])
        await untilStatus(network, uuid, 'closed', 60_000)
        await network.run(120_000)
        assert.equal(await blocksIn(network, 60_000), 0)
        const record = network.record(0, uuid)!
        const { statuses, closedElections, waitingElections } = network.running.get(0)!.node.diagnostics()
        assert.deepEqual([statuses?.closed, statuses?.open, waitingElections], [1, 0, []])
        const until = record.course?.heldUntil
        assert.deepEqual(closedElections, [{ uuid, name: record.draft.name, awaits: 'release', until }])
        const release = { kind: 'release', figures: releaseFigures(record) } as const
        for (const name of ['registrar 1', 'registrar 2'])
          assert.equal(
            await network.submit(0, ledger.anAct(chainViewIn(network), uuid, name, release)),
            'accepted',
          )
        await untilStatus(network, uuid, 'tallied', HEARTBEAT_MS / 4)
      },
    ))

  it('needs no blocks for a ballot paper whose own deadline has passed', () => {
    const chain = ledger.aChain()
    const terms = ledger.aDraft()
    const series = { kind: 'papers', name: 'Town', nonce: terms.uuid, papers: ['Mayor', 'Council'] } as const
    const id = seriesId(chain.networkId, ledger.keyOf('administrator 1'), terms, series)
    const drafts = [1000, HOUR_MS].map((releaseMs, i) =>
      aDraftWith(
        { series, provisions: { release: true, releaseMs } },
        { uuid: memberUuid(id, i), name: series.papers[i]! },
      ),
    )
    const all = drafts.map((draft) => ledger.aPreparation(chain.networkId, draft, ledger.aRoll(3)))
    ledger.extend(
      chain,
      all.map(({ draft }) => draft),
    )
    for (const { keys, chunks, signatures } of all) ledger.extend(chain, [...keys, ...chunks, ...signatures])
    ledger.runUntil(chain, drafts[0]!.closesAt + 120_000)
    const live = liveElections(chain.state)
    assert.deepEqual(
      live.map(({ ending }) => ending?.awaits),
      ['others', 'release'],
    )
    assert.equal(findNextDeadline(live), live[1]!.course?.heldUntil)
    assert.notEqual(restsUntil(chain.state), undefined)
  })
})

describe('a trustee that is shown a count with too few ballots', () => {
  it('T22 waits for its operator', async () => {
    const draft = aDraftWith({ provisions: { leastBallots: 3 } }, TIMES)
    const on = await withOneBallot(draft)
    await passTo(on, draft.closesAt)
    assert.equal(recordOn(on, draft.uuid).ending?.awaits, 'ballots')
    const decryptions = createMemoryDecryptionRecords()
    const counted = async (): Promise<readonly ElectionWithCeremony[]> => {
      const { record, ceremony } = electionWithCeremonyOn(on, draft.uuid)
      return [{ ceremony, record: { ...record, phase: 'decrypting' } }]
    }
    startTrusteeOn(on, 'City', {
      decryptions,
      adversary: ({ board }) => ({ ...board, elections: counted }),
    })
    await on.clock.advance(TRUSTEE_RETRY_MS)
    const waiting = (await decryptions.loadAwaitingPermission()).map(({ reason, voters }) => [reason, voters])
    assert.deepEqual(waiting, [['few-voters', 1]])
  })
})

describe('a count that has failed', () => {
  it('leaves no work to its trustees, and nothing in the pool', async () => {
    const draft = aDraftWith({ provisions: { countMs: 2000 } }, TIMES)
    const on = await withOneBallot(draft)
    await passTo(on, draft.closesAt)
    assert.equal(waitingOn(on).length, TRUSTEES.length)
    await passTo(on, draft.closesAt + 2000)
    await on.clock.advance(2 * TRUSTEE_RETRY_MS)
    assert.deepEqual([statusOf(recordOn(on, draft.uuid)), waitingOn(on)], ['failed', []])
  })

  it('is no longer reviewed', async () => {
    const chain = ledger.aChain(ledger.aGenesis(), ALWAYS_REVIEWING)
    const draft = aDraftWith({ provisions: { countMs: 2000 } }, { questions: ALL_TYPES })
    const uuid = ledger.anOpenElection(chain, { draft })
    ledger.extend(chain, [ledger.cast(anAnyBallot(chain, uuid, 0))])
    ledger.closeElection(chain, uuid)
    const clock = createManualClock(chain.state.head.time)
    const inline = createInlineMixer('validator')
    let jobs = 0
    const reviewer = new CountReviewer(() => ledger.keyOf('validator 1'), {
      keyHolder: { signFinding: () => assert.fail('it signs nothing') },
      clock,
      chain: { state: () => chain.state } as Chain,
      mempool: { add: async () => assert.fail('it sends nothing') },
      ballots: { loadPiece: pieceLoader(chain) },
      scratch: withMemoryScratch,
      mixer: (job, signal) => {
        jobs++
        return inline(job, signal)
      },
      logger: SILENT,
      onChange: () => undefined,
      onFailure: (error) => assert.fail(String(error)),
    })
    reviewer.advanceReviews()
    ledger.runUntil(chain, draft.closesAt + 2000)
    const record = ledger.recordOf(chain, uuid)
    assert.deepEqual([statusOf(record), record.review?.waiting.length], ['failed', 1])
    reviewer.setMayAct(true)
    await clock.advance(60_000)
    await reviewer.stop()
    assert.equal(jobs, 0)
  })
})

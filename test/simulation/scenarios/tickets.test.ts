/**
 * Voters on paper who are struck off by their tickets, in networks of whole nodes: after an upgrade while
 * people vote, and with a trustee that dies.
 */

import { strict as assert } from 'node:assert'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import type { Release } from '../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { NodeError } from '../../../node/system/error.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  cast,
  secretOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import {
  aTicketStrike,
  credentialNumber,
  credentialOf,
  ELECTION,
} from '../../support/ledger/ticket-builders.ts'
import {
  aNodeNetwork,
  castThrough,
  chainViewIn,
  minHeight,
  type NodeNetwork,
  nameOf,
  trusteeAt,
} from '../../support/node/node-network.ts'
import { untilPhase } from '../../support/trustees/on-network.ts'

const OLD: { readonly release: Release } = { release: { ...RELEASE, versions: RELEASE.versions.slice(0, 2) } }
const EXCHANGE = exchangeUuid(ELECTION, 0)
const VOTERS = [0, 1, 2]
const YES = [[1, 0]]

/** Drafts an election through the first node, and brings it to `open`. */
async function open(
  network: NodeNetwork,
  changes: Partial<ElectionDraft>,
  roll: ReturnType<typeof aRoll>,
  openMs: number,
): Promise<ElectionDraft> {
  // The ceremony needs longer if it must leave out a trustee.
  const opensAt = network.clock.now() + (network.running.size < 4 ? 90_000 : 15_000)
  const trustees = [0, 1, 2, 3].map(trusteeAt)
  const draft = aDraft({
    mandatoryTrustees: [],
    trustees,
    trusteeThreshold: 2,
    opensAt,
    closesAt: opensAt + openMs,
    ...changes,
  })
  const { draft: first, chunks, signatures } = aPreparation(network.networkId, draft, roll)
  assert.equal(await network.submit(0, first), 'accepted')
  await network.runUntil(() => network.record(0, draft.uuid) !== undefined, 20_000, 'the draft')
  for (const chunk of chunks) assert.equal(await network.submit(0, chunk), 'accepted')
  await network.runUntil(() => network.record(0, draft.uuid)?.rolls.length === 1, 20_000, 'the roll')
  for (const signature of signatures) assert.equal(await network.submit(0, signature), 'accepted')
  await untilPhase(network, draft, 'open', 120_000)
  return draft
}

/** Holds an exchange and opens its election for `openMs`. The first two voters vote. */
async function vote(
  network: NodeNetwork,
  openMs: number,
  afterExchange?: () => Promise<unknown>,
): Promise<ElectionDraft> {
  await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
  const stated = { election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }
  const questions = [exchangeQuestion(stated)]
  const exchange = await open(network, { uuid: EXCHANGE, questions }, aRoll(VOTERS.length), 5000)
  const belenios = electionOf(network.record(0, EXCHANGE)!)!
  for (const voter of VOTERS) {
    const random = seededRandom(`ballot ${voter}`)
    const ballot = createExchangeBallot(belenios, secretOf(voter), credentialOf(voter), random)
    assert.equal(await network.submit(0, cast(ballot)), 'accepted')
  }
  await untilPhase(network, exchange, 'tallied', 120_000)
  await afterExchange?.()

  const credentials = VOTERS.map(credentialOf).sort(compareCredentials)
  const roll = credentials.map((credential) => ({ credential, weight: 1n }))
  const draft = await open(network, { uuid: ELECTION }, roll, openMs)
  for (const voter of [0, 1]) await castThrough(network, 0, ELECTION, credentialNumber(voter), YES)
  await network.runUntil(() => network.record(0, ELECTION)?.voted === 2, 20_000, 'the ballots')
  return draft
}

/** Two registrars strike off the first voter. */
async function strike(network: NodeNetwork, expected = 'accepted'): Promise<void> {
  for (const name of ['registrar 1', 'registrar 2'])
    assert.equal(await network.submit(0, aTicketStrike(chainViewIn(network), name, [0])), expected)
}

describe('voters struck off by their tickets, in a network', () => {
  it('need protocol version 3, on which the validators decide while people vote', async () => {
    const network = aNodeNetwork(4, SILENT, undefined, { protocolVersion: 2, noticeBlocks: 5 })
    for (const index of [0, 1, 2]) await network.start(index)
    await network.start(3, {}, OLD)
    const draft = await vote(network, 40_000)
    await strike(network, 'wrong-version')
    const from = network.height(0) + 20
    const place = { networkId: network.networkId, state: network.running.get(0)!.node.chain.state() }
    const motion = aMotion(place, nameOf(0), { version: 3, from })
    assert.equal(await network.submit(0, motion), 'accepted')
    await network.run(5000)
    for (const index of [1, 2])
      assert.equal(await network.submit(index, anApproval(network, nameOf(index), motion)), 'accepted')
    const { failures } = network.running.get(3)!
    await network.runUntil(() => failures.length > 0, 60_000, 'the old release gives up')
    assert.ok(failures[0] instanceof NodeError && failures[0].code === 'upgrade-needed')
    await network.stop(3)
    await network.runUntil(() => minHeight(network) > from, 60_000, 'blocks of version 3')
    await strike(network)
    await untilPhase(network, draft, 'tallied', 300_000)
    const record = network.record(0, ELECTION)!
    assert.deepEqual([record.result, record.paper?.struck, record.tickets?.opened], [[[1n, 0n]], 1, 1])
    await network.start(3)
    const height = network.height(0)
    await network.runUntil(() => network.height(3) >= height, 60_000, 'it has caught up')
    assert.equal(network.record(3, ELECTION)?.phase, 'tallied')
    await network.stopAll()
  })

  it("leave the count only the tolerance of the exchange's key", async () => {
    const network = aNodeNetwork(4)
    for (const index of [0, 1, 2]) await network.start(index)
    await vote(network, 40_000, () => network.start(3))
    const spareKeys = (): number =>
      Math.min(
        ...network.running
          .get(0)!
          .node.diagnostics()
          .tolerance!.counts.map(({ full }) => full),
      )
    assert.equal(spareKeys(), 2)

    await strike(network)
    await network.runUntil(() => network.record(0, ELECTION)?.tickets?.waiting === 1, 20_000, 'the strike')
    assert.equal(spareKeys(), 1)
    await network.stopAll()
  })

  it('are struck off without the trustees of a node that has died', async () => {
    const network = aNodeNetwork(4)
    for (const index of [0, 1, 2, 3]) await network.start(index)
    const draft = await vote(network, 10_000)
    await strike(network)
    await network.stop(2)
    await untilPhase(network, draft, 'tallied', 300_000)
    const { result, paper } = network.record(0, ELECTION)!
    assert.deepEqual([result, paper?.struck, paper?.leftOut], [[[1n, 0n]], 1, 1])
    await network.stopAll()
  })
})

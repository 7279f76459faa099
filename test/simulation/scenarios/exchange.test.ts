/**
 * Exchanges of tickets for credentials in whole networks, up to the result of the election: with trustees
 * that die or cheat, and with an exchange that is abandoned.
 */

import { strict as assert } from 'node:assert'
import { exchangeDrafts } from '../../../apps/office/importing/drafts/exchange-drafts.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { archiveTimestamp } from '../../../core/ledger/count/board.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import type { ElectionDraft, ElectionRecord } from '../../../core/ledger/types.ts'
import type { Mixer } from '../../../node/chain/verifier/verifier.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { type ExchangingVoter, exchangingVoters } from '../../support/ledger/exchanges.ts'
import { aPreparation, aRoll, cast, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { boardEntries, choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { type MortalNodes, mortalNodes } from '../../support/node/mortal-nodes.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'
import { falseShuffler } from '../../support/trustees/adversaries/false-shuffler.ts'
import { createInlineMixer } from '../../support/trustees/inline-mixer.ts'
import { heldBy } from '../../support/trustees/material.ts'
import { aDraftFor, anyNode, untilPhase } from '../../support/trustees/on-network.ts'

const VALIDATORS = [0, 1, 2, 3].map(nameOf)

/** Ten minutes pass in each test, mostly without transactions, so empty blocks are rare. */
const aNetwork = (): NodeNetwork => aNodeNetwork(4, SILENT, undefined, { heartbeatMs: 5000 })

interface Drafted {
  readonly election: ElectionDraft
  readonly first: ElectionDraft
  readonly reserve: ElectionDraft
  readonly voters: readonly ExchangingVoter[]
}

/**
 * Drafts an election with an exchange and its reserve. `threshold` of the four validators decrypt together.
 */
async function draftAll(network: NodeNetwork, threshold = 3): Promise<Drafted> {
  await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
  const now = network.clock.now()
  const held = heldBy(threshold, VALIDATORS)
  const election = aDraftFor(network, 600_000, { ...held, closesAt: now + 610_000 })
  const [first, reserve] = exchangeDrafts(election, {
    sizes: [{ weight: 1n }],
    first: { opensAt: now + 60_000, closesAt: now + 65_000 },
    reserve: { opensAt: now + 300_000, closesAt: now + 305_000 },
  })
  assert.ok(first !== undefined && reserve !== undefined)
  for (const draft of [first, reserve, election]) {
    const { draft: transaction } = aPreparation(network.networkId, draft, aRoll(1))
    assert.equal(await network.submit(anyNode(network), transaction), 'accepted')
  }
  const isThere = (): boolean => network.record(anyNode(network), election.uuid) !== undefined
  await network.runUntil(isThere, 10_000, 'the drafts')
  return { election, first, reserve, voters: exchangingVoters(first, 3) }
}

/** Publishes and signs a roll, and waits for the opening. */
async function open(
  network: NodeNetwork,
  draft: ElectionDraft,
  roll: readonly RollEntry[],
): Promise<ElectionRecord> {
  const through = anyNode(network)
  const { chunks, signatures } = aPreparation(network.networkId, draft, roll)
  for (const chunk of chunks) assert.equal(await network.submit(through, chunk), 'accepted')
  await network.runUntil(() => network.record(through, draft.uuid)?.rolls.length === 1, 10_000, 'the roll')
  for (const signature of signatures) assert.equal(await network.submit(through, signature), 'accepted')
  await untilPhase(network, draft, 'open', 600_000)
  return network.record(through, draft.uuid)!
}

/** Holds an exchange, and returns the credentials that an audit of its archive finds. */
async function exchange(
  network: NodeNetwork,
  draft: ElectionDraft,
  voters: readonly ExchangingVoter[],
): Promise<readonly Uint8Array[]> {
  const roll = voters.map(({ ticket }) => ({ credential: publicCredential(ticket), weight: 1n }))
  const belenios = electionOf(await open(network, draft, roll))!
  const ballots = new Map<string, AnyBallot>()
  for (const { ticket, credential } of voters) {
    const ballot = createExchangeBallot(
      belenios,
      ticket,
      publicCredential(credential),
      seededRandom(`${ticket}`),
    )
    ballots.set(toHex(ballotId(ballot)), ballot)
    assert.equal(await network.submit(anyNode(network), cast(ballot)), 'accepted')
  }
  await untilPhase(network, draft, 'tallied', 200_000)
  const through = anyNode(network)
  const state = (await network.running.get(through)!.node.chain.loadStateWithElection(draft.uuid)).state()
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(state, draft.uuid, async (id) => ballots.get(toHex(id))!))
    entries.push(entry)
  const timestamp = archiveTimestamp(network.record(through, draft.uuid)!)
  const { ok, credentials = [] } = auditArchive(writeArchive(timestamp, entries))
  assert.ok(ok)
  return credentials
}

/** Holds the election with the credentials that were exchanged. Every voter finds the own one, and votes. */
async function vote(
  network: NodeNetwork,
  election: ElectionDraft,
  credentials: readonly Uint8Array[],
  voters: readonly ExchangingVoter[],
): Promise<void> {
  const roll = credentials.map((credential) => ({ credential, weight: 1n }))
  const belenios = choiceElectionOf(await open(network, election, roll))!
  for (const { credential } of voters) {
    assert.ok(credentials.some((one) => toHex(one) === toHex(publicCredential(credential))))
    const ballot = unwrap(createBallot(belenios, credential, [[1, 0]], seededRandom(`vote ${credential}`)))
    assert.equal(await network.submit(anyNode(network), cast(ballot)), 'accepted')
  }
  await untilPhase(network, election, 'tallied', 60_000)
  const record = network.record(anyNode(network), election.uuid)!
  assert.deepEqual(resultOf(record), [[BigInt(voters.length), 0n]])
}

/** Kills the first node as soon as its trustee shuffles. */
function dyingMixer(nodes: MortalNodes): Mixer {
  const mixer = createInlineMixer('a trustee that dies')
  return (job, signal) => {
    if (job.kind !== 'shuffle') return mixer(job, signal)
    nodes.kill(0)
    return new Promise(() => {})
  }
}

const faultsOf = (network: NodeNetwork, { uuid }: ElectionDraft): readonly string[] =>
  network.record(anyNode(network), uuid)!.mixing!.faults.map(({ owner, kind }) => `${owner} ${kind}`)

describe('an exchange of tickets for credentials, in a network', () => {
  it('makes the roll of an election although a trustee is killed while it shuffles', async () => {
    const network = aNetwork()
    const nodes = mortalNodes(network)
    await nodes.start(0, { mixer: dyingMixer(nodes) })
    for (const index of [1, 2, 3]) await nodes.start(index)
    const { election, first, voters } = await draftAll(network)
    const credentials = await exchange(network, first, voters)
    assert.deepEqual(faultsOf(network, first), ['1 silent'])
    await vote(network, election, credentials, voters)
    await network.stopAll()
  })

  it('makes the roll of an election although a trustee is killed while it shuffles, and another one cheats', async () => {
    const network = aNetwork()
    const nodes = mortalNodes(network)
    await nodes.start(0, { mixer: dyingMixer(nodes) })
    await nodes.start(1, { mixer: falseShuffler('validator 2') })
    for (const index of [2, 3]) await nodes.start(index)
    const { election, first, voters } = await draftAll(network, 2)
    const credentials = await exchange(network, first, voters)
    assert.deepEqual(faultsOf(network, first), ['1 silent', '2 false-shuffle'])
    await vote(network, election, credentials, voters)
    await network.stopAll()
  })

  it('is held in reserve if the first one is abandoned', async () => {
    const network = aNetwork()
    for (const index of VALIDATORS.keys()) await network.start(index)
    const { election, first, reserve, voters } = await draftAll(network)
    // Its registrars are too late with the roll.
    await untilPhase(network, first, 'abandoned', 90_000)
    const credentials = await exchange(network, reserve, voters)
    await vote(network, election, credentials, voters)
    await network.stopAll()
  })
})

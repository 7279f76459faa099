/**
 * Elections with rankings in whole networks: trustees that die, cheat, or run alone while the ballots are
 * shuffled.
 */
import { strict as assert } from 'node:assert'
import { createAnyBallot } from '../../core/election/internal.ts'
import { type ElectionDraft, electionOf, resultOf } from '../../core/ledger/index.ts'
import { SILENT } from '../../node/index.ts'
import { cast, secretOf, seededRandom } from '../support/ledger/ledger-builders.ts'
import { ALL_TYPES, answersOf } from '../support/ledger/mixing-builders.ts'
import { mortalNodes } from '../support/node/mortal-nodes.ts'
import { aNodeNetwork, leastHeight, type NodeNetwork, nameOf } from '../support/node/node-network.ts'
import { falseShuffler } from '../support/trustees/adversaries/false-shuffler.ts'
import { startAloneOn } from '../support/trustees/alone.ts'
import { createInlineMixer } from '../support/trustees/inline-mixer.ts'
import { heldBy } from '../support/trustees/material.ts'
import { anyNode, draftIn, signRollIn, untilPhase } from '../support/trustees/on-network.ts'

const VALIDATORS = [0, 1, 2, 3].map(nameOf)
const VOTERS = [0, 1]

const aNetwork = (): NodeNetwork =>
  aNodeNetwork(4, SILENT, undefined, { protocolVersion: 2, heartbeatMs: 3000 })

/** Holds an election in which both voters rank colours, until its closing. */
async function vote(
  network: NodeNetwork,
  trustees: readonly string[],
  threshold: number,
): Promise<ElectionDraft> {
  await network.runUntil(() => leastHeight(network) > 0, 10_000, 'the first block')
  const opensAfterMs = 60_000
  const closesAt = network.clock.now() + opensAfterMs + 5000
  const changes = { questions: ALL_TYPES, ...heldBy(threshold, trustees), closesAt }
  const draft = await draftIn(network, opensAfterMs, changes)
  await signRollIn(network, draft)
  await untilPhase(network, draft, 'open', 90_000)
  const election = electionOf(network.record(anyNode(network), draft.uuid)!)!
  for (const voter of VOTERS) {
    const ballot = createAnyBallot(
      election,
      secretOf(voter),
      answersOf(voter),
      seededRandom(`ballot ${voter}`),
    )
    assert.equal(await network.submit(anyNode(network), cast(ballot)), 'accepted')
  }
  return draft
}

/**
 * Waits for the result, which must have the rankings of both voters. Returns who shuffled, and the faults.
 */
async function outcome(network: NodeNetwork, draft: ElectionDraft): Promise<object> {
  await untilPhase(network, draft, 'tallied', 120_000)
  const record = network.record(anyNode(network), draft.uuid)!
  const rankings = resultOf(record)![2]!.map(String)
  assert.deepEqual(rankings.toSorted(), VOTERS.map((voter) => String(answersOf(voter)[2])).toSorted())
  const { shuffles, faults } = record.mixing!
  return {
    shuffled: shuffles.map(({ owner }) => owner),
    faults: faults.map(({ owner, kind }) => `${owner} ${kind}`),
  }
}

describe('an election with rankings, in a network', () => {
  it('goes on without a trustee that is killed while it shuffles, and names it @long', async () => {
    const network = aNetwork()
    const nodes = mortalNodes(network)
    let isKilled = false
    const mixer = createInlineMixer('a trustee that dies')
    const dying: typeof mixer = (job, signal) => {
      if (job.kind !== 'shuffle') return mixer(job, signal)
      isKilled = true
      nodes.kill(0)
      return new Promise(() => {})
    }
    await nodes.start(0, { mixer: dying })
    for (const index of [1, 2, 3]) await nodes.start(index)
    const draft = await vote(network, VALIDATORS, 3)
    assert.deepEqual(await outcome(network, draft), { shuffled: [2, 3, 4], faults: ['1 silent'] })
    assert.ok(isKilled)
    await network.stopAll()
  })

  it('goes on without a trustee that submits a false shuffle, and names it @long', async () => {
    const network = aNetwork()
    await network.start(0, { mixer: falseShuffler('validator 1') })
    for (const index of [1, 2, 3]) await network.start(index)
    const draft = await vote(network, VALIDATORS, 3)
    assert.deepEqual(await outcome(network, draft), { shuffled: [2, 3, 4], faults: ['1 false-shuffle'] })
    await network.stopAll()
  })

  it('T22 is shuffled and decrypted by trustees without validators, who check the archive', async () => {
    const network = aNetwork()
    for (const index of VALIDATORS.keys()) await network.start(index)
    const { hub, clock, genesis, networkId } = network
    const peers = VALIDATORS.map((name) => `/memory/${name}`)
    const shown = { hub, peers, decryptions: [], submitted: [] }
    const names = ['City', 'Bar', 'Paper']
    const options = { genesis, networkId, clock, logger: SILENT }
    const trustees = await Promise.all(names.map((name) => startAloneOn(shown, name, options)))
    const draft = await vote(network, names, 2)
    assert.deepEqual(await outcome(network, draft), { shuffled: [1, 2], faults: [] })
    for (const trustee of trustees) await trustee.stop()
    await network.stopAll()
  })
})

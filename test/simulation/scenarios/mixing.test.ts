/**
 * Elections with rankings in whole networks: trustees that die, cheat, or run alone while the ballots are
 * shuffled.
 */

import { strict as assert } from 'node:assert'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { loadWork } from '../../../core/ledger/mixing/review-job.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import type { Mixer } from '../../../node/chain/verifier/verifier.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { cast, secretOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, answersOf } from '../../support/ledger/mixing-builders.ts'
import { ALWAYS_REVIEWING } from '../../support/ledger/review-builders.ts'
import { mortalNodes } from '../../support/node/mortal-nodes.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'
import { falseShuffler } from '../../support/trustees/adversaries/false-shuffler.ts'
import { startAloneOn } from '../../support/trustees/alone.ts'
import { createInlineMixer } from '../../support/trustees/inline-mixer.ts'
import { heldBy } from '../../support/trustees/material.ts'
import { anyNode, draftIn, signRollIn, untilPhase } from '../../support/trustees/on-network.ts'

const VALIDATORS = [0, 1, 2, 3].map(nameOf)
const VOTERS = [0, 1]

const aNetwork = (protocolVersion: number, logger = SILENT): NodeNetwork =>
  aNodeNetwork(4, logger, undefined, { protocolVersion, heartbeatMs: 3000 }, { release: ALWAYS_REVIEWING })

/** Holds an election in which both voters rank colours, until its closing. */
async function vote(
  network: NodeNetwork,
  trustees: readonly string[],
  threshold: number,
): Promise<ElectionDraft> {
  await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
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
  const { loadPiece: piece } = createBallotArchive(
    await openChainStore(network.disks[anyNode(network)]!.database, network.networkId),
  )
  const review = record.review && {
    ...record.review,
    votes: await loadWork(record.review.accepted.at(-1)!, piece),
  }
  const rankings = resultOf({ ...record, ...(review && { review }) })![2]!.map(String)
  assert.deepEqual(rankings.toSorted(), VOTERS.map((voter) => String(answersOf(voter)[2])).toSorted())
  const { shuffles, faults } = record.mixing!
  return {
    shuffled: shuffles.map(({ owner }) => owner),
    faults: faults.map(({ owner, kind }) => `${owner} ${kind}`),
  }
}

function itSurvivesTrustees(version: number): void {
  it('goes on without a trustee that is killed while it shuffles, and names it', async () => {
    const network = aNetwork(version)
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

  it('goes on without a trustee that submits a false shuffle, and names it', async () => {
    const network = aNetwork(version)
    await network.start(0, { mixer: falseShuffler('validator 1') })
    for (const index of [1, 2, 3]) await network.start(index)
    const draft = await vote(network, VALIDATORS, 3)
    assert.deepEqual(await outcome(network, draft), { shuffled: [2, 3, 4], faults: ['1 false-shuffle'] })
    await network.stopAll()
  })

  it('T22 is shuffled and decrypted by trustees without validators, who check the archive', async () => {
    const network = aNetwork(version)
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
}

describe('an election with rankings, in a network', () => {
  itSurvivesTrustees(2)
})

describe('an election whose count validators review, in a network', () => {
  itSurvivesTrustees(4)

  it('makes blocks while it waits for findings, and ends after validators restart', async () => {
    const network = aNetwork(4)
    const nodes = mortalNodes(network)
    const honest = createInlineMixer('slow validators')
    const mixer: Mixer = (job, signal) =>
      job.kind === 'review' && job.work.owner === 2 ? new Promise(() => {}) : honest(job, signal)
    for (const index of VALIDATORS.keys()) await nodes.start(index, index < 2 ? {} : { mixer })
    const draft = await vote(network, VALIDATORS, 3)
    const waiting = () => network.record(0, draft.uuid)?.review?.waiting[0]?.owner
    await network.runUntil(() => waiting() === 2, 60_000, 'the second shuffle')
    nodes.kill(3)
    const height = minHeight(network)
    await network.runUntil(() => minHeight(network) > height + 10, 120_000, 'further blocks')
    assert.equal(waiting(), 2)
    nodes.kill(2)
    for (const index of [2, 3]) await nodes.start(index)
    assert.deepEqual(await outcome(network, draft), { shuffled: [1, 2, 3], faults: [] })
    await network.stopAll()
  })

  it('ends after a trustee has waited quietly through its pause', async () => {
    const warnings: string[] = []
    const logger: typeof SILENT = {
      ...SILENT,
      child: () => logger,
      warn: (...line) => void warnings.push(JSON.stringify(line)),
    }
    const network = aNetwork(4, logger)
    const honest = createInlineMixer('a trustee that fails three times')
    let attempts = 0
    const mixer: Mixer = async (job, signal) => {
      const made = await honest(job, signal)
      return job.kind === 'reviewed-decryption' && ++attempts <= 3 ? made.with(-1, made.at(-1)! ^ 1) : made
    }
    const absent: Mixer = (job, signal) =>
      job.kind === 'review' ? honest(job, signal) : Promise.reject(new Error('out of order'))
    for (const [index, options] of [{ mixer }, {}, {}, { mixer: absent }].entries())
      await network.start(index, options)
    const draft = await vote(network, VALIDATORS, 3)
    assert.deepEqual(await outcome(network, draft), { shuffled: [1, 2, 3], faults: ['1 false-decryption'] })
    assert.equal(attempts, 4)
    assert.doesNotMatch(warnings.join(), /too often/)
    await network.stopAll()
  })

  it('T22 stops a node before it decrypts, if a quorum accepts a false shuffle', async () => {
    const network = aNetwork(4)
    const [cheat, honest] = [falseShuffler('validator 1'), createInlineMixer('validator 4')]
    const lying: Mixer = (job, signal) =>
      cheat(job.kind === 'review' ? { ...job, work: { ...job.work, kind: 'tally' } } : job, signal)
    for (const index of [0, 1, 2]) await network.start(index, { mixer: lying })
    const jobs = new Set<string>()
    const watched: Mixer = (job, signal) => {
      jobs.add(job.kind)
      return honest(job, signal)
    }
    const { failures } = await network.start(3, { mixer: watched })
    const draft = await vote(network, VALIDATORS, 3)
    await network.runUntil(
      () => network.record(3, draft.uuid)?.decryptions.length === 3,
      120_000,
      'decryptions',
    )
    assert.match(String(failures), /a quorum accepted a shuffle/)
    assert.deepEqual([...jobs], ['review'])
    await network.stopAll()
  })
})

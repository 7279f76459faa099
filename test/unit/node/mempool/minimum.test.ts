/**
 * Each election and office holder has a minimum at each limit before a block. See `node/mempool/space.ts`.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { MAX_BLOCK_BYTES } from '../../../../core/ledger/limits.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { MAX_SUBMITTED_JOBS } from '../../../../node/chain/verifier/limits.ts'
import type { BallotVerifier } from '../../../../node/chain/verifier/verifier.ts'
import {
  MIN_WAITING_TRANSACTIONS,
  PEER_TRANSACTIONS_BURST,
  SUBMISSION_LOOK_MS,
} from '../../../../node/mempool/limits.ts'
import { Mempool, type MempoolOptions } from '../../../../node/mempool/mempool.ts'
import { SubmissionQueue } from '../../../../node/mempool/submission-queue.ts'
import { NO_METER } from '../../../../node/system/meter.ts'
import { runsByDepth } from '../../../support/basics/depth.ts'
import { quickBallots } from '../../../support/election/quick-ballots.ts'
import { anAttempt, certificateBy } from '../../../support/ledger/ceremony-builders.ts'
import { aChange, aMotionFor } from '../../../support/ledger/governance-builders.ts'
import * as build from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { createInlineVerifier } from '../../../support/node/inline-verifier.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'

const VOTERS = 400
const LATER = { opensAt: build.GENESIS_TIME + 1e8, closesAt: build.GENESIS_TIME + 2e8 }
const QUESTIONS = [{ question: 'Build it?', answers: ['Yes'], min: 0, max: 1, blank: false }]

const aDraft = (seed: string, changes: Partial<ElectionDraft>): ElectionDraft =>
  build.aDraft({ uuid: createUuid(build.seededRandom(seed)), questions: QUESTIONS, ...changes })

function drafted(on: NodeChain, draft: ElectionDraft, by: string): Transaction {
  return build.signed(on.networkId, { kind: 'draft', draft, administrator: build.keyOf(by) }, by)
}

/** Returns a ballot of each of the first voters, for each round. */
function ballotsOf(on: NodeChain, uuid: string, voters: number, rounds: number): readonly Transaction[] {
  const election = choiceElectionOf(electionRecord(on.chain.state(), uuid)!)!
  const secrets = Array.from({ length: voters }, (_, voter) => build.secretOf(voter))
  const credentials = secrets.map((secret) => publicCredential(secret))
  return Array.from({ length: rounds }, (_, round) => {
    const make = quickBallots(election, build.seededRandom(`round ${round}`))
    return secrets.map((secret, voter) => build.cast(make(secret, credentials[voter]!, true)))
  }).flat()
}

/**
 * Returns a chain with open and later elections of two administrators, and transactions of the parties of
 * both.
 */
async function aWorld() {
  const on = await aNodeChain({
    // Only elections that were drafted before version 5 have ballots that wait for the next minute.
    genesis: build.aGenesis({ administrators: 2, protocolVersion: 4 }),
  })
  const { closesAt } = LATER
  const [open, crowded] = [aDraft('open', { closesAt }), aDraft('crowded', { closesAt })]
  const later = build.aPreparation(on.networkId, aDraft('later', LATER), build.aRoll(2))
  const invented = aDraft('invented', { ...LATER, ...build.thresholdTrustees(64, 2) })
  await on.extend([
    drafted(on, open, 'administrator 1'),
    later.draft,
    ...[crowded, invented].map((draft) => drafted(on, draft, 'administrator 2')),
  ])
  for (const draft of [open, crowded]) {
    const roll = build.aRoll(draft === open ? 2 : VOTERS)
    const { keys, chunks, signatures } = build.aPreparation(on.networkId, draft, roll)
    await on.extend([...keys, ...chunks, ...signatures])
  }
  await on.extend([], open.opensAt)
  // Voter 0 of each election uses up this minute.
  const [often, oftenToo] = [ballotsOf(on, open.uuid, 1, 7), ballotsOf(on, crowded.uuid, 1, 7)]
  await on.extend([...often.slice(0, 6), ...oftenToo.slice(0, 6)])
  const attempt = anAttempt(on.networkId, invented)
  const honest = {
    ballot: ballotsOf(on, open.uuid, 2, 1)[1]!,
    draft: drafted(on, aDraft('honest', LATER), 'administrator 1'),
    key: later.keys[0]!,
    roll: later.chunks[0]!,
    motion: aMotionFor({ networkId: on.networkId, state: on.chain.state() }, 'validator 1', {
      kind: 'offices',
      changes: [aChange('registrar', { joining: 'registrar 9' })],
      from: 5000,
    }),
  }
  const hostile = {
    ballots: ballotsOf(on, crowded.uuid, VOTERS, 3),
    drafts: Array.from({ length: 480 }, (_, i) => drafted(on, aDraft(`${i}`, LATER), 'administrator 2')),
    certificates: invented.trustees.map(({ name }) => certificateBy(attempt, name)),
  }
  // Each test has a new mempool, and need not check these signatures again.
  for (const one of [...hostile.drafts, ...hostile.certificates])
    on.chain.markTransactionVerified(encodeWithId(one).id)
  return { on, honest, hostile, early: { honest: often[6]!, hostile: oftenToo[6]! } }
}

const offered = (all: readonly Transaction[]) => all.map((one) => ({ bytes: encodeTransaction(one) }))

/**
 * Returns a new mempool and its line. Its verifier takes all proofs for right, and can hold back its
 * verdicts.
 */
function aNode({ chain, clock }: NodeChain, options: MempoolOptions = {}, maxJobs = 2048) {
  const inline = createInlineVerifier({ clock, maxJobs, verify: () => ({ ok: true, value: undefined }) })
  let released = Promise.resolve()
  const verifier: BallotVerifier = {
    ...inline,
    verify: (jobs, urgency) => inline.verify(jobs, urgency).then((all) => released.then(() => all)),
  }
  const mempool = new Mempool(options, { chain, clock, verifier, meter: NO_METER })
  const line = new SubmissionQueue({ clock, chain, mempool })
  return {
    mempool,
    hold: (): (() => void) => {
      let release = (): void => {}
      released = new Promise((resolve) => {
        release = resolve
      })
      return release
    },
    gossip: async (all: readonly Transaction[], from = 'relay'): Promise<readonly string[]> =>
      (await mempool.addMany(offered(all), from, false)).map(({ code }) => code),
    /** Returns the answer to a client that does not wait for a place in the line. */
    submit: async (transaction: Transaction, from = 'client'): Promise<string> => {
      const leaving = new AbortController()
      const answer = line.submit(offered([transaction]), from, leaving.signal)
      leaving.abort()
      const [outcome] = await answer
      await clock.advance(SUBMISSION_LOOK_MS)
      return outcome!.code
    },
  }
}

describe('an election or office holder with little waiting', () => {
  let world: Awaited<ReturnType<typeof aWorld>>
  before(async () => {
    world = await aWorld()
  })

  it("passes the clients' line, which stays closed for the election that fills it by gossip", async () => {
    const { on, honest, hostile } = world
    const { mempool, gossip, submit } = aNode(on)
    await gossip(hostile.ballots.slice(0, -1))
    assert.ok(mempool.waitingBallotCount > MIN_WAITING_TRANSACTIONS)
    for (const one of Object.values(honest)) assert.equal(await submit(one), 'accepted', one.kind)
    assert.equal(await submit(hostile.ballots.at(-1)!), 'busy')
  })

  it("has space in a mempool that another administrator's drafts and invented trustees fill", async () => {
    const { on, honest, hostile } = world
    const { gossip } = aNode(on, { maxTransactions: 512 })
    for (const one of [...hostile.drafts, ...hostile.certificates, ...hostile.ballots.slice(0, 64)])
      await gossip([one])
    for (const one of Object.values(honest)) assert.deepEqual(await gossip([one]), ['accepted'], one.kind)
  })

  it("is verified although another election's ballots fill the verifier's queue", async () => {
    const { on, honest, hostile } = world
    const { gossip, submit, mempool } = aNode(on, {}, MAX_SUBMITTED_JOBS)
    // The verifier begins with the first ballot at once.
    const ballots = hostile.ballots.filter((_, i) => i % VOTERS > 0).slice(0, MAX_SUBMITTED_JOBS + 1)
    const flood = gossip(ballots)
    assert.equal(mempool.verifyingCount, ballots.length)
    assert.equal(await submit(honest.ballot), 'accepted')
    await flood
  })

  it("is verified although a stranger's forgeries in its name use up its minimum", async () => {
    const { on, honest, hostile } = world
    const { gossip, submit, mempool } = aNode(on)
    const forgeries = Array.from({ length: 100 }, (_, i) => ({
      ...honest.draft,
      signature: new Uint8Array(64).fill(i),
    }))
    const floods = [gossip(hostile.ballots), mempool.addMany(offered(forgeries), 'stranger', true)]
    assert.equal(await submit(honest.draft), 'accepted')
    await Promise.all(floods)
  })

  it('comes through a peer whose rate limit others have used up', async () => {
    const { on, honest, hostile } = world
    const { mempool, gossip } = aNode(on)
    await gossip(hostile.ballots.slice(1, 100))
    await mempool.addMany(
      Array(PEER_TRANSACTIONS_BURST - 99).fill({ bytes: Uint8Array.of(0) }),
      'relay',
      false,
    )
    assert.deepEqual(await gossip([hostile.ballots[100]!, honest.ballot]), ['busy', 'accepted'])
  })

  it("has places for early ballots that another administrator's voters cannot take", async () => {
    const { gossip } = aNode(world.on, { maxEarly: 1 })
    assert.deepEqual(await gossip([world.early.hostile]), ['accepted'])
    assert.deepEqual(await gossip([world.early.honest]), ['accepted'])
  })

  it('gets its next transaction into the next block, whatever others have waiting or in verification', async () => {
    const { on, honest, hostile } = world
    const flood = fc.record({
      kind: fc.constantFrom('ballots', 'drafts', 'certificates'),
      count: fc.constantFrom(30, 500, 1200),
      senders: fc.integer({ min: 1, max: 4 }),
    })
    const situation = fc.record({
      maxTransactions: fc.constantFrom(512, 1024, 30_000),
      maxBytes: fc.constantFrom(50_000, 400_000, 2 ** 26),
      waiting: fc.array(flood, { maxLength: 4 }),
      verifying: fc.array(flood, { maxLength: 2 }),
      next: fc.constantFrom(...(Object.keys(honest) as (keyof typeof honest)[])),
      from: fc.constantFrom('client', 'peer 0'),
    })
    const holds = fc.property(situation, async ({ waiting, verifying, next, from, ...limits }) => {
      const { mempool, gossip, submit, hold } = aNode(on, limits)
      const send = ({ kind, count, senders }: (typeof waiting)[number]): Promise<unknown>[] =>
        Array.from({ length: senders }, (_, sender) => {
          const own = hostile[kind].slice(0, count).filter((_, i) => i % senders === sender)
          return gossip(own, `peer ${sender}`)
        })
      for (const one of waiting) await Promise.all(send(one))
      const release = hold()
      const pending = verifying.flatMap(send)
      const answer = submit(honest[next], from)
      release()
      assert.equal(await answer, 'accepted')
      await Promise.all(pending)
      const { id } = encodeWithId(honest[next])
      assert.ok(mempool.selectBlockTransactions(64, MAX_BLOCK_BYTES).some((one) => one.id === id))
    })
    await fc.assert(holds, { numRuns: runsByDepth(25), endOnFailure: true })
  })
})

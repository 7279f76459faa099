/**
 * A voter votes on two devices, while one node holds the first ballot back. The devices run the real client
 * on virtual time, and the real ledger makes the blocks. `PSEPHOS_SEEDS=2000 npx mocha FILE` runs more seeds.
 */
import { strict as assert } from 'node:assert'
import type { CastBallot } from '../../../client/api.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult, PsephosError } from '../../../client/error.ts'
import { memoize } from '../../../core/base/memoize.ts'
import { unwrap } from '../../../core/base/result.ts'
import { tracker } from '../../../core/election/ballots/tracker.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { ballotThatCounts } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { aCopy, aPeer, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import { ADA, aVoterOn, openWithCodes, publicIn } from '../../support/client/voters-with-codes.ts'
import {
  aChainOfVersion,
  aDraft,
  commit,
  GENESIS_TIME,
  inputsOf,
  restart,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import type { Dice } from '../../tools/simulate/types.ts'

const SEEDS = Number(process.env.PSEPHOS_SEEDS ?? 16)
const { uuid } = aDraft()
const [YES, NO] = [[[1, 0]], [[0, 1]]]
const BLOCK_MS = 500
const TAKEN = { code: 'accepted', detail: '' }

/** When the node lets the first ballot go, by what the second device has done. */
const MOMENTS = ['before its look-up', 'before it casts', 'in its block', 'after it is final'] as const

/** The open election before and after an earlier ballot of the voter. Each is made once for a version. */
const starts = memoize(async ({ version }: { readonly version: number }) => {
  const fresh = aChainOfVersion(version)
  openWithCodes(fresh, {}, { closesAt: GENESIS_TIME + 86_400_000 })
  const voted = aCopy(fresh)
  const voter = await aVoterOn(voted)
  await voter.cast({ election: uuid, credential: ADA, answers: YES })
  await voter.close()
  return [fresh, voted]
})

/** A chain with two honest nodes, and a faulty one that says that it takes ballots and keeps them. */
async function aScene(chain: TestChain, dice: Dice) {
  const [hub, clock] = [createMemoryHub(), createManualClock(0)]
  const [pool, held]: [Transaction[], Transaction[]] = [[], []]
  const take = (transaction: Transaction) => {
    const checked = checkTransaction(chain.state, transaction, chain.state.head.time + 1)
    if (checked.ok) pool.push(transaction)
    return checked.ok ? TAKEN : checked.error
  }
  const hold = (transaction: Transaction) => {
    if (held.length === 0) held.push(transaction)
    return TAKEN
  }
  const peer = async (name: string, lies: PeerLies) =>
    (await aPeer(hub, name, () => viewOf(chain), lies)).address
  const honest = await Promise.all(['a', 'b'].map((name) => peer(name, { submit: (all) => all.map(take) })))
  const holder = await peer('holder', { submit: (all) => all.map(hold) })
  let isCutOff = true
  // The first device reaches an honest node only after the release.
  const distant = await peer('distant', {
    submit: (all) => all.map((one) => (isCutOff ? { code: 'busy', detail: '' } : take(one))),
  })
  const block = (): void => {
    const candidates = pool.splice(0)
    if (candidates.length === 0) return
    const built = buildBlock(chain.state, candidates, chain.state.head.time + 1, inputsOf(chain, candidates))
    const taken = built.block.transactions.map((bytes) => unwrap(decodeTransaction(bytes)))
    if (taken.length > 0) commit(chain, built.block, built.execution, taken)
  }
  const device = async (name: string, peers: readonly string[]): Promise<Client> => {
    const transport = hub.transport(name)
    await transport.start()
    const sleep = (ms: number) => new Promise<void>((resolve) => void clock.setTimer(ms, resolve))
    const random = seededRandom(`${name} ${dice.bytes()}`)
    return createClient({ trust: chain, peers }, { transport, random, now: () => clock.now(), sleep })
  }
  return {
    one: await device('one', [holder, distant]),
    two: await device('two', dice.chance(0.5) ? [holder, ...honest] : honest),
    pool,
    held,
    block,
    /** The faulty node proposes the ballot as it came, and without its replacement. */
    release: (): void => {
      isCutOff = false
      for (const one of held)
        if (one.kind === 'ballot') pool.unshift(one, { kind: 'ballot', ballot: one.ballot })
    },
    /** Lets time pass and blocks follow until `work` is done. */
    until: async <T>(work: Promise<T>, beforeBlock = (): void => {}): Promise<T> => {
      let isDone = false
      work.finally(() => (isDone = true)).catch(() => undefined)
      for (await clock.settle(); !isDone; await clock.advance(BLOCK_MS)) {
        beforeBlock()
        block()
      }
      return work
    },
    settle: () => clock.settle(),
  }
}

/** Plays one seed. Returns what happened if the second ballot does not count in the end. */
async function play(rules: { readonly version: number }, seed: number): Promise<string | undefined> {
  const dice = createDice(`two devices ${seed}`)
  const [hasVoted, isRetrying, moment] = [dice.chance(0.5), dice.chance(0.5), dice.pick(MOMENTS)]
  const chain = aCopy((await starts(rules))[Number(hasVoted)]!)
  const { one, two, pool, held, block, release, until, settle } = await aScene(chain, dice)

  const first = await until(one.prepare(uuid, ADA, YES))
  const unsure = await until(asResult(first.cast(1)))
  assert.ok(!unsure.ok && unsure.error.code === 'not-final-in-time' && held.length === 1)
  // A program repeats the call, whatever the error.
  const retry = async (): Promise<unknown> =>
    (await asResult(first.cast(2000))).ok || asResult(first.cast(2000))
  const retrying = isRetrying ? retry() : Promise.resolve()
  await settle()

  const releaseAt = (now: (typeof MOMENTS)[number]): void => {
    if (now !== moment) return
    release()
    block()
  }
  releaseAt('before its look-up')
  const second = await until(two.prepare(uuid, ADA, NO))
  releaseAt('before it casts')
  // If the voter is told that another ballot has arrived, she decides to replace it.
  const confirm = (error: unknown): Promise<CastBallot> => {
    if (!(error instanceof PsephosError) || error.code !== 'other-ballot') throw error
    return second.cast(undefined, { replaces: error.tracker })
  }
  const cast = await until(second.cast().catch(confirm), () => pool.length > 0 && releaseAt('in its block'))

  release()
  block()
  await until(retrying.then(async () => isRetrying && asResult(first.cast(2000))))
  release()
  block()
  if (seed % 16 === 0) restart(chain)
  const counting = tracker(ballotThatCounts(chain.state, uuid, publicIn(uuid, ADA))!)
  return counting === cast.tracker ? undefined : JSON.stringify({ seed, hasVoted, isRetrying, moment })
}

async function failuresIn(version: number, seeds: number): Promise<readonly string[]> {
  const [rules, failures]: [{ readonly version: number }, string[]] = [{ version }, []]
  for (let seed = 1; seed <= seeds; seed++) {
    const failure = await play(rules, seed)
    if (failure !== undefined) failures.push(failure)
  }
  return failures
}

describe('a voter with two devices, whose first ballot a node holds back', () => {
  it('T27 finds that her second ballot counts, whenever the node lets the first one go', async () => {
    assert.deepEqual(await failuresIn(NEWEST_VERSION, SEEDS), [])
  })

  it('can lose her second ballot under the rules of version 4, so this search can fail', async () => {
    assert.notDeepEqual(await failuresIn(4, 6), [])
  })
})

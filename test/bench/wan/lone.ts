/**
 * Submits one ballot after the other to the validator on this host, and waits until it reads each in a
 * certified block there.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { follow } from '../../../apps/cli/load/follow.ts'
import { steadyClock } from '../../../apps/cli/load/load.ts'
import { reachTargets, type SubmitTarget } from '../../../apps/cli/load/submit.ts'
import type { NetworkConnection } from '../../../apps/office/network/connection.ts'
import { assert, equalBytes } from '../../../core/base/index.ts'
import type { OfferedTransaction } from '../../../network/index.ts'
import { arrayOf } from '../../support/programs/ballot-list.ts'
import { atNode, type NodeLocation, TELLING } from './at-node.ts'

export interface LoneOptions extends NodeLocation {
  /** How many ballots to cast, and how many of the file to skip. */
  readonly count: number
  readonly skip: number
}

/** The way of one ballot. Times are in milliseconds since 1970. */
export interface BallotTimeline {
  readonly submitted: number
  /** The time of the block, by its proposer's clock. */
  readonly proposed: number
  readonly read: number
}

/** How often the next block is asked for. The times are too long by at most this. */
const LOOK_MS = 4
/** The pause before each ballot. It varies, so that ballots do not follow the rhythm of the blocks. */
const PAUSE_MS = { least: 700, most: 1700 }
const FINAL_TIMEOUT_MS = 60_000

await atNode<LoneOptions>(async ({ address, count, skip }, { client, transport }, { ballots, uuid }) => {
  const [taker] = await reachTargets(transport, [address], TELLING)
  const passages: BallotTimeline[] = []
  for (const ballot of arrayOf(ballots.slice(skip, skip + count))) {
    await wait(PAUSE_MS.least + Math.random() * (PAUSE_MS.most - PAUSE_MS.least))
    passages.push(await castOne(client, taker!, ballot, uuid))
  }
  return passages
})

async function castOne(
  client: NetworkConnection['client'],
  taker: SubmitTarget,
  ballot: OfferedTransaction,
  uuid: string,
): Promise<BallotTimeline> {
  const { height } = await client.election(uuid)
  const found = new AbortController()
  const signal = AbortSignal.any([AbortSignal.timeout(FINAL_TIMEOUT_MS), found.signal])
  let passage: Omit<BallotTimeline, 'submitted'> | undefined
  const submitted = steadyClock.now()
  const submission = taker.submit([ballot]).then(([outcome]) => {
    assert(outcome?.code === 'accepted', `the ballot is good: ${outcome?.code}`)
  })
  const looks = { from: height + 1, blockIntervalMs: 0, lookMs: LOOK_MS }
  await follow(looks, { client, clock: steadyClock, signal }, (block, read) => {
    if (!block.transactions.some((bytes) => equalBytes(bytes, ballot.bytes))) return
    passage = { proposed: block.time, read }
    found.abort()
  })
  await submission
  if (passage === undefined) throw new Error(`a ballot was not final within ${FINAL_TIMEOUT_MS} ms`)
  return { submitted, ...passage }
}

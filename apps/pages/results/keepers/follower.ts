/**
 * Follows the newest blocks through the light client. It only reads, so a resting network goes on resting.
 * Headers and transactions are downloaded once, and within the limits of `limits.ts`.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { orThrow } from '../../../../client/error.ts'
import { seriesAmong } from '../../../../client/queries/listed-groups.ts'
import { certifiedGenesis } from '../../../../client/queries/offices.ts'
import { nameSigners } from '../../../../client/records/block-signers.ts'
import type { CertifiedGenesis, CertifiedGovernance } from '../../../../client/types.ts'
import { batchesOf } from '../../../../core/base/collections.ts'
import { collect, countWhere, mapAsync, tabulate, unique, without } from '../../../../core/base/lists.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { hasEnded, statusOf } from '../../../../core/ledger/record/status.ts'
import type { Genesis } from '../../../../core/ledger/types.ts'
import { codeOf } from '../../parts/errors.ts'
import { countSubjects, type SignedBlock } from './blocks.ts'
import { isOverdue, judgeCondition, latestRestEnd, type NetworkCondition, type Pace } from './condition.ts'
import {
  GRID_BLOCKS,
  LISTED_BLOCKS,
  MAX_BURST_BYTES,
  MAX_MINUTE_BYTES,
  MAX_READS_AT_ONCE,
  MAX_SERIES_READ,
  OUTDATED_MS,
} from './limits.ts'

/** The network as one read has found it. */
export interface NetworkView {
  readonly condition: NetworkCondition
  /** The latest time at which the present rest ends, if the network may rest. */
  readonly restEnd: number | undefined
  readonly offices: CertifiedGenesis
  readonly amendments: CertifiedGovernance['amendments']
  /** The latest blocks, newest first. A block that no server has sent is left out. */
  readonly blocks: readonly SignedBlock[]
  /** The block that the caller has asked for, if a server has sent it. */
  readonly linked: SignedBlock | undefined
}

/** The newest block, and when the page first saw it. */
interface Newest {
  readonly height: number
  readonly seenAt: number
  readonly hasArrivedOld: boolean
  /** Present once the page has read whether the network may rest after this block. */
  rest?: { readonly end: number | undefined }
}

export class NetworkFollower {
  readonly #client: Client
  readonly #genesis: Genesis
  readonly #clock: () => number
  readonly #blocks = new Map<number, SignedBlock>()
  #newest: Newest | undefined
  #readAt = Number.NEGATIVE_INFINITY
  /** The bytes of transactions that the page may still download. */
  #allowance = MAX_BURST_BYTES

  /** `clock` returns the device's time. */
  constructor(genesis: Genesis, client: Client, clock: () => number) {
    this.#genesis = genesis
    this.#client = client
    this.#clock = clock
  }

  /** Reads the network, and the block at `linkedHeight`. Throws a `PsephosError` if nothing can be verified. */
  async read(linkedHeight?: number): Promise<NetworkView> {
    const now = this.#clock()
    const { governance, servers } = await this.#readNewest(now)
    const offices = certifiedGenesis(this.#genesis, governance)
    const head = await this.#readHeader(offices.height, offices)
    const receivedAt = this.#clock()

    const heights = tabulate(Math.min(GRID_BLOCKS, head.height), (i) => head.height - i)
    const linked = linkedHeight !== undefined && linkedHeight <= head.height ? [linkedHeight] : []
    await this.#readHeaders(unique([...heights, ...linked]), offices)
    for (const height of linked) await this.#readTransactions(height)
    await this.#readListed(heights.slice(0, LISTED_BLOCKS), now)
    const blocks = collect(heights, (height) => this.#blocks.get(height))

    const pace = { time: head.time, version: head.version, parameters: offices.next.parameters }
    const newest = this.#noteNewest(head.height, pace, now)
    if (isOverdue(pace, now)) newest.rest ??= { end: await this.#readRestEnd(pace, governance, blocks) }
    const restEnd = newest.rest?.end
    const condition = judgeCondition({
      ...pace,
      now,
      receivedAt,
      restEnd,
      watchedMs: now - newest.seenAt,
      hasArrivedOld: newest.hasArrivedOld,
      isConfirmed: servers > 1 || offices.next.validators.length === 1,
    })
    const { amendments } = governance
    return { condition, restEnd, offices, amendments, blocks, linked: this.#blocks.get(linkedHeight ?? 0) }
  }

  /** Reads the newest state. If it is old, asks further servers, and counts those that answer. */
  async #readNewest(now: number): Promise<{ governance: CertifiedGovernance; servers: number }> {
    const governance = await this.#client.governance()
    const offices = certifiedGenesis(this.#genesis, governance)
    const { time, version } = await this.#readHeader(governance.height, offices)
    if (!isOverdue({ time, version, parameters: offices.next.parameters }, now))
      return { governance, servers: 1 }

    const { head, peers } = orThrow(await this.#client.light.sync())
    const newest = head.height > governance.height ? await this.#client.governance() : governance
    // A server that is behind says nothing about the blocks after the newest one.
    return { governance: newest, servers: countWhere(peers, ({ height }) => height >= newest.height) }
  }

  #noteNewest(height: number, pace: Pace, now: number): Newest {
    if (this.#newest?.height !== height) {
      // The block cannot be older than the previous read, which did not find it.
      const hasArrivedOld = now - this.#readAt < OUTDATED_MS && isOverdue(pace, this.#readAt)
      this.#newest = { height, seenAt: now, hasArrivedOld }
    }
    this.#readAt = now
    return this.#newest
  }

  async #readHeader(height: number, offices: CertifiedGenesis): Promise<SignedBlock> {
    const block = this.#blocks.get(height) ?? nameSigners(await this.#client.header(height), offices)
    this.#blocks.set(height, block)
    return block
  }

  /** Reads the missing headers of these heights, and forgets all other blocks. */
  async #readHeaders(heights: readonly number[], offices: CertifiedGenesis): Promise<void> {
    for (const height of this.#blocks.keys()) if (!heights.includes(height)) this.#blocks.delete(height)

    for (const batch of batchesOf(without(heights, this.#blocks), MAX_READS_AT_ONCE))
      await mapAsync(batch, (height) => this.#readHeader(height, offices).catch(ignoreSilence))
  }

  /** Reads the transactions of these blocks, as far as the allowance goes. */
  async #readListed(heights: readonly number[], now: number): Promise<void> {
    const minutes = Math.max(0, now - this.#readAt) / 60_000
    this.#allowance = Math.min(MAX_BURST_BYTES, this.#allowance + minutes * MAX_MINUTE_BYTES)
    for (const height of heights) if (this.#allowance > 0) await this.#readTransactions(height)
  }

  async #readTransactions(height: number): Promise<void> {
    const block = this.#blocks.get(height)
    if (block === undefined || block.isEmpty || block.counts !== undefined) return
    const body = await this.#client.block(height).catch(ignoreSilence)
    if (body === undefined) return

    for (const { length } of body.transactions) this.#allowance -= length
    this.#blocks.set(height, { ...block, counts: countSubjects(body.transactions) })
  }

  async #readRestEnd(
    pace: Pace,
    governance: CertifiedGovernance,
    blocks: readonly SignedBlock[],
  ): Promise<number | undefined> {
    const { elections } = await this.#client.currentElections()
    const live = elections.filter((election) => !hasEnded(election) && statusOf(election) !== 'decrypting')
    const uuids = collect(seriesAmong({ elections: live }), ({ members }) => members[0])
    const reads = uuids.slice(-MAX_SERIES_READ).map((uuid) => this.#client.electionWithoutVotes(uuid))
    const series = (await Promise.all(reads)).map(({ record }) => companionOf(record).series)

    return latestRestEnd(pace, {
      ...governance,
      elections,
      hasMeeting: series.some((member) => member?.kind === 'meeting'),
      hasTransactions: blocks.some(
        ({ isEmpty, time }) => !isEmpty && !isOverdue({ ...pace, time }, pace.time),
      ),
    })
  }
}

/** Drops the error if no server has answered, for example because none has an old block. A lie throws. */
function ignoreSilence(error: unknown): undefined {
  if (codeOf(error) !== 'no-peer') throw error
}

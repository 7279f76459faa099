/** Runs a load test of separate voters, who come at a fixed rate however slowly the network answers. */

import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '../../../core/base/assert.ts'
import { addTo } from '../../../core/base/collections.ts'
import { rotate } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { attachId, decodeLazily, findWrappedBallotId } from '../../../core/ledger/transactions/decoded.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { CROWD_POLL_MS, LOAD_PROGRESS_MS } from '../limits.ts'
import { type DeviceOptions, SimulatedBrowser } from './device.ts'
import type { LoadSite, ReadyBallot } from './page-session.ts'
import { computePercentiles, type Percentiles } from './recorder.ts'
import { type LoadSettings, scheduleLoad } from './run.ts'

export interface CrowdOptions extends Omit<LoadSettings, 'ballots'>, LoadSite {
  readonly ballots: readonly ReadyBallot[]
  /** Makes one voter's requests. Returns `final`, or the code of what went wrong. */
  readonly vote: (device: SimulatedBrowser, site: LoadSite, ballot: ReadyBallot) => Promise<string>
  readonly deviceOf?: (voter: number) => DeviceOptions
}

export interface CrowdOutcome {
  readonly voters: number
  /** The number of voters who got the proof that their ballot is final. */
  readonly receipts: number
  /** The number of other voters, by the code of what went wrong. */
  readonly failed: Readonly<Record<string, number>>
  /** The receipts that came in the measured period, divided by its length. */
  readonly receiptsPerSecond: number
  /** The time from a voter's arrival to the receipt, for the voters of the measured period. */
  readonly fromDue: Percentiles
  readonly requestsPerVoter: number
  /** How long the whole load took. */
  readonly seconds: number
}

/** Adds to a prepared ballot what the requests about it need. */
export function prepareBallot(election: AnyElection, offered: OfferedTransaction): ReadyBallot {
  const transaction = unwrap(decodeLazily(offered.bytes, () => election))
  assert(transaction.kind === 'ballot', 'a file of ballots has only ballots')
  const { uuid, credential } = transaction.ballot
  const ballotId =
    findWrappedBallotId({ transaction }) ?? attachId(transaction, offered.bytes, () => election).hash
  return { ...offered, uuid, credential, ballotId }
}

/**
 * Runs the load until all voters are done, or until `settle` seconds after the last one was due. If this process
 * cannot open more sockets, further voters begin later. Their time still counts from when they were due.
 */
export async function runCrowd(
  crowd: CrowdOptions,
  signal: AbortSignal,
  onProgress: (due: number, done: number) => void,
): Promise<CrowdOutcome> {
  const { ballots, networkId, nodes, seconds, settle } = crowd
  const { userLimits } = process.report.getReport() as { userLimits?: { open_files?: { soft: unknown } } }
  const openFilesMax = Number(userLimits?.open_files?.soft) || Number.POSITIVE_INFINITY
  const atOnce = openFilesMax / (nodes.length + 1)
  const start = performance.now()
  const { schedule, from, to } = scheduleLoad(crowd, start)
  // The voters open the pages of all nodes in equal parts.
  const sites = nodes.map((_, i) => ({
    networkId,
    nodes: rotate(nodes, i),
  }))

  const devices = new Set<SimulatedBrowser>()
  const failed = new Map<string, number>()
  const times: number[] = []
  let [due, receipts, inWindow, requests, reportedAt] = [0, 0, 0, 0, start]
  const dismiss = (device: SimulatedBrowser): void => {
    devices.delete(device)
    device.close()
    requests += device.requests
  }
  const visit = async (voter: number): Promise<void> => {
    const device = new SimulatedBrowser(crowd.deviceOf?.(voter))
    devices.add(device)
    const code = await crowd.vote(device, sites[voter % sites.length]!, ballots[voter]!)
    if (!devices.has(device)) return
    dismiss(device)
    const now = performance.now()
    if (code !== 'final') return addTo(failed, code)
    receipts++
    if (now >= from && now < to) inWindow++
    if (schedule.dueAt(voter) >= from) times.push(now - schedule.dueAt(voter))
  }

  for (let now = start; !signal.aborted && now < to + 1000 * settle; now = performance.now()) {
    while (due < schedule.dueBy(now) && devices.size < atOnce) void visit(due++)
    if (due === schedule.total && devices.size === 0) break
    if (now - reportedAt >= LOAD_PROGRESS_MS) {
      reportedAt = now
      onProgress(due, due - devices.size)
    }
    await sleep(CROWD_POLL_MS)
  }

  const unbegun = signal.aborted ? 0 : schedule.total - due
  due += unbegun
  if (devices.size + unbegun > 0) addTo(failed, 'not-final-in-time', devices.size + unbegun)
  devices.forEach(dismiss)

  return {
    voters: due,
    receipts,
    failed: Object.fromEntries(failed),
    receiptsPerSecond: inWindow / seconds,
    fromDue: computePercentiles(times),
    requestsPerVoter: requests / due,
    seconds: (performance.now() - start) / 1000,
  }
}

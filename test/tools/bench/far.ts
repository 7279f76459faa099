/**
 * Measures a lone ballot from "Cast" to its receipt, with four daemons in network namespaces. All parties have
 * the same distance. The reference is three round trips: the ballot goes to a node and on to the proposer, then
 * come proposal, prepares and commits, and the receipt goes back.
 *
 * It also measures the wait if two firewalls forget their connections just before the ballot, so that no quorum
 * is left. One of the two hosts only dials out, and in every other round the ballot arrives at the other.
 */
import { listLabNeeds, runLabStory } from '../../support/network/lab/lab.ts'
import { has } from '../../support/programs/needs.ts'
import type { FarTimes } from './far-story.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

export async function run(report: BenchReporter, { ballots, rounds }: BenchOptions): Promise<void> {
  if (!has(...listLabNeeds())) return
  const output = await runLabStory(new URL('./far-story.ts', import.meta.url), `${ballots}`, `${rounds}`)

  for (const { roundTripMs, lone, forgotten } of JSON.parse(output) as readonly FarTimes[]) {
    report(`lone ballot at ${roundTripMs} ms`, median(lone), 'ms', {
      against: ['three round trips', 3 * roundTripMs],
      note: `median of ${ballots}`,
    })
    report(`forgotten connections at ${roundTripMs} ms`, Math.max(...forgotten), 'ms', {
      note: `the slowest of ${forgotten.map(Math.round).join(', ')}`,
    })
  }
}

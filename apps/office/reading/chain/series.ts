/** Finds the elections that the records, archives and report of a series or poll cover. */
import { asResult, type CertifiedPoll, type Client, readSeries } from '../../../../client/index.ts'
import type { ElectionSeries } from '../../../../core/election/rules/index.ts'
import { type ElectionRecord, isSeriesId } from '../../../../core/ledger/index.ts'
import { requireAddable } from './other-questions.ts'
import { pollOf } from './polls.ts'

export interface WholeSeries {
  readonly id: string
  readonly kind: ElectionSeries['kind']
  readonly name: string
  /** All members in order. A cancelled member comes before its corrected copy. */
  readonly records: readonly ElectionRecord[]
  /** The names of the ballot papers that are not drafted. */
  readonly missing: readonly string[]
}

/** Reads the series with this id; undefined if the id is that of a poll or an election. */
export async function wholeSeries(client: Client, id: string): Promise<WholeSeries | undefined> {
  // Before protocol version 4, an election could have a uuid of this form.
  if (!isSeriesId(id) || (await asResult(client.election(id))).ok) return undefined
  const { series, members } = await readSeries(client.election, id)
  const papers = series.kind === 'papers' ? series.papers : []
  return {
    id,
    kind: series.kind,
    name: series.name,
    records: members.flatMap(({ corrected, read }) => [...corrected, read].map(({ record }) => record)),
    missing: papers.filter((_, i) => !members.some(({ number }) => number === i)),
  }
}

export interface WholePoll extends Omit<WholeSeries, 'kind'>, Pick<CertifiedPoll, 'otherDescriptions'> {
  readonly kind: 'poll'
}

/**
 * Reads the poll with this id, with any copies and their originals; undefined if the id is not a poll's. Fails
 * if its votes cannot be added up.
 */
export async function wholePoll(client: Client, id: string): Promise<WholePoll | undefined> {
  const poll = await pollOf(client, id)
  if (poll === undefined) return undefined
  requireAddable(poll)
  const records = poll.electorates.flatMap(({ corrected = [], read }) =>
    [...corrected, read].map(({ record }) => record),
  )
  const { name, otherDescriptions } = poll
  return { id, kind: 'poll', name, records, missing: [], ...(otherDescriptions && { otherDescriptions }) }
}

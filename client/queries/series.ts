/** Reads the elections of a series, and follows cancelled elections to their corrected copies. */
import type { ElectionSeries } from '../../core/election/rules/index.ts'
import { isSeriesId, membershipOf, memberUuid, memberUuids } from '../../core/ledger/index.ts'
import { PsephosError } from '../error.ts'
import type { CertifiedElection } from '../types.ts'

/** Reads a certified election. Throws an error with the code `unknown-election` if it does not exist. */
export type ReadElection = (uuid: string) => Promise<CertifiedElection>

export interface SeriesMember {
  readonly number: number
  /** The member, or its latest corrected copy. */
  readonly read: CertifiedElection
  /** The cancelled elections that led to `read`, oldest first. */
  readonly corrected: readonly CertifiedElection[]
}

export interface CertifiedSeries {
  readonly id: string
  readonly series: ElectionSeries
  /** The members that are drafted, in order. Ballot papers can be missing, but motions have no gap. */
  readonly members: readonly SeriesMember[]
}

const READ_AT_ONCE = 8

/** Reads all members of a series. Throws `unknown-election` if no series has this id. */
export async function readSeries(read: ReadElection, id: string): Promise<CertifiedSeries> {
  const first = isSeriesId(id) ? await readMember(read, id, 0) : undefined
  const series = first && membershipOf((first.corrected[0] ?? first.read).record)?.series
  if (first === undefined || series === undefined)
    throw new PsephosError('unknown-election', `there is no series ${id.slice(0, 64)}`)
  const numbers = [...memberUuids(id, series).keys()]
  const members = [first]
  for (let from = 1; from < numbers.length; from += READ_AT_ONCE) {
    const next = numbers.slice(from, from + READ_AT_ONCE)
    const found = await Promise.all(next.map((number) => readMember(read, id, number)))
    members.push(...found.filter((member) => member !== undefined))
    if (series.kind === 'meeting' && found.includes(undefined)) break
  }
  return { id, series, members }
}

/** Reads one member of a series; undefined if it is not drafted. */
export async function readMember(
  read: ReadElection,
  id: string,
  number: number,
): Promise<SeriesMember | undefined> {
  const member = await read(memberUuid(id, number)).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'unknown-election') return undefined
    throw error
  })
  if (member === undefined || membershipOf(member.record) === undefined) return undefined
  return { number, ...(await latestCopy(read, member)) }
}

/** Follows an election's successors. Returns the election itself if no copy corrects it. */
export async function latestCopy(
  read: ReadElection,
  election: CertifiedElection,
): Promise<Omit<SeriesMember, 'number'>> {
  const corrected: CertifiedElection[] = []
  let latest = election
  while (latest.record.course?.successor !== undefined) {
    corrected.push(latest)
    latest = await read(latest.record.course.successor)
  }
  return { read: latest, corrected }
}

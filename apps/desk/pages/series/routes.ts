/** Says which pages are about all ballot papers together, and which are about a single paper. */

import type { DeskElection } from '../../model/load-election.ts'
import { ownRecord } from '../../model/members.ts'
import { linkTo, type PageResponse } from '../page.ts'
import { seriesOfPaper } from './parts.ts'

/** The pages about voters, who are the same people on all papers. */
const OF_ALL: readonly string[] = [
  'voters',
  'all-voters',
  'codes',
  'compare',
  'return-key',
  'letters',
  'mail',
  'paper',
  'strike',
  'retract-strike',
  'unstrike',
  'totals',
  'release',
  'spares',
  'calls',
]

/** Returns the answer that replaces the page `path`, if that page is not meant for this series or paper. */
export function detourOf(election: DeskElection, path: string): PageResponse | undefined {
  const { uuid, papers } = election
  const series = seriesOfPaper(election)
  if (series !== undefined && OF_ALL.includes(path)) return { goTo: linkTo(path, { election: series }) }
  const successor = series === undefined && ownRecord(election)?.course?.successor
  if (successor && OF_ALL.includes(path)) return { goTo: linkTo(path, { election: successor }) }
  if (papers === undefined) return undefined
  if (path === 'result') return { goTo: linkTo('papers-result', { election: uuid }) }
  return undefined
}

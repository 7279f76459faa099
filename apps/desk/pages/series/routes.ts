/** Says which pages are about all ballot papers together, and which are about a single paper. */

import type { DeskElection } from '../../model/situation.ts'
import type { TaskId } from '../../model/tasks/index.ts'
import { linkTo, type PageRequest, type PageResponse } from '../page.ts'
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

/** The tasks that each paper has for itself. */
export const TASKS_OF_PAPER: readonly TaskId[] = [
  'draft',
  'key',
  'voting',
  'totals',
  'provisional',
  'result',
  'put-away',
]

/** Returns the answer that replaces the page `path`, if that page is not meant for this series or paper. */
export function detourOf(
  _request: PageRequest,
  election: DeskElection,
  path: string,
): PageResponse | undefined {
  const { uuid, papers } = election
  const series = seriesOfPaper(election)
  if (series !== undefined && OF_ALL.includes(path)) return { goTo: linkTo(path, { election: series }) }
  if (papers === undefined) return undefined
  if (path === 'result') return { goTo: linkTo('papers-result', { election: uuid }) }
  return undefined
}

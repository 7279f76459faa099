/** Says which pages are about all ballot papers together, and which are about a single paper. */

import { singleMember } from '../../model/members.ts'
import type { DeskElection } from '../../model/situation.ts'
import { findTask, type TaskId } from '../../model/tasks/index.ts'
import { linkTo, type PageRequest, type PageResponse } from '../page.ts'
import { paperLinks, seriesOfPaper } from './parts.ts'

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
  { texts }: PageRequest,
  election: DeskElection,
  path: string,
): PageResponse | undefined {
  const { uuid, papers, members, situation } = election
  const series = seriesOfPaper(election)
  if (series !== undefined && OF_ALL.includes(path)) return { goTo: linkTo(path, { election: series }) }
  if (papers === undefined) return undefined
  if (path === 'result') return { goTo: linkTo('papers-result', { election: uuid }) }
  if (path !== 'totals') return undefined
  const t = texts.elections
  const body = paperLinks(texts, papers, path, (record) => {
    const paper = members.find((one) => one.record === record)
    const task = findTask({ ...situation, ...singleMember(paper) }, path)
    return task === undefined ? t.optional : t.states[task.state]
  })
  return { title: t.tasks.totals, body }
}

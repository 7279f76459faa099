/** Says which pages are about all ballot papers together, and which are about a single paper. */

import type { DeskElection } from '../../model/load-election.ts'
import { goToPage } from '../frame/patterns.ts'
import type { PageResponse } from '../page.ts'

/** The pages about voters, who are the same people on all papers. */
const OF_ALL: readonly string[] = [
  'voters',
  'all-voters',
  'codes',
  'compare',
  'enrolment',
  'return-key',
  'letters',
  'mail',
  'paper',
  'strike',
  'retract-strike',
  'unstrike',
  'totals',
  'release',
  'count-others',
  'spares',
  'calls',
]

/** Returns the answer that replaces the page `path`, if that page is not meant for this series or paper. */
export function detourOf(election: DeskElection, path: string): PageResponse | undefined {
  const { uuid, papers, group, holderId, slowest } = election
  if (papers || !OF_ALL.includes(path) || !slowest) return undefined

  const { codesId, roll, corrects } = slowest
  if (codesId !== uuid && codesId === group?.id) return goToPage(path, codesId)
  // A copy without a roll has no place yet, and its voters are prepared under its own id.
  const hasLostPlace = holderId !== uuid && (roll || !corrects)
  return hasLostPlace ? goToPage(path, holderId) : undefined
}

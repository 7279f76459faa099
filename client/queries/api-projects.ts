/** Gives the public API the votes of a budget by project. Only an election with encoded projects loads this. */
import { present } from '../../core/base/present.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { Election } from '../api.ts'
import { countProjects, shownCounts } from '../result/projects.ts'
import { paperOf, votesOf } from './api-votes.ts'
import { addFigures, recordFigures } from './record-figures.ts'

export type ProjectFields = Pick<Election, 'result' | 'paper' | 'numbers'>

/** Returns the votes of an election, or the sums of a poll's electorates. */
export function buildProjectFields(records: readonly ElectionRecord[]): ProjectFields {
  const figures = records.length === 1 ? recordFigures(records[0]!) : addFigures(records.map(recordFigures))
  if (figures === undefined) return {}

  const { paper, ...online } = figures
  const { result, numbers } = online
  const totals = paper?.totals
  return present({
    result: result && votesOf(shownCounts(online, result, 'electronic')),
    paper: totals && paperOf({ ...totals, counts: shownCounts(figures, totals.counts, 'paper') }),
    numbers:
      records.length === 1
        ? numbers?.map((ballots, i) => countProjects(online, i)?.marks ?? ballots)
        : undefined,
  })
}

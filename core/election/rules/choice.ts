/** Marks the ballot papers of a series among which each voter chooses one when logging in. */
import { indexesWhere } from '../../base/lists.ts'
import type { ElectionSeries, PaperAudience } from './provisions.ts'

/** The audience of a paper that voters choose. To the ledger it is an audience like any other. */
export const CHOOSERS: PaperAudience = { column: '*', values: ['*'] }

/** Returns the numbers of the papers of which each voter chooses exactly one. */
export function choicesIn(series: ElectionSeries | undefined): readonly number[] {
  if (series?.kind !== 'papers') return []
  return indexesWhere(series.audiences ?? [], (audience) => audience?.column === CHOOSERS.column)
}

/** Tells voters how the count stands. The page loads this file only once the voting has ended. */
import { awaitedLines, ENGLISH_CHANGES, failureLines } from '../../../client/changes/index.ts'
import { createFormat, joinSentences } from '../../../client/format/index.ts'
import { reconciliationOf, recordBehind } from '../../../client/index.ts'
import { loadTexts } from '../../locales/compiled/changes.ts'
import { isolated } from '../parts/element.ts'
import { paragraph } from './screens/parts.ts'
import type { Visit } from './visit.ts'

/** Loads the texts of the count in the page's language. */
export async function loadCount(visit: Visit): Promise<NonNullable<Visit['count']>> {
  const changes = await visit.addTexts(ENGLISH_CHANGES.changes, loadTexts)
  return (election) => {
    const { status, finality } = election
    const format = { ...createFormat(visit.language()), timeWithZone: visit.time }
    const words = { changes: changes(), format, name: isolated }
    if (finality !== undefined) return paragraph(words.changes.states[finality])
    const lines =
      status === 'failed'
        ? failureLines(recordBehind(election)!, words)
        : awaitedLines(reconciliationOf(recordBehind(election)!), words)
    return lines.length === 0 ? undefined : paragraph(joinSentences(lines))
  }
}

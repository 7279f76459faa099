/** Tells voters how the count stands, or why there is none. The page loads this file only after the end. */

import { storedCause } from '../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../client/causes/text.ts'
import { awaitedLines } from '../../../client/changes/count.ts'
import { disposalText, failureLines } from '../../../client/changes/lines.ts'
import { ENGLISH_CHANGES } from '../../../client/changes/texts.ts'
import { createFormat, joinSentences } from '../../../client/format/format.ts'
import { recordBehind } from '../../../client/queries/api-election.ts'
import { reconciliationOf } from '../../../client/result/reconciliation.ts'
import { TEXTS as CAUSES, loadTexts as loadCauses } from '../../locales/compiled/causes.ts'
import { loadTexts } from '../../locales/compiled/changes.ts'
import { isolated, paragraph } from '../parts/element.ts'
import { drawReason, strong } from './screens/parts.ts'
import type { VoterSession } from './session.ts'

/** Loads the texts of the count and of a disposal in the page's language. */
export async function loadCount(session: VoterSession): Promise<NonNullable<VoterSession['count']>> {
  const [changes, causes] = await Promise.all([
    session.addTexts(ENGLISH_CHANGES.changes, loadTexts),
    session.addTexts(CAUSES, loadCauses),
  ])
  const getWords = () => {
    const format = { ...createFormat(session.language()), timeWithZone: session.time }
    return { changes: changes(), causes: causes(), format, name: isolated }
  }
  session.disposal = (election) => {
    const text = disposalText(recordBehind(election)!, getWords())
    return text && paragraph(text)
  }

  return (election) => {
    const { status, finality } = election
    const words = getWords()
    const record = recordBehind(election)!
    if (status === 'abandoned') return drawReason(session, storedCauseText(storedCause(record), words))
    if (finality !== undefined) return strong(words.changes.states[finality])
    const lines =
      status === 'failed' ? failureLines(record, words) : awaitedLines(reconciliationOf(record), words)
    return lines.length === 0 ? undefined : paragraph(joinSentences(lines))
  }
}

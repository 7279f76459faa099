/** Finds typing errors in paper totals. A clerk may fill a gap with invalid ballots, and a shifted list gives blank ones. */

import { votesText } from '../../../../client/format/votes.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { isLists, isNumbers } from '../../../../core/election/question-types.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { statedScale } from '../../importing/voters/scale.ts'

/** Maximum usual shares of a ballot box. Blank ballots are commoner, because voters skip questions. */
const MAX_USUAL_SHARES = { invalid: 0.03, blank: 0.1 } as const

/** Maximum number of blank or invalid ballots that is usual in a box of any size. */
const MAX_USUAL_BALLOTS = 2

/** Returns a problem for each question with an unusual share of blank or of invalid ballots. */
export function findUnusualShares(record: ElectionRecord, totals: PaperTotals): readonly Problem[] {
  const { ballots, counts, details } = totals
  const scale = statedScale(record)
  return record.draft.questions.flatMap((asked, question) => {
    const row = counts[question] ?? []
    const hasBlank = !isNumbers(asked) && !isLists(asked) && asked.blank
    const votes = { invalid: details?.invalid[question] ?? 0n, blank: hasBlank ? (row[0] ?? 0n) : 0n }
    // Totals without details do not state their weight.
    const whole = details?.weight ?? (record.roll?.isWeighted ? sumBigInts(row) : BigInt(ballots))

    return (['invalid', 'blank'] as const).flatMap((kind): readonly Problem[] => {
      const share = Number(votes[kind]) / Number(whole)
      if (!(share > MAX_USUAL_SHARES[kind] && Math.round(share * ballots) > MAX_USUAL_BALLOTS)) return []
      const message = say.totals.unusual({
        question: asked.question,
        isBlank: kind === 'blank',
        votes: votesText(votes[kind], scale),
        whole: votesText(whole, scale),
      })
      return [{ code: `many-${kind}`, field: ['counts', question], message, isAdvisory: true }]
    })
  })
}

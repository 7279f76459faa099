/**
 * Tells voters how an election differs from an ordinary one: a correction, a moved closing, a hold, withdrawn
 * candidates, or one ballot only. The page loads this file only if an election can need it.
 */

import { joinSentences } from '../../../client/format/format.ts'
import type { Election } from '../../../client/pages.ts'
import { hasEndedWithoutResult, isBeforeClosing } from '../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote-notices.ts'
import { div, type ElementChild, lead, paragraph, span, styled, userText } from '../parts/element.ts'
import { notice } from '../parts/notices.ts'
import type { MethodOf } from './kinds/kind.ts'
import { drawReason, strong } from './screens/parts.ts'
import { type ChangeNotices, closesByHand, electionOf, type VoterSession } from './session.ts'

/** Loads the texts of the notices in the page's language. */
export async function loadNotices(session: VoterSession, methodOf: MethodOf): Promise<ChangeNotices> {
  const texts = await session.addTexts(TEXTS, loadTexts)
  const wordsAt = (index: number) => session.budgets?.wording(index) ?? texts()
  const withdrawnFrom = (index: number): NonNullable<Election['withdrawn']> =>
    electionOf(session).withdrawn?.filter(({ question }) => question === index) ?? []

  return {
    wording: () => {
      const { correction, provisions } = session.election ?? {}
      const { notOnCopy, oneBallot, returnCodes } = texts()
      return {
        ...(correction && { notOnRoll: notOnCopy }),
        ...(provisions?.oneBallot && oneBallot),
        ...(provisions?.returnCodes && returnCodes),
      }
    },
    changes: (election) => {
      const { correction, moved, closesAt } = election
      if (hasEndedWithoutResult(election) || closesByHand(election)) return []
      const earliest = findEarlyClosing(election)
      return [
        correction && paragraph(texts().corrected),
        drawReason(session, correction?.reason),
        moved && paragraph(texts().moved({ from: session.time(moved.from), to: session.time(closesAt) })),
        drawReason(session, moved?.reason),
        earliest !== undefined && paragraph(texts().mayEndEarly({ time: session.time(earliest) })),
      ]
    },
    minimum: () => {
      const number = electionOf(session).provisions?.leastBallots
      return number !== undefined && paragraph(texts().minimum({ number }))
    },
    voteAgain: (election) =>
      election.correction?.hasLostBallots && isBeforeClosing(election) ? texts().voteHere : undefined,
    deadline: (election) =>
      joinSentences([
        election.moved && texts().extended({ isLater: election.closesAt > election.moved.from }),
        findEarlyClosing(election) !== undefined && texts().maybeEarlier,
      ]),
    waiting: (election) => {
      const { heldUntil, closesAt, awaitsOpening } = election
      const { endedAt, notOpenYet, keepCode } = session.texts()
      const isHeld = election.status === 'on-hold'
      // The office may still move the closing to a later time.
      const canReopen =
        election.paper === undefined && election.time < (election.provisions?.closing?.latest ?? 0)
      if (isHeld || (election.status === 'closed' && canReopen))
        return [
          lead(endedAt({ time: session.time(closesAt) })),
          (!isHeld && session.count?.(election)) ||
            (heldUntil !== undefined && paragraph(texts().held({ time: session.time(heldUntil) }))),
          paragraph(texts().mayReopen),
        ]
      if (!awaitsOpening || hasEndedWithoutResult(election)) return undefined
      return [lead(notOpenYet), paragraph(texts().opensByHand), paragraph(keepCode)]
    },
    withdrawals: (index, chosen): ElementChild => {
      const question = electionOf(session).questions[index]!
      const withdrawn = withdrawnFrom(index).filter(({ answer }) => chosen?.includes(answer) ?? true)
      if (withdrawn.length === 0) return undefined

      const lines = withdrawn.flatMap(({ answer, reason }) => [
        strong(wordsAt(index).withdrawn, ' ', userText(question.answers[answer]!)),
        chosen === undefined && drawReason(session, reason),
      ])
      const isRanked = methodOf(question)?.numbers === 'ranking'
      lines.push(paragraph(isRanked ? texts().rankingPassesOn : wordsAt(index).cannotWin))
      return chosen === undefined ? notice('act', lines) : div(lines)
    },
    mark: (index, root) => {
      for (const { answer } of withdrawnFrom(index)) {
        const row = root.querySelector(`#answer-${answer + 1}`)?.closest('.graded, .points, .choice')
        const name = row?.querySelector('.translated, [translate=no]')
        const marked = span()
        name?.replaceWith(marked)
        marked.append(name ?? '', ' ', styled('span', 'cost', wordsAt(index).mark))
      }
    },
  }
}

/** Returns the time from which the office can still end an election before its closing, if it can. */
function findEarlyClosing(election: Election): number | undefined {
  const earliest = election.provisions?.closing?.earliest ?? election.closesAt
  return isBeforeClosing(election) && earliest < election.closesAt ? earliest : undefined
}

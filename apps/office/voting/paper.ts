/** Reads a voter's ballot paper, with the notices that can change a choice. */

import { courseLines, withdrawalLines } from '../../../client/changes/lines.ts'
import { countingLine, originLines } from '../../../client/changes/provisions.ts'
import type { Client } from '../../../client/connection/client.ts'
import { shownOrder } from '../../../client/drawing/order.ts'
import { asResult } from '../../../client/error.ts'
import type { Member } from '../../../client/group/member.ts'
import { toApiQuestion } from '../../../client/queries/api-question.ts'
import { noVoteText } from '../../../client/queries/exchanges.ts'
import { readOriginals } from '../../../client/queries/group.ts'
import { notOnRoll } from '../../../client/voting/prepare.ts'
import { notOpenText } from '../../../client/voting/rejections.ts'
import { ballotRuleOf } from '../../../client/voting/replacement.ts'
import { compact } from '../../../core/base/lists.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { shownAnswers } from '../../../core/election/rules/budget-question.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { isUpcoming, takesBallots } from '../../../core/ledger/record/status.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { quorumPreview } from '../acts/draft/preview.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError } from '../base/error.ts'
import { ENGLISH_CHANGES } from '../base/format/english.ts'
import { oneLine } from '../base/format/text.ts'
import { questionNotes } from '../importing/drafts/appearance/text.ts'

/** An answer as the voter sees it. `answer` is its index in the draft; a list comes before its candidates. */
export interface AnswerRow {
  readonly answer: number
  readonly statement?: string | undefined
}

/** A question's answers in the voter's order, and lines to show above them. */
export interface QuestionLayout {
  readonly notes: readonly string[]
  readonly rows: readonly AnswerRow[]
}

export interface BallotPaper {
  readonly questions: readonly AnyQuestion[]
  readonly rules: ElectionRules | undefined
  /** The lines about the quorum. */
  readonly quorum: readonly string[]
  readonly layouts: readonly QuestionLayout[]
}

/** Returns the changes and provisions of an open election that could change a voter's choice. */
export function listNotices({ record, terms }: Member): readonly string[] {
  if (!takesBallots(record)) return []

  const changes = [originLines, courseLines, withdrawalLines].flatMap((of) => of(record, ENGLISH_CHANGES))

  const { oneBallot, returnCodes } = terms
  return compact([
    ...changes.map(oneLine),
    withdrawalsOf(record).length > 0 &&
      'A ballot for a withdrawn candidate stays valid, but cannot elect that candidate. ' +
        'In a ranking, your later choices move up.',
    countingLine(record, ENGLISH_CHANGES),
    oneBallot && 'You can cast only one ballot. You cannot change it afterwards.',
    returnCodes &&
      'Keep your letter at hand: after casting, you compare check numbers with it. ' +
        'If you see none, or others, call the office before the vote ends.',
  ])
}

/** Whether an election is a corrected copy of the election `linked`, or of a member of that series. */
export async function isCorrectionOf(client: Client, uuid: string, linked: string): Promise<boolean> {
  const originals = await readOriginals(client, (await client.election(uuid)).record)
  if (originals.length === 0) return false
  if (originals.some(({ record }) => record.draft.uuid === linked)) return true
  const { id, series } = await client.wholeGroup(uuid)
  return series !== undefined && id === linked
}

/** Fails unless an election asks questions that this voter can answer now. */
export function requireCanVote({ record }: Member, voter: Awaited<ReturnType<Client['voter']>>): void {
  const isNoVote = noVoteText(record.draft)
  if (isNoVote !== undefined) throw new OfficeError('answers-invalid', isNoVote)
  const closed = notOpenText(record)
  if (closed !== undefined) throw new OfficeError('not-open', closed)
  if (!voter.isOnRoll && !isUpcoming(voter)) throw notOnRoll(record)
}

/**
 * Arranges each question's answers and statements for one voter. A question with pictures or a document gets the note
 * `aboutFiles`. Only warns if the statements do not load, because a voter must be able to vote without them.
 */
export async function fetchBallotPaper(
  client: Client,
  { record, uuid }: Member,
  aboutFiles: string,
  reporter: Pick<Reporter, 'warn'>,
): Promise<BallotPaper> {
  const booklet = await asResult(client.booklet(record))
  if (!booklet.ok) reporter.warn(`the statements are not shown: ${oneLine(booklet.error.detail)}`)
  const profiles = booklet.ok ? booklet.value?.profiles : undefined

  const { questions } = record.draft
  const { rules, appearance: all } = companionOf(record)
  const layouts = questions.map(toApiQuestion).map((asked, i) => {
    const question = { ...asked, answers: shownAnswers(asked, rules?.questions[i]) }
    const appearance = all?.questions?.[i] ?? {}
    const order = appearance.randomOrder ? shownOrder(question, systemRandom) : [...question.answers.keys()]
    return {
      notes: questionNotes(appearance).concat(appearance.document || appearance.pictures ? aboutFiles : []),
      rows: order.map((answer) => ({ answer, statement: profiles?.[i]?.[answer]?.statement })),
    }
  })
  return { questions, rules, quorum: quorumPreview(uuid, rules), layouts }
}

const ADVICE_AFTER_STOP = {
  first: 'Repeat the command: the first ballot that becomes final counts',
  named: 'If you vote again, this ballot cannot override the new one',
  last: 'If you vote again, the command first waits until this ballot is final, so that the new one counts',
} as const

/** Says what becomes of a ballot that is not final yet, if its voter votes again. */
export function adviseAfterStop({ record }: Member): string {
  return ADVICE_AFTER_STOP[ballotRuleOf(record)]
}

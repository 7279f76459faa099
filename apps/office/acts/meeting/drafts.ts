/**
 * Makes the drafts of a meeting. The roster states the terms of the whole meeting, which registrars read once.
 * A motion has the same terms, and differs only in its question, description, rules and earliest closing.
 */

import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import type { MeetingMotion, MeetingProceedings } from '../../../../client/queries/motions.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import { clamp, objectFrom } from '../../../../core/base/collections.ts'
import { compact } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import type { Appearance } from '../../../../core/election/rules/appearance.ts'
import { MAX_SERIES, MIN_EARLY_VOTERS } from '../../../../core/election/rules/limits.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { Question } from '../../../../core/election/types.ts'
import { draftedAt } from '../../../../core/ledger/protocol-version.ts'
import { type AccompaniedDraft, companionOf } from '../../../../core/ledger/record/companion.ts'
import { eligibleOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { buildCurrentDraft } from '../../../../core/ledger/record/registrars.ts'
import { memberUuid, seriesId } from '../../../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { orFail, toError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { readDraft } from '../../importing/drafts/draft-file.ts'
import { checkQuorum } from '../../importing/drafts/eligible.ts'
import { isYes } from '../../importing/drafts/provisions.ts'
import { readRuled } from '../../importing/drafts/rules.ts'
import { MEETING_FIELDS } from '../../importing/drafts/schema.ts'
import { attachCompanion } from '../../importing/drafts/translations.ts'
import { findDraftingFault } from '../../network/require-version.ts'
import { type PlanContext, type PublicationPlan, publicationOf, withDefaults } from '../draft/plan.ts'
import { MOTION_NAME_MAX, MOTION_PREPARATION_MS, MOTION_RELEASE_MS, USUAL_MOTIONS } from './limits.ts'

const FILE = z.strictObject({
  name: z.string(),
  motions: z.coerce.number().int().min(1).max(MAX_SERIES).default(USUAL_MOTIONS),
  leastVoters: z.coerce.number().int().min(MIN_EARLY_VOTERS).default(MIN_EARLY_VOTERS),
  ...objectFrom(MEETING_FIELDS, () => z.unknown().optional()),
})

/** Plans the roster for the JSON value of a meeting's file. `newUuid` gives the series' nonce. */
export function planMeeting(json: unknown, around: PlanContext): PublicationPlan {
  const fault = findDraftingFault(around.version)
  if (fault) throw toError(fault.error)
  const parsed = FILE.safeParse(json)
  if (!parsed.success)
    throw toError({ code: 'draft-invalid', detail: describeIssue(parsed.error) }).withRemedy('meeting-fields')

  const { motions, leastVoters, ...fields } = parsed.data
  const { name, countEveryBallot } = fields as typeof fields & { readonly countEveryBallot?: unknown }
  // Every election needs a question, but the roster never asks it.
  const questions = [{ question: name, answers: ['–'], min: 0, max: 1, blank: false }]
  // A meeting has a closing and a minimum of ballots of its own.
  const file = withDefaults({ ...fields, questions, latestClosing: false, leastBallots: 1 }, around) as object
  const plain = orFail(readDraft(file, around))

  const series = { kind: 'meeting', name, nonce: plain.uuid, motions } as const
  const uuid = memberUuid(seriesId(around.networkId, around.administrator, plain, series), 0)
  const closing = { earliest: around.now, latest: plain.closesAt, reopenMs: 0, leastVoters }
  const provisions = {
    opensByHand: true,
    closing,
    paper: false,
    releaseMs: MOTION_RELEASE_MS,
    ...(!isYes(countEveryBallot) && { leastBallots: leastVoters }),
  } as const

  const roster = readDraft({ ...file, uuid }, { ...around, series, provisions })
  return publicationOf({ json, drafts: [orFail(roster)] }, around)
}

/** A motion as the chair words it. Majority and quorum are phrases as in a draft file. */
export interface MotionWording {
  readonly question: string
  readonly description?: string | undefined
  /** The candidates if there are `seats`. Otherwise the answer for the motion, the one against, and others. */
  readonly answers: readonly string[]
  readonly seats?: number | undefined
  readonly cannotWin?: readonly string[] | undefined
  readonly majority?: string | undefined
  readonly quorum?: string | undefined
}

/** Returns the question of a wording as a draft file has it. */
export function writtenQuestion({
  question,
  answers,
  seats,
  cannotWin,
  majority,
}: MotionWording): Question & { readonly majority?: string } {
  const rule = seats === undefined ? { motion: { for: answers[0], against: answers[1] } } : { seats }
  return {
    question,
    answers,
    min: 1,
    max: seats ?? 1,
    blank: seats !== undefined,
    ...rule,
    ...present({ cannotWin, majority }),
  }
}

export function motionsUsedRefusal({ uuids }: MeetingProceedings): Refusal {
  return new Refusal('motions-used', say.motionError.used({ count: uuids.length }))
}

/** Returns the draft of a meeting's next motion. */
export function buildMotionDraft(meeting: MeetingProceedings, wording: MotionWording): AccompaniedDraft {
  const { record, time } = meeting.roster
  const { series, timeZone, rules: ofRoster } = companionOf(record)
  const number = meeting.motions.length + 1
  const uuid = meeting.uuids[number - 1]
  if (uuid === undefined) throw motionsUsedRefusal(meeting)

  const { questions, rules } = orFail(
    readRuled({
      questions: [writtenQuestion(wording)],
      quorum: wording.quorum,
      weightScale: ofRoster?.weightScale,
    }),
  )
  const members = eligibleOf(record)
  if (members) orFail(checkQuorum(rules, members, BigInt(rules?.weightScale ?? 1)))

  const draft = {
    ...buildCurrentDraft(record),
    uuid,
    name: motionName(number, wording.question),
    description: wording.description ?? '',
    questions,
    opensAt: Math.min(time + MOTION_PREPARATION_MS, record.draft.closesAt - 1),
  }

  return orFail(
    attachCompanion(draft, {
      rules,
      series,
      timeZone,
      provisions: motionProvisions(record, time),
      appearance: motionAppearance(record),
    }),
  )
}

/** Lists anything in a motion that a registrar who reads only its wording and rules would overlook. */
export function listUnusualTerms(
  roster: ElectionRecord,
  { record, number }: MeetingMotion,
): readonly TranslatableMessage[] {
  const t = say.motionError.terms
  const { name, questions, description, closesAt } = record.draft
  const { provisions, translations, corrects, rules, appearance } = companionOf(record)
  // An earliest closing after the wording could keep the registrars from closing the motion.
  const wordedAt = Math.min(provisions?.closing?.earliest ?? 0, draftedAt(record))
  return compact([
    questions.length !== 1 && t.questions,
    questions.some(isNumbers) && t.numbers,
    name !== motionName(number, questions[0]!.question) && t.name,
    closesAt !== roster.draft.closesAt && t.closing,
    !isDeepStrictEqual(provisions, motionProvisions(roster, wordedAt)) && t.provisions,
    (translations ?? readDescription(description).file) !== undefined && t.translations,
    rules?.weightScale !== companionOf(roster).rules?.weightScale && t.scale,
    rules?.eligible !== undefined && t.eligible,
    !isDeepStrictEqual(appearance, motionAppearance(roster)) && t.appearance,
    corrects !== undefined && t.link,
  ])
}

/** A trustee whose home was restored decrypts only elections that could not have closed before that. */
function motionProvisions(roster: ElectionRecord, wordedAt: number): Provisions {
  const { spares: _spares, maker: _maker, ...provisions } = provisionsOf(roster)
  const { closing } = provisions
  if (closing === undefined) return provisions
  const earliest = clamp(wordedAt, closing.earliest, roster.draft.closesAt)
  return { ...provisions, closing: { ...closing, earliest } }
}

function motionAppearance(roster: ElectionRecord): Appearance | undefined {
  const organiser = companionOf(roster).appearance?.organiser
  return organiser && { organiser }
}

function motionName(number: number, question: string): string {
  const characters = [...oneLine(question)]
  const ending = characters.length > MOTION_NAME_MAX ? '…' : ''
  return `${number}. ${characters.slice(0, MOTION_NAME_MAX).join('')}${ending}`
}

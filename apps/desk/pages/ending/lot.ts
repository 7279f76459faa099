/** The form in which a registrar records the lots of all ties, leaves ties open, or puts them off. */

import * as z from 'zod'
import { type OpenTie, withLot } from '../../../../client/verdict/lots.ts'
import { unique } from '../../../../core/base/lists.ts'
import type { DeclaredContest, DrawnLots } from '../../../office/acts/declaration/contests.ts'
import { isOfMeeting } from '../../../office/acts/requests/subjects.ts'
import { html, listed, userText } from '../../../office/base/format/html.ts'
import { OPTIONAL_STRING, STRINGS, STRINGS_OR_NONE } from '../../store/json-file.ts'
import type { Visit } from '../changes/visit.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, details, type PageContent, paragraph } from '../frame/components.ts'
import { button, electionForm, fieldGroup, hidden, selectField } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskScreen, FieldErrors } from '../page.ts'

const NUMBER = z.int().min(0)
const DRAWN = z.object({
  lots: z.record(z.string(), z.array(z.object({ question: NUMBER, order: z.array(NUMBER) }))),
  left: STRINGS,
  later: STRINGS_OR_NONE,
  acceptance: OPTIONAL_STRING,
})

/** The clerk's answers so far. They travel in the form, so a second window cannot change them. */
export interface LotEntries {
  readonly lots: DrawnLots
  /** The keys of the ties that are to stay open. */
  readonly left: readonly string[]
  /** The uuids of the papers that are to be declared another time. */
  readonly later: readonly string[]
  /** The public reason for which the clerk accepts uncertain ballots. */
  readonly acceptance?: string | undefined
}

export const NONE_DRAWN: LotEntries = { lots: {}, left: [], later: [] }

export function takeLotEntries(form?: SubmittedForm): LotEntries {
  try {
    return DRAWN.parse(JSON.parse(form?.text('drawn') ?? ''))
  } catch {
    return NONE_DRAWN
  }
}

export interface ContestTie extends OpenTie {
  readonly contest: DeclaredContest
  /** Differs for any other tie, also for one that corrected paper totals bring about. */
  readonly key: string
}

/** Returns the ties on which the clerk has not answered. */
export function unansweredTies(
  contests: readonly DeclaredContest[],
  { left }: LotEntries,
): readonly ContestTie[] {
  return contests
    .flatMap((contest) =>
      contest.ties.map((tie) => ({
        ...tie,
        contest,
        key: [contest.election, tie.question, ...tie.answers].join(),
      })),
    )
    .filter(({ key }) => !left.includes(key))
}

/** Names the fields of the form's tie with this index. The last of the tied answers needs none. */
function nameFields({ answers }: ContestTie, index: number): readonly string[] {
  return answers.slice(1).map((_, i) => (index === 0 ? `place-${i + 1}` : `tie-${index + 1}-place-${i + 1}`))
}

const keyOf = (ties: readonly ContestTie[]): string => ties.map(({ key }) => key).join(' ')

/** Whether a form has asked about exactly these ties. */
export function isAbout(ties: readonly ContestTie[], form: SubmittedForm | undefined): form is SubmittedForm {
  return ties.length > 0 && form?.text('tie') === keyOf(ties)
}

/**
 * Adds the form's answers. The buttons `leave` and `later` apply to the ties without a choice. `wrong` has the
 * first field of each other tie whose places do not all have different answers.
 */
export function withLotEntries(
  before: LotEntries,
  ties: readonly ContestTie[],
  form: SubmittedForm,
): { readonly drawn: LotEntries; readonly wrong: readonly string[] } {
  const lots = { ...before.lots }
  const left = [...before.left]
  const later = [...before.later]
  const wrong: string[] = []

  for (const [index, tie] of ties.entries()) {
    const {
      answers,
      question,
      contest: { election },
    } = tie
    const places = nameFields(tie, index)
    const chosen = new Set(places.flatMap((name) => answers.filter((one) => `${one}` === form.text(name))))
    const order = unique([...chosen, ...answers])
    if (chosen.size === places.length) lots[election] = withLot(lots[election] ?? [], { question, order })
    else if (chosen.size === 0 && form.does === 'leave') left.push(tie.key)
    else if (chosen.size === 0 && form.does === 'later') later.push(election)
    else wrong.push(places[0]!)
  }
  return { drawn: wrong.length > 0 ? before : { ...before, lots, left, later }, wrong }
}

export interface LotForm {
  readonly overview: PageContent
  readonly ties: readonly ContestTie[]
  readonly drawn: LotEntries
  /** Whether there are other results, which can be declared without the tied ones. */
  readonly canWait: boolean
  readonly errors: FieldErrors
}

export function drawLotForm(
  { texts, election: { uuid }, form }: Visit,
  { overview, ties, drawn, canWait, errors }: LotForm,
): DeskScreen {
  const t = texts.ending.lot
  const groups = ties.map((tie, index) => {
    const member = tie.contest.members[0]!
    const options = [
      { value: '', text: texts.choose },
      ...tie.answers.map((answer, i) => ({ value: `${answer}`, text: tie.names[i]! })),
    ]
    const places = nameFields(tie, index).map((name, i) => {
      const chosen = isAbout(ties, form) ? form.text(name) : ''
      return selectField({ name, label: t.place({ number: i + 1 }), chosen, options }, errors)
    })
    const { question } = member.questions[tie.question]!
    // The name of a motion is its number and its question.
    const names = isOfMeeting(member)
      ? [member.title]
      : member.uuid === uuid
        ? [question]
        : [member.title, question]
    const legend = html`<h2>${names.map((name, i) => html`${i > 0 ? ': ' : ''}${userText(name)}`)}</h2>`
    return fieldGroup(legend, [paragraph(html`${t.tied} ${listed(tie.names)}`), places])
  })

  const fields = [
    hidden('drawn', JSON.stringify(drawn)),
    hidden('tie', keyOf(ties)),
    groups,
    actions(button(texts.continue, 'lot'), canWait && button(texts.ending.later, 'later', 'plain')),
    details(t.none, [paragraph(t.noneStory), submitRow(t.leave, 'leave', 'secondary')]),
  ]
  const body = [overview, paragraph(t.story), electionForm('declare', uuid, fields)]
  return { title: texts.elections.tasks.lot, errors, body }
}

/** The form in which a registrar records the lot that was drawn for a tie, or leaves the tie open. */
import * as z from 'zod'
import { type OpenTie, withLot } from '../../../../client/verdict/index.ts'
import { html, listed, userText } from '../../../office/html.ts'
import type { Contest, DrawnLots } from '../../../office/plans/ending/declaration.ts'
import type { Form } from '../forms.ts'
import { actions, details, heading, paragraph } from '../frame/components.ts'
import { button, electionForm, hidden, selectField } from '../frame/fields.ts'
import type { FieldErrors, PageRequest, Screen } from '../page.ts'

const NUMBER = z.int().min(0)
const DRAWN = z.object({
  lots: z.record(z.string(), z.array(z.object({ question: NUMBER, order: z.array(NUMBER) }))),
  left: z.array(z.string()),
  acceptance: z.string().optional(),
})

/** The clerk's answers so far. They travel in the form, so a second window cannot change them. */
export interface Drawn {
  readonly lots: DrawnLots
  /** The keys of the ties that are to stay open. */
  readonly left: readonly string[]
  /** The public reason for which the clerk accepts uncertain ballots. */
  readonly acceptance?: string | undefined
}

export const NONE_DRAWN: Drawn = { lots: {}, left: [] }

export function drawnIn(form?: Form): Drawn {
  try {
    return DRAWN.parse(JSON.parse(form?.text('drawn') ?? ''))
  } catch {
    return NONE_DRAWN
  }
}

export interface Tie extends OpenTie {
  readonly contest: Contest
  /** Differs for any other tie, also for one that corrected paper totals bring about. */
  readonly key: string
}

/** Returns the first tie on which the clerk has not answered. */
export function nextTie(contests: readonly Contest[], { left }: Drawn): Tie | undefined {
  return contests
    .flatMap((contest) =>
      contest.ties.map((tie) => ({
        ...tie,
        contest,
        key: [contest.election, tie.question, ...tie.answers].join(),
      })),
    )
    .find(({ key }) => !left.includes(key))
}

/** The last of the tied answers needs no field. */
function placesOf({ answers }: Tie): readonly string[] {
  return answers.slice(1).map((_, i) => `place-${i + 1}`)
}

/** Adds the form's answer on a tie. Returns undefined unless each place has another of the tied answers. */
export function withAnswer(drawn: Drawn, tie: Tie, form: Form): Drawn | undefined {
  if (form.text('does') === 'leave') return { ...drawn, left: [...drawn.left, tie.key] }
  const chosen = placesOf(tie).flatMap((name) => tie.answers.filter((one) => `${one}` === form.text(name)))
  if (new Set(chosen).size < tie.answers.length - 1) return undefined
  const order = [...new Set([...chosen, ...tie.answers])]
  const { election, lots } = tie.contest
  return { ...drawn, lots: { ...drawn.lots, [election]: withLot(lots, { question: tie.question, order }) } }
}

export function lotScreen(
  { texts }: PageRequest,
  uuid: string,
  tie: Tie,
  drawn: Drawn,
  errors: FieldErrors,
): Screen {
  const t = texts.ending.lot
  const { draft } = tie.contest.records[0]!
  const options = [
    { value: '', text: texts.choose },
    ...tie.answers.map((answer, i) => ({ value: `${answer}`, text: tie.names[i]! })),
  ]
  const fields = [
    hidden('drawn', JSON.stringify(drawn)),
    hidden('tie', tie.key),
    placesOf(tie).map((name, i) =>
      selectField({ name, label: t.place({ number: i + 1 }), chosen: '', options }, errors),
    ),
    actions(button(texts.continue, 'lot')),
    details(t.none, [paragraph(t.noneStory), actions(button(t.leave, 'leave', 'secondary'))]),
  ]
  return {
    title: texts.elections.tasks.lot,
    errors,
    body: [
      draft.uuid !== uuid && paragraph(userText(draft.name)),
      heading(userText(draft.questions[tie.question]!.question)),
      paragraph(html`${t.tied} ${listed(tie.names)}`),
      paragraph(t.story),
      electionForm('declare', uuid, fields),
    ],
  }
}

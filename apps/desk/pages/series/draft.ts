/**
 * The draft of several ballot papers. The form keeps one list of questions, and each question can begin a
 * new paper.
 */
import { MAX_SERIES } from '../../../../core/election/rules/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { nameKey } from '../../../office/voters/names.ts'
import { accessOf, type DraftContent, linesOf, type PaperHead } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { block } from '../frame/components.ts'
import { field } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'

/** Draws the fields with which question `number` begins a paper. They are hidden for a single paper. */
export function paperFields(
  { papers: t }: Texts,
  { paperHeads }: DraftContent,
  number: number,
  errors: FieldErrors,
): Html {
  const { name = '', column = '', values = [] } = paperHeads?.[number - 1] ?? {}
  const hint = number === 1 ? {} : { hint: t.nameHint }
  return block({ class: 'paper-head' }, [
    field({ name: `paper-${number}`, label: t.name, ...hint, value: name }, errors),
    field({ name: `column-${number}`, label: t.column, hint: t.columnHint, value: column }, errors),
    field(
      { name: `values-${number}`, label: t.values, hint: t.valuesHint, value: values.join('\n'), lines: 2 },
      errors,
    ),
  ])
}

/** The head of a question that stays on the paper before. */
export const NO_HEAD: PaperHead = { name: '', column: '', values: [] }

/** Reads these fields. For each question, `numbers` says which fields are its head, if it has one. */
export function paperHeadsFrom(
  form: Form,
  numbers: readonly (number | undefined)[],
): DraftContent['paperHeads'] {
  if (form.text('lists') !== 'papers') return undefined
  const headAt = (number: number): PaperHead => ({
    name: form.text(`paper-${number}`),
    column: form.text(`column-${number}`),
    values: linesOf(form.text(`values-${number}`)),
  })
  return numbers.map((number) => (number === undefined ? NO_HEAD : headAt(number)))
}

export function mistakesInPapers(draft: DraftContent, { papers: { mistakes: t } }: Texts): FieldErrors {
  if (draft.paperHeads === undefined) return {}
  const errors: Record<string, string> = {}
  const names = new Set<string>()
  for (const [i, { name, column, values }] of draft.paperHeads.entries()) {
    const number = i + 1
    const lacksName = name === '' && (i === 0 || column !== '')
    if (lacksName || names.has(nameKey(name))) errors[`paper-${number}`] = t.name({ number })
    if ((column === '') !== (values.length === 0)) errors[`column-${number}`] = t.audience({ number })
    if (name !== '') names.add(nameKey(name))
  }
  if (names.size < 2 || names.size > MAX_SERIES) errors['paper-1'] ??= t.count({ max: MAX_SERIES })
  if (accessOf(draft) !== 'letters') errors[''] = t.access
  return errors
}

/** Returns the index of each ballot paper's first question. */
export function paperStarts({ paperHeads = [NO_HEAD] }: Pick<DraftContent, 'paperHeads'>): readonly number[] {
  return paperHeads.flatMap(({ name }, i) => (name === '' && i > 0 ? [] : [i]))
}

/** Returns the draft as `psephos election draft` reads it. */
export function papersFile({ uuid, questions, paperHeads = [], ...common }: DraftContent): object {
  const starts = paperStarts({ paperHeads })
  const papers = starts.map((start, i) => {
    const { name, column, values } = paperHeads[start]!
    return {
      name,
      ...(column !== '' && { for: { [column]: values } }),
      questions: questions.slice(start, starts[i + 1]),
    }
  })
  return { ...common, nonce: uuid, papers }
}

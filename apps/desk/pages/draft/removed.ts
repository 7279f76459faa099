/** Brings back removed questions and answers. Each is kept as its form fields, so later edits stay as they are. */

import * as z from 'zod'
import { REMOVED_MAX } from '../../limits.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { electionFile, fileSchema, OPTIONAL_STRING, STRINGS_BY_NAME } from '../../store/json-file.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { readerAt } from './numbered.ts'
import { numbersIn, orderQuestions } from './order.ts'

const ITEM = z.object({
  /** The number of the question, followed by those of the answer and of the candidate. */
  position: z.array(z.int()),
  text: z.string(),
  question: z.string(),
  /** The name of the ballot paper that the question has shared with others. */
  paper: OPTIONAL_STRING,
  /** A `#` in a name stands for the position. */
  fields: STRINGS_BY_NAME,
  /** `for` or `against`, if the answer was that side of a motion. */
  side: OPTIONAL_STRING,
})
type RemovedItem = z.infer<typeof ITEM>

const fileOf = electionFile('removed.json', fileSchema({ items: z.array(ITEM).default([]) }))

/** Returns the item that was removed last. */
export async function loadRemoved(folder: ElectionFolder): Promise<RemovedItem | undefined> {
  return (await fileOf(folder).read()).items.at(-1)
}

/** Notes what the button of a saved form has removed or brought back. */
export async function noteRemoval(folder: ElectionFolder, form: SubmittedForm): Promise<void> {
  const item = findRemoved(form)
  if (item === undefined && !form.does.startsWith('restored-')) return
  await fileOf(folder).change((file) => ({
    ...file,
    items: item ? [...file.items, item].slice(-REMOVED_MAX) : file.items.slice(0, -1),
  }))
}

function findRemoved(form: SubmittedForm): RemovedItem | undefined {
  const [, kind, numbers] = /^remove-(question|answer)-([\d-]+)$/.exec(form.does) ?? []
  if (numbers === undefined) return undefined
  const position = numbers.split('-').map(Number)
  const [number = 0, row] = position

  const pick = (names: string, at: string | number): Record<string, string> => {
    const pattern = new RegExp(`(?<=^(?:${names})-)${at}(?=-|$)`)
    const picked = form.names.filter((name) => pattern.test(name))
    return Object.fromEntries(picked.map((name) => [name.replace(pattern, '#'), form.exact(name)]))
  }
  const { text } = readerAt(form, number)
  const item = { position, text: form.text(`${kind}-${numbers}`), question: text('question') }

  if (kind === 'answer') {
    const fields = pick('answer|statement|picture|cost|cannotWin|category|excludes', numbers)
    const side = ['for', 'against'].find((name) => text(name) === `${row}`)
    return Object.values(fields).some(Boolean) ? { ...item, fields, side } : undefined
  }

  const papers = orderQuestions(withFields(form, { does: '' }))
  const { head = number, questions = [] } = papers.find((paper) => paper.questions.includes(number)) ?? {}
  const paper = questions.length > 1 ? form.text(`paper-${head}`) : undefined
  const audience = 'paper|column|values|ward|heading'
  return { ...item, paper, fields: { ...pick(`(?!${audience})[A-Za-z]+`, number), ...pick(audience, head) } }
}

/** Inserts an item's fields into a form, under a new number. The form's action then names the item's place. */
export function restoreItem(form: SubmittedForm, item: RemovedItem): SubmittedForm {
  const [number = 0, ...rows] = item.position
  const numbers = numbersIn(form, 'question')
  // The answer's question may have moved.
  const named = numbers.filter((other) => form.text(`question-${other}`) === item.question)
  const question = named.length === 1 ? named[0]! : Math.min(number, numbers.length)
  const isAnswer = rows.length > 0
  const parent = isAnswer ? [question, ...rows.slice(0, -1)] : []
  const prefix = [isAnswer ? 'answer' : 'question', ...parent].join('-')
  const fresh = numbersIn(form, prefix).length + 1

  const fields: Record<string, string> = {}
  for (const [name, value] of Object.entries(item.fields))
    fields[name.replace('#', [...parent, fresh].join('-'))] = value
  if (item.side) fields[`${item.side}-${question}`] = `${fresh}`

  let at = Math.min(item.position.at(-1)!, fresh)
  if (!isAnswer && form.text('lists') === 'papers') {
    // No question may get other voters. So it joins only its own paper, and splits none.
    const papers = orderQuestions(form)
    const own = papers.find(({ head }) => form.text(`paper-${head}`) === item.paper)
    fields[`joins-${fresh}`] = own ? 'yes' : ''
    at = own
      ? Math.max(own.head + 1, Math.min(at, own.head + own.questions.length))
      : (papers.find(({ head }) => head >= at)?.head ?? fresh)
  }

  const place = `${prefix}-${at}`
  const names = form.names.flatMap((name) => (name === place ? [`${prefix}-${fresh}`, name] : name))
  return withFields({ ...form, names }, { ...fields, does: `restored-${place}` })
}

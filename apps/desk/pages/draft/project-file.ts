/** Imports the projects of a budget from a file that the clerk has chosen, together with their pictures. */

import { win32 } from 'node:path'
import { present } from '../../../../core/base/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type ImportedProjects, joinCategories, readProjects } from '../../../office/acts/index.ts'
import { nameKey, toAnswer } from '../../../office/importing/index.ts'
import {
  bareOf,
  type DraftContent,
  type DraftQuestion,
  draftContent,
  listIn,
  type PlainQuestion,
  profileOf,
  storedNumber,
} from '../../store/draft.ts'
import type { LoosePicture } from '../appearance/many-pictures.ts'
import type { SubmittedForm } from '../forms.ts'
import type { PageContent } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { field } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import type { FieldErrors } from '../page.ts'
import { listCategories } from './budget-fields.ts'
import { numbersIn } from './order.ts'
import type { QuestionFormView } from './rule-parts.ts'

const PICTURE = /\.(?:jpe?g|png|webp)$/i

export interface ProjectUploads {
  /** The files that could be read, by the index of their question. */
  readonly lists: ReadonlyMap<number, ImportedProjects>
  readonly pictures: readonly LoosePicture[]
  readonly errors: FieldErrors
}

export function drawProjectFile({ texts, number, errors }: QuestionFormView): PageContent {
  const { label, hint } = texts.budgets.file
  return field({ name: `projects-${number}`, label, hint, type: 'file', more: { multiple: true } }, errors)
}

/** Reads the chosen files. A picture belongs to the projects whose rows name it, or else to the one with its name. */
export async function readProjectUploads(form: SubmittedForm, texts: Texts): Promise<ProjectUploads> {
  const lists = new Map<number, ImportedProjects>()
  const pictures: LoosePicture[] = []
  const errors: Record<string, string> = {}

  for (const number of numbersIn(form, 'projects')) {
    const name = `projects-${number}`
    const files = await form.files(name)
    const [list, other] = files.filter((file) => !PICTURE.test(file.name))
    const read = list && !other ? readProjects(list.bytes) : undefined
    if (other) errors[name] = texts.budgets.file.several
    else if (read?.ok === false)
      errors[name] =
        `${list!.name}: ${'words' in read.error ? errorText(texts, read.error) : read.error.detail}`
    if (errors[name]) continue

    const { projects = [], doubts = [] } = read?.ok ? read.value : {}
    if (read?.ok) lists.set(number - 1, read.value)
    if (doubts.length > 0) errors[name] = doubts.map((doubt) => translate(doubt, texts.tag)).join(' ')
    for (const file of files.filter((one) => one !== list)) {
      const owners = projects.filter(({ picture }) => nameKey(win32.basename(picture)) === nameKey(file.name))
      const loose = { ...file, question: number - 1 }
      pictures.push(
        ...(owners.length > 0 ? owners.map((owner) => ({ ...loose, answer: owner.name })) : [loose]),
      )
    }
  }
  return { lists, pictures, errors }
}

export function withProjects(draft: DraftContent, { lists }: ProjectUploads): DraftContent {
  const questions = draft.questions.map((question, i) =>
    lists.has(i) && 'budget' in question ? addProjects(question, lists.get(i)!) : question,
  )
  // Parsing gives the fields the order on which the draft's version depends.
  return lists.size === 0 ? draft : draftContent.parse({ ...draft, questions })
}

/** Updates the projects that the question has by name, and adds the others. Proposed rules only fill a new budget. */
function addProjects(question: DraftQuestion, { projects, proposed }: ImportedProjects): DraftQuestion {
  const bare = bareOf(question) as PlainQuestion
  const typed = question.answers!.map((answer, k) => ({
    statement: '',
    picture: '',
    ...profileOf(answer),
    id: '',
    cost: `${listIn(bare.costs)[k] ?? ''}`,
    categories: listCategories(bare, k),
  }))

  const all = typed.filter(({ name, cost, statement, picture }) => name + cost + statement + picture !== '')
  for (const project of projects) {
    const at = all.findIndex(({ name }) => nameKey(name) === nameKey(project.name))
    const { name = project.name, statement = '', picture = '', categories = [] } = all[at] ?? {}
    const labels = project.categories.length > 0 ? project.categories : categories
    const fresh = { ...project, name, statement: project.statement || statement, picture, categories: labels }
    all[at < 0 ? all.length : at] = fresh
  }

  const rules = bare.budget === '' ? proposed : {}
  const categories = joinCategories(all, rules.categories, bare.categories)
  return present({
    ...question,
    ...rules,
    ...('equalShares' in rules && { ties: rules.ties ?? bare.ties ?? 'open' }),
    question: question.question || (rules.question ?? ''),
    answers: all.map(toAnswer),
    costs: all.map(({ cost }) => storedNumber(cost)),
    categories: categories.length > 0 ? categories : undefined,
  }) as DraftQuestion
}

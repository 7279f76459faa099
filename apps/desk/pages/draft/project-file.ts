/** Imports the projects of a budget from a file that the clerk has chosen, together with their pictures. */

import { win32 } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { groupBy, hasFields, objectFrom } from '../../../../core/base/collections.ts'
import { compact, countDistinct, unique, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import {
  type ImportedProjects,
  joinCategories,
  OF_BALLOT,
  readProjects,
} from '../../../office/acts/draft/projects.ts'
import { type ListedProject, toAnswer } from '../../../office/importing/drafts/budgets/projects.ts'
import { amountIn, listAmounts } from '../../../office/importing/tables/amounts.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import {
  bareOf,
  createQuestion,
  type DraftContent,
  type DraftQuestion,
  draftContent,
  fieldsIn,
  listIn,
  type PlainQuestion,
  profileOf,
  storedNumber,
} from '../../store/draft.ts'
import { listNames } from '../../store/lists.ts'
import type { LoosePicture } from '../appearance/many-pictures.ts'
import type { SubmittedForm, UploadedFile } from '../forms.ts'
import type { PageContent } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { field } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'
import { translateAll } from '../phrases.ts'
import { listCategories } from './budget-fields.ts'
import { numbersIn } from './order.ts'
import type { QuestionFormView } from './rule-parts.ts'

const PICTURE = /\.(?:jpe?g|png|webp)$/i
/** The fields that a file fills only if they are empty. */
const TYPED_FIRST = ['question', 'budget', 'currency']

export interface ProjectUploads {
  /** The files that could be read, by the index of their question. */
  readonly lists: ReadonlyMap<number, ImportedProjects>
  readonly pictures: readonly LoosePicture[]
  readonly errors: FieldErrors
}

export function drawProjectFile({ texts, draw, errors }: QuestionFormView): PageContent {
  const { label, hint } = texts.budgets.file
  return field({ name: draw.nameOf('projects'), label, hint, type: 'file', more: { multiple: true } }, errors)
}

/**
 * Reads the chosen files for the draft that `typed` returns. A picture belongs to the projects whose rows name it, or
 * else to the one with its name.
 */
export async function readProjectUploads(
  form: SubmittedForm,
  texts: Texts,
  typed: () => DraftContent,
): Promise<ProjectUploads> {
  const t = texts.budgets.file
  const lists = new Map<number, ImportedProjects>()
  const pictures: LoosePicture[] = []
  const errors: Record<string, string> = {}

  for (const number of numbersIn(form, 'projects')) {
    const name = `projects-${number}`
    const files = await form.files(name)
    const [list, other] = files.filter((file) => !PICTURE.test(file.name))
    const question = list && typed().questions[number - 1]
    const read = question && !other ? readList(list, question, texts) : undefined
    if (other || typeof read === 'string') {
      errors[name] = other ? t.several : `${list!.name}: ${read}`
      continue
    }

    if (read) lists.set(number - 1, read.list)
    const notes = [...(read?.notes ?? [])]
    for (const file of without(files, [list!])) {
      const owners = (read?.list.projects ?? []).filter(
        ({ picture }) => nameKey(win32.basename(picture)) === nameKey(file.name),
      )
      const paths = owners.map(({ picture }) => picture)
      const loose = { ...file, question: number - 1 }
      // A browser does not say from which folder a file comes.
      if (countDistinct(paths, (path) => win32.normalize(path).toLowerCase()) > 1)
        notes.push(t.samePictures({ paths: paths.join(', ') }))
      else if (owners.length === 0) pictures.push(loose)
      else for (const owner of owners) pictures.push({ ...loose, answer: owner.name })
    }
    if (notes.length > 0) errors[name] = unique(notes).join(' ')
  }
  return { lists, pictures, errors }
}

/** Fits a list to its question, with notes on all that will differ from the file or the form. A text is a refusal. */
function readList(
  { bytes }: UploadedFile,
  question: DraftQuestion,
  texts: Texts,
): { readonly list: ImportedProjects; readonly notes: readonly string[] } | string {
  const t = texts.budgets.file
  const bare = fieldsIn(bareOf(question))
  const read = readProjects(bytes, { budget: amountIn(`${bare.budget}`) })
  if (!read.ok) return errorText(texts, read.error)
  const own = listProjects(question)
  const projects = matchNamesakes(read.value.projects, own)
  if (typeof projects === 'string') return t.namesakes({ names: projects })

  const hasRules = hasFields(read.value.proposed)
  const isApplied = hasRules && own.length === 0
  const stated = Object.entries({ ...objectFrom(OF_BALLOT, () => undefined), ...read.value.proposed })
  const rules = isApplied ? stated.filter(([key]) => !(TYPED_FIRST.includes(key) && bare[key])) : []
  const untouched = fieldsIn(createQuestion('budget', texts.draft))
  const isReplaced = rules.some(
    ([key, value]) => ![value, untouched[key]].some((one) => isDeepStrictEqual(one, bare[key])),
  )
  const notes = compact([
    ...translateAll(texts, read.value.doubts),
    hasRules && !isApplied && t.rulesUnused,
    isReplaced && t.rulesReplaced,
  ])
  return { list: { ...read.value, projects, proposed: Object.fromEntries(rules) }, notes }
}

/**
 * Gives projects of one name the names that they have in the question, because their numbers change with their rows.
 * If they are not the same projects in the same order, it returns the question's names for them as a text.
 */
function matchNamesakes(
  projects: readonly ListedProject[],
  own: readonly ListedProject[],
): readonly ListedProject[] | string {
  const matched = [...projects]
  const stemOf = ({ name, id }: ListedProject): string =>
    nameKey(name.endsWith(` (${id})`) ? name.slice(0, -id.length - 3) : name)
  for (const [stem, listed] of groupBy(projects, stemOf)) {
    const known = own.filter(({ name }) => nameKey(name.replace(/ \(\S*\d\S*\)$/, '')) === stem)
    const isClear =
      listed.length === 1 && (known.length === 1 || own.some(({ name }) => nameKey(name) === stem))
    if (known.length === 0 || isClear) continue

    const isSame = ({ cost, statement }: ListedProject, i: number): boolean =>
      listAmounts(cost).some((amount) => listAmounts(known[i]!.cost).includes(amount)) &&
      (!statement || !known[i]!.statement || nameKey(statement) === nameKey(known[i]!.statement))
    if (listed.length !== known.length || !listed.every(isSame)) return listNames(known).join(', ')
    for (const [i, project] of listed.entries())
      matched[projects.indexOf(project)] = { ...project, name: known[i]!.name }
  }
  return matched
}

export function withProjects(draft: DraftContent, { lists }: ProjectUploads): DraftContent {
  const questions = draft.questions.map((question, i) =>
    lists.has(i) && 'budget' in question ? addProjects(question, lists.get(i)!) : question,
  )
  // Parsing gives the fields the order on which the draft's version depends.
  return lists.size === 0 ? draft : draftContent.parse({ ...draft, questions })
}

function listProjects(question: DraftQuestion): readonly ListedProject[] {
  const bare = bareOf(question) as PlainQuestion
  const typed = (question.answers ?? []).map((answer, k) => ({
    statement: '',
    picture: '',
    ...profileOf(answer),
    id: '',
    cost: `${listIn(bare.costs)[k] ?? ''}`,
    categories: listCategories(bare, k),
  }))
  return typed.filter(({ name, cost, statement, picture }) => name + cost + statement + picture !== '')
}

/** Updates the projects that the question has by name, and adds the others. */
function addProjects(
  question: DraftQuestion,
  { projects, proposed: rules }: ImportedProjects,
): DraftQuestion {
  const bare = bareOf(question) as PlainQuestion
  const all = [...listProjects(question)]
  for (const project of projects) {
    const at = all.findIndex(({ name }) => nameKey(name) === nameKey(project.name))
    const { name = project.name, statement = '', picture = '', categories = [] } = all[at] ?? {}
    const labels = project.categories.length > 0 ? project.categories : categories
    all[at < 0 ? all.length : at] = {
      ...project,
      name,
      statement: project.statement || statement,
      picture,
      categories: labels,
    }
  }

  const joined = joinCategories(all, rules.categories, bare.categories)
  // Limits whose category has lost its projects stay, and show as a mistake.
  const emptied = listIn(bare.categories)
    .map(fieldsIn)
    .filter((one) => (one.budget ?? one.spending ?? one.choices) !== undefined)
    .filter((one) => !joined.some(({ name }) => nameKey(`${name}`) === nameKey(`${one.name}`)))
  const categories = [...joined, ...emptied.map((one) => ({ ...one, projects: [] }))]
  return present({
    ...question,
    ...rules,
    ...(rules.equalShares !== undefined && { ties: rules.ties ?? bare.ties ?? 'open' }),
    answers: all.map(toAnswer),
    costs: all.map(({ cost }) => storedNumber(cost)),
    categories: categories.length > 0 ? categories : undefined,
  }) as DraftQuestion
}

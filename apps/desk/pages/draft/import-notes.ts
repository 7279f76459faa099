/** Says what a clerk should check after an import of projects. The notes do not keep the draft from being published. */

import { compact } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { bareOf, createQuestion, type DraftContent, fieldsIn, profilesOf } from '../../store/draft.ts'
import type { FieldErrors } from '../page.ts'
import type { ProjectUploads } from './project-file.ts'

/** Adds notes on a maximum that is still the template's, and pictures that a list names but that did not come with it. */
export function joinImportNotes(
  errors: FieldErrors,
  draft: DraftContent,
  uploads: ProjectUploads,
  texts: Texts,
): FieldErrors {
  const notes: Record<string, string> = { ...errors }
  const usual = fieldsIn(createQuestion('budget', texts.draft)).max

  for (const [i, { projects, proposed }] of uploads.lists) {
    const question = draft.questions[i]
    if (question === undefined) continue
    const { max, ballot } = fieldsIn(bareOf(question))
    const all = profilesOf(question)
    if (max === usual && proposed.max !== max && ballot !== 'points' && all.length > Number(max))
      notes[`max-${i + 1}`] = texts.projectImport.fewChoices({ max: Number(max), count: all.length })

    const shown = [
      ...all.flatMap(({ name, picture }) => (picture ? name : [])),
      ...uploads.pictures.flatMap(({ question, answer = '' }) => (question === i ? answer : [])),
    ].map(nameKey)
    const missing = projects.filter(({ name, picture }) => picture && !shown.includes(nameKey(name)))
    const files = missing.map(({ picture }) => picture).join(', ')
    const field = `projects-${i + 1}`
    if (files) notes[field] = compact([errors[field], texts.projectImport.noPictures({ files })]).join(' ')
  }
  return notes
}

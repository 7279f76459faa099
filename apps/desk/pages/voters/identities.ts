/** Asks who the new names on the list of a corrected copy are, before a registrar makes its codes. */

import * as z from 'zod'
import { jsonOf } from '../../../../core/base/bytes.ts'
import type { VoterAnswers } from '../../../office/register/codes/changes/identity.ts'
import { MAX_NAME_QUESTIONS } from '../../limits.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { checkbox, hidden, hiddenFields, postForm, selectField } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'

const ANSWERS = z.object({
  same: z.record(z.string(), z.string()),
  different: z.array(z.string()),
  areOthersNew: z.boolean(),
})

/** The labels of the unclear names and of the former voters, as the refusal `voter-unclear` has them. */
export type UnclearNames = Readonly<Record<'names' | 'former', readonly string[]>>

/** Returns the answers of a form, with the earlier ones in its field `answers`. */
export function readAnswers(form: SubmittedForm | undefined): VoterAnswers {
  if (form === undefined) return {}
  const earlier = ANSWERS.safeParse(jsonOf(form.text('answers'))).data
  const same = Object.entries(earlier?.same ?? {})
  const different = earlier?.different ?? []
  for (let i = 0; form.text(`name-${i}`) !== ''; i++) {
    const [name, who] = [form.text(`name-${i}`), form.text(`who-${i}`)]
    if (who === 'new') different.push(name)
    else if (who !== '') same.push([name, who.slice('='.length)])
  }

  const areOthersNew = earlier?.areOthersNew || form.isYes('others-new')
  return same.length + different.length > 0 || areOthersNew
    ? { same: Object.fromEntries(same), different, areOthersNew }
    : {}
}

/** Draws one question for each name. No answer is proposed, because a wrong one gives a code to the wrong person. */
export function askAboutNames(
  { texts }: DeskPageRequest,
  { path, fields }: { readonly path: string; readonly fields: Readonly<Record<string, string>> },
  { names, former }: UnclearNames,
): PageResponse {
  const t = texts.spares.identities
  const options = [
    { value: '', text: '' },
    { value: 'new', text: t.isNew },
    ...former.map((text) => ({ value: `=${text}`, text })),
  ]
  const questions = names
    .slice(0, MAX_NAME_QUESTIONS)
    .map((label, i) => [
      hidden(`name-${i}`, label),
      selectField({ name: `who-${i}`, label, chosen: '', options }),
    ])

  const body = postForm(path, [
    hiddenFields(fields),
    paragraph(t.story),
    questions,
    names.length > 1 && checkbox('others-new', t.othersNew, false),
    submitRow(texts.continue),
  ])
  return { title: t.title, body }
}

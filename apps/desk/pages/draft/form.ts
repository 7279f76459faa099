/** Draws the form for editing a draft, and parses the submitted form. */

import { randomUUID } from 'node:crypto'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { type DraftContent, draftContent, questionOf, TEMPLATES, templatesFor } from '../../store/draft.ts'
import { organiserHtml, pictureIn, uploading } from '../appearance/parts.ts'
import type { Form } from '../forms.ts'
import { actions, heading, paragraph, remark } from '../frame/components.ts'
import { button, electionForm, field, hidden, selectField } from '../frame/fields.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { type DigitsView, digitFields, digitsFrom } from '../return-codes/draft.ts'
import { paperHeadsFrom } from '../series/draft.ts'
import { accessField, exchangeFrom } from './access.ts'
import { groupsFrom, votersFields, zoneField } from './more-fields.ts'
import { questionOrder } from './order.ts'
import { warningsHtml } from './preview.ts'
import { provisionFields, provisionsFrom } from './provision-fields.ts'
import { type QuestionsView, questionFrom, questionPart } from './question.ts'
import { quorumFields, quorumFrom } from './share-fields.ts'
import { DROP_TRANSLATIONS, outdatedHtml, withoutOutdated } from './translations.ts'
import type { DraftWarning } from './warnings.ts'

const TIMES = ['opens', 'closes'] as const

export interface DraftView extends QuestionsView, DigitsView {
  /** The version (`versionOf`) of the stored draft when the form was drawn. */
  readonly version: string
  readonly warnings: readonly DraftWarning[]
}

export function draftForm(texts: Texts, view: DraftView): Html {
  const { draft, version, errors, warnings, hasRules } = view
  const t = texts.draft
  const kinds = templatesFor(hasRules).map((value) => ({
    value,
    text: texts.elections.templates[value].name,
  }))
  const content = [
    hidden('version', version),
    hidden('window', randomUUID()),
    defaultButton(texts),
    hasRules && [
      organiserHtml(draft.organiser, pictureIn(view.files?.get(`logo ${draft.organiser?.logo}`))),
      button(texts.look.title, 'look', 'plain'),
    ],
    field({ name: 'name', label: t.name, hint: t.nameHint, value: draft.name }, errors),
    field(
      {
        name: 'description',
        label: t.description,
        hint: `${t.descriptionHint} ${texts.look.markdownHint}`,
        value: draft.description,
        lines: 4,
      },
      errors,
    ),
    draft.questions.map((_, i) => questionPart(texts, i, view)),
    selectField({ name: 'template', label: texts.editor.kind, chosen: 'one', options: kinds }),
    actions(button(t.addQuestion, 'add-question', 'secondary')),
    outdatedHtml(texts, draft),
    !hasRules && remark(texts.decision.noRules),
    votersFields(texts, draft, errors, hasRules),
    accessField(texts, draft, errors),
    hasRules && quorumFields(texts, draft, errors),
    heading(t.dates),
    zoneField(texts, draft.timeZone),
    TIMES.map((name) => timeFields(texts, { name, label: t[name], value: draft[`${name}At`] }, errors)),
    warningsHtml(texts, warnings),
    hasRules && [provisionFields(texts, draft, errors), digitFields(texts, view)],
    actions(button(t.check, 'check'), button(texts.save, 'save', 'secondary')),
    remark(t.savedByItself),
    paragraph('', { role: 'status', id: 'saving', 'data-saved': t.saved, 'data-unsaved': t.unsaved }),
  ]
  return electionForm('draft', draft.uuid, content, { 'data-saves': 'saving', ...uploading(texts) })
}

/**
 * Draws an invisible Save button to go first in the form. The Enter key triggers a form's first button, which
 * therefore must not be a Remove button.
 */
function defaultButton(texts: Texts): Html {
  return button(texts.save, 'save', undefined, { class: 'heard', tabindex: -1 })
}

/**
 * Reads the draft from the form. Adds, removes or moves a question or an answer at the press of a button.
 * Fields of the draft that the form does not show stay unchanged.
 */
export function draftFrom(form: Form, before: DraftContent, texts: Texts, hasRules: boolean): DraftContent {
  const does = form.text('does')
  const papers = questionOrder(form)
  const questions = papers
    .flatMap((paper) => paper.questions)
    .map((one) => questionFrom(form, one, texts.tag))
  const template = TEMPLATES.find((one) => one === form.text('template')) ?? 'one'
  if (does === 'add-question') questions.push(questionOf(template, texts.draft, hasRules))
  const heads = papers.flatMap((paper) => paper.questions.map((_, i) => (i === 0 ? paper.head : undefined)))
  const times = {
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: form.text('zone') || before.timeZone,
  }
  const {
    electorates: _groups,
    exchange: _exchange,
    quorum: _quorum,
    eligible: _eligible,
    ...others
  } = before
  const groups = groupsFrom(form, before)
  const exchange = exchangeFrom(form, before)
  // Parsing puts the fields into the same order as reading the file does. The order matters, because the
  // draft's version is a hash of its JSON.
  const draft = draftContent.parse({
    ...others,
    ...(!hasRules && { organiser: undefined }),
    name: form.text('name').replace(/\s+/g, ' '),
    description: form.text('description'),
    questions,
    paperHeads: paperHeadsFrom(
      form,
      questions.map((_, i) => heads[i]),
    ),
    ...quorumFrom(form),
    ...times,
    ...provisionsFrom(form, times),
    ...digitsFrom(form),
    ...(groups && { electorates: groups }),
    ...(exchange !== undefined && { exchange }),
  })
  return does === DROP_TRANSLATIONS ? withoutOutdated(draft) : draft
}

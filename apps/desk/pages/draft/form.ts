/** Draws the form of each step of a draft, and reads the submitted form. */

import { randomUUID } from 'node:crypto'
import { present } from '../../../../core/base/present.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { LANGUAGES, type Language } from '../../../locales/languages.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { selectTranslations } from '../../../office/importing/drafts/translations.ts'
import { translatableTexts } from '../../model/draft.ts'
import { followDates } from '../../model/draft-editing.ts'
import {
  ACCESSES,
  accessOf,
  createQuestion,
  type DraftContent,
  draftContent,
  fieldsIn,
  NEW_HEAD,
  NO_HEAD,
  optionalNumber,
  TEMPLATES,
  textIn,
} from '../../store/draft.ts'
import { oneOf } from '../../store/lists.ts'
import { drawOrganiser, uploading } from '../appearance/parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, block, facts, type PageContent, paragraph } from '../frame/components.ts'
import { button, choices, electionForm, field, foldedFields, hidden, selectField } from '../frame/fields.ts'
import { drawSavingStatus, submitRow } from '../frame/patterns.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { namedField } from '../parts.ts'
import { paperHeadFrom } from '../series/draft.ts'
import { drawListFields } from '../voters/mapping/steps.ts'
import { drawGroupFields, drawTownFields, takeGroups, takePapers } from './more-fields.ts'
import { readerAt } from './numbered.ts'
import { orderQuestions } from './order.ts'
import { drawProvisions, type ProvisionsView, takeProvisions } from './provision-fields.ts'
import { drawQuestions, takeQuestion } from './question.ts'
import { addAbstention } from './rule-fields.ts'
import { AMOUNT } from './rule-parts.ts'
import { drawScaleField, drawShareFields, takeShare } from './share-fields.ts'
import type { FormStep } from './steps.ts'
import {
  DROP_TRANSLATIONS,
  drawTranslationFields,
  drawTranslations,
  takeTranslations,
} from './translations.ts'

/** A step, or the translation of the ballot `into` a language. */
export interface FormLocation {
  readonly step?: FormStep | undefined
  readonly into?: Language | undefined
}

export interface DraftView extends ProvisionsView, FormLocation {
  /** The version (`versionOf`) of the stored draft when the form was drawn. */
  readonly version: string
  /** The text of the question or answer that was removed last. */
  readonly removed?: string | undefined
}

type Context = { readonly texts: Texts }

interface StepForm {
  readonly draw: (texts: Texts, view: DraftView) => PageContent
  readonly read: (form: SubmittedForm, draft: DraftContent, context: Context) => Partial<DraftContent>
}

const FORMS: Readonly<Record<FormStep, StepForm>> = {
  details: { draw: drawDetails, read: readDetails },
  voters: { draw: drawElectorate, read: readElectorate },
  ballot: { draw: drawBallot, read: readBallot },
  letters: { draw: drawProvisions, read: takeProvisions },
}

/** Reads the place that an address or a form names. */
export function formLocationOf(step = '', into = ''): FormLocation {
  if (Object.hasOwn(LANGUAGES, into)) return { step: 'ballot', into: into as Language }
  return Object.hasOwn(FORMS, step) ? { step: step as FormStep } : {}
}

export function drawDraftForm(texts: Texts, view: DraftView): Html {
  const { draft, version, step = 'details', into } = view
  const content = [
    hidden('version', version),
    hidden('window', randomUUID()),
    hidden('step', step),
    // The Enter key triggers a form's first button. This invisible one keeps it from removing something.
    button(texts.save, 'save', undefined, { class: 'heard', tabindex: -1 }),
    into ? drawTranslationFields(texts, draft, into) : FORMS[step].draw(texts, view),
    actions(button(texts.continue, 'check'), button(texts.save, 'save', 'secondary')),
    drawSavingStatus(texts),
  ]

  // The list of voters is sent with a button, because it leads away from the step's other fields.
  const uploads = step === 'voters' ? { enctype: 'multipart/form-data' } : uploading(texts)
  // The hidden fields change with each save.
  const id = `${into ?? step}-${draft.uuid}`
  return electionForm('draft', draft.uuid, content, { 'data-form': id, 'data-saves': true, ...uploads })
}

/** Reads the form of one step into the draft. A form that names no step has the fields of all steps. */
export function applyDraftForm(form: SubmittedForm, before: DraftContent, context: Context): DraftContent {
  const { step, into } = formLocationOf(form.text('step'), form.text('into'))
  let draft = before
  if (into) draft = { ...draft, translations: takeTranslations(form, draft, into) }
  else
    for (const { read } of step ? [FORMS[step]] : Object.values(FORMS))
      draft = { ...draft, ...read(form, draft, context) }

  draft = followDates(draft, before)
  if (form.does === DROP_TRANSLATIONS)
    draft = {
      ...draft,
      translations: selectTranslations(new Set(translatableTexts(draft)), draft.translations),
    }

  // Parsing puts the fields into the same order as reading the file does. The order matters, because the
  // draft's version is a hash of its JSON.
  return draftContent.parse(present(draft))
}

function drawDetails(texts: Texts, { draft, errors, files }: DraftView): PageContent {
  const t = texts.draft
  return [
    namedField(t, 'name', draft.name, errors),
    namedField(t, 'description', draft.description, errors, { lines: 4 }),
    (['opens', 'closes'] as const).map((name) =>
      timeFields(texts, { name, label: t[name], value: draft[`${name}At`] }, errors),
    ),
    drawTownFields(texts, draft, errors),
    drawOrganiser(draft.organiser, files),
    paragraph(button(texts.look.title, 'look', 'plain')),
  ]
}

function readDetails(form: SubmittedForm, draft: DraftContent): Partial<DraftContent> {
  return {
    name: form.text('name').replace(/\s+/g, ' '),
    description: form.text('description'),
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: form.text('zone') || draft.timeZone,
    telephone: form.text('telephone') || undefined,
  }
}

function drawBallot(texts: Texts, view: DraftView): PageContent {
  const { draft, removed } = view
  const options = TEMPLATES.map((value) => ({ value, text: texts.elections.templates[value].name }))
  // A further ballot paper usually fills a seat, and a further question on one paper is usually a motion.
  const chosen = draft.paperHeads ? 'one' : 'yes-no'

  return [
    drawQuestions(texts, view),
    removed !== undefined &&
      paragraph(button([texts.unsent.bringBack, ': ', userText(removed || '…')], 'restore', 'plain')),
    selectField({ name: 'template', label: texts.editor.kind, chosen, options }),
    submitRow(texts.draft.addQuestion, 'add-question', 'secondary'),
    draft.paperHeads && hidden('lists', 'papers'),
    drawTranslations(texts, draft),
  ]
}

/** Reads the ballot. Adds, removes or moves a question or an answer at the press of a button. */
function readBallot(form: SubmittedForm, _draft: DraftContent, { texts }: Context): Partial<DraftContent> {
  const papers = orderQuestions(form)
  const questions = papers
    .flatMap((paper) => paper.questions)
    .map((number) => takeQuestion(readerAt(addAbstention(form, texts), number), texts.tag))
  const template = oneOf(TEMPLATES, form.text('template')) ?? 'one'
  if (form.does === 'add-question') questions.push(createQuestion(template, texts.draft))

  if (form.text('lists') !== 'papers') return { questions, paperHeads: undefined }
  const heads = papers.flatMap(({ head, questions }) =>
    questions.map((_, i) => (i === 0 ? paperHeadFrom(readerAt(form, head)) : NO_HEAD)),
  )
  return { questions, paperHeads: questions.map((_, i) => heads[i] ?? NEW_HEAD) }
}

function drawElectorate(texts: Texts, { draft, errors, voters }: DraftView): PageContent {
  const list =
    voters === undefined
      ? [drawListFields(texts, errors), paragraph(texts.draft.importNow)]
      : [facts([[texts.voters.count, voters]]), submitRow(texts.voters.title, 'voters', 'secondary')]
  const { eligible, weightScale, quorum } = draft
  const { people = eligible, weight } = fieldsIn(eligible)
  const { decision: t, enrolment } = texts
  const accesses = ACCESSES.map((value) => ({ value, ...enrolment.access[value] }))
  const hasList = voters !== undefined && !draft.electorates
  const hasScale = weightScale !== undefined
  const rare = [
    choices(
      { name: 'access', legend: enrolment.howToEnter, value: accessOf(draft), options: accesses },
      errors,
    ),
    namedField(t, 'eligible', textIn(people), errors, AMOUNT),
    field(
      { name: 'eligible-weight', label: t.weight, hint: t.weightHint, value: textIn(weight), ...AMOUNT },
      errors,
    ),
    (!hasList || hasScale) && drawScaleField(texts, weightScale, errors),
  ]

  return [
    block({ class: 'one-list' }, list),
    draft.corrects === undefined && drawGroupFields(texts, draft, errors),
    drawShareFields(texts, { kind: 'quorum', name: 'quorum', label: t.quorumOfAll, written: quorum }, errors),
    foldedFields(texts.draft.more, rare, hasScale || (eligible ?? draft.exchange) !== undefined),
  ]
}

function readElectorate(form: SubmittedForm, draft: DraftContent): Partial<DraftContent> {
  const [people, weight, weightScale] = ['eligible', 'eligible-weight', 'weightScale'].map((name) =>
    optionalNumber(form.text(name)),
  )
  // Only the draft's file can state the times of an exchange, so they are kept.
  const exchanges: Readonly<Record<string, DraftContent['exchange']>> = {
    'log-in': false,
    hidden: draft.exchange || true,
  }
  const lists = form.text('lists')
  return {
    quorum: takeShare(form, 'quorum'),
    eligible: weight === undefined ? people : { people: people ?? '', weight },
    weightScale,
    exchange: exchanges[oneOf(ACCESSES, form.text('access')) ?? 'letters'],
    electorates: lists === 'several' ? takeGroups(form, draft) : undefined,
    paperHeads: lists === 'papers' ? takePapers(form, draft) : undefined,
  }
}

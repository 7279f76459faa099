/**
 * The page that publishes a new meeting. Its roster then has the tasks of an ordinary election. If the clerk
 * brings the list of members, a draft keeps the list and the form's fields until the meeting is published.
 */

import { without } from '../../../../core/base/lists.ts'
import {
  MAX_SERIES,
  MAX_SPARES,
  MAX_WEIGHT_SCALE,
  MIN_EARLY_VOTERS,
} from '../../../../core/election/rules/limits.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { MAX_VOTERS } from '../../../../core/ledger/limits.ts'
import { PUBLICATION } from '../../../office/acts/draft/view.ts'
import { planMeeting } from '../../../office/acts/meeting/drafts.ts'
import { USUAL_MOTIONS } from '../../../office/acts/meeting/limits.ts'
import { machineTimeZone } from '../../../office/base/format/local-time.ts'
import { DEFAULT_TERMS } from '../../../office/importing/drafts/default-terms.ts'
import { wholeIn } from '../../../office/importing/drafts/shares.ts'
import { findFinerScale } from '../../../office/importing/voters/scale.ts'
import { folderOf } from '../../model/desk.ts'
import { draftProblems } from '../../model/draft.ts'
import { planContext } from '../../model/draft-context.ts'
import { deleteDraft } from '../../model/draft-editing.ts'
import { copyVoters } from '../../model/voters/copy-voters.ts'
import { loadAcceptedList, offerList } from '../../model/voters/list.ts'
import { NO_DRAFT } from '../../store/draft.ts'
import { loadFormFiles } from '../../store/draft-files.ts'
import { heldKey } from '../../store/keys.ts'
import { copyLetters } from '../../store/letters.ts'
import { loadOwnOrganiser, organiserFile } from '../../store/profile.ts'
import { drawOrganiser } from '../appearance/parts.ts'
import { toFieldErrors } from '../draft/field-errors.ts'
import { loadPrinters } from '../draft/provision-fields.ts'
import { drawScaleField } from '../draft/share-fields.ts'
import { newId } from '../elections/new.ts'
import { formWith, pickFields, type SubmittedForm } from '../forms.ts'
import { details, heading, largePanel, paragraph, remark } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { button, COUNT, checkbox, field, fileForm, hidden, hiddenFields, postForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { goToPage, messageScreen, submitRow, withContentAbove } from '../frame/patterns.ts'
import { PLAN_FIELD, signAct } from '../frame/signing.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { namedField } from '../parts.ts'
import { markedName } from '../practice/mark.ts'
import { drawListFields, storeUploadedList } from '../voters/mapping/steps.ts'

export const newMeetingPage: DeskPage = {
  path: 'new-meeting',
  show: async (request) => {
    const { from, sent, draft = '' } = request.query
    if (sent !== undefined) {
      const pageUrl = linkTo('new-meeting', { sent })
      if (request.work.at(pageUrl)?.state === 'failed')
        return { title: request.texts.meeting.new, body: workReport(request, pageUrl) }
      return workingScreen(request, pageUrl) ?? goToPage('election', sent)
    }

    const stored = isUuid(draft) && (await folderOf(request, draft).draft.read()).meeting
    if (stored) {
      const form = formWith({ ...stored, election: draft })
      return request.query.review ? checkMeeting(request, form) : drawMeetingForm(request, form)
    }

    const fields = from === undefined ? {} : await fetchMeetingFields(request, from)
    const { title, refused } = request.texts.editor.copy
    return fields ? drawMeetingForm(request, formWith(fields)) : messageScreen(title, refused)
  },
  submit,
}

/** The form's numbers. `usual` is the value of an empty field. */
const NUMBERS = {
  motions: { min: 1, max: MAX_SERIES, usual: USUAL_MOTIONS },
  leastVoters: { min: MIN_EARLY_VOTERS, max: MAX_VOTERS, usual: MIN_EARLY_VOTERS },
  spares: { min: 0, max: MAX_SPARES, usual: DEFAULT_TERMS.spares },
  weightScale: { min: 1, max: MAX_WEIGHT_SCALE, usual: 1 },
} as const

/** The fields that neither the draft nor the review keeps. */
const UNKEPT = ['passphrase', 'username', 'list', 'pasted', 'does', 'at', PLAN_FIELD]

function typedIn(form: SubmittedForm): Record<string, string> {
  return pickFields(form, without(form.names, UNKEPT))
}

/** Returns a published meeting as the fields of the form, without its times; undefined if it is unknown. */
async function fetchMeetingFields(
  { network }: DeskPageRequest,
  roster: string,
): Promise<Record<string, string> | undefined> {
  const member = isUuid(roster) ? await network!.member(roster) : undefined
  const { series, rules, terms: provisions = {} } = member ?? {}
  if (series?.kind !== 'meeting') return undefined

  return {
    from: roster,
    name: series.name,
    motions: `${series.motions}`,
    leastVoters: `${provisions.closing?.leastVoters ?? MIN_EARLY_VOTERS}`,
    spares: provisions.spares === NUMBERS.spares.usual ? '' : `${provisions.spares ?? 0}`,
    weightScale: `${rules?.weightScale ?? ''}`,
    oneBallot: provisions.oneBallot ? 'yes' : '',
  }
}

async function drawMeetingForm(
  request: DeskPageRequest,
  form: SubmittedForm,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.meeting
  const frame = { title: t.new, back: ['elections', texts.elections.title] as const, errors }
  if (!(await heldKey(request.folder, 'administrator')))
    return messageScreen(frame, texts.elections.obstacles['not-administrator'])

  const labels = {
    motions: t.motions,
    leastVoters: { label: t.leastVoters, hint: texts.provisions.leastVotersHint },
  }
  const organiser = await loadOwnOrganiser(request.folder)
  const files = await loadFormFiles({ organiser }, request.folder.path)
  const uuid = form.text('election')
  const from = form.text('from')
  const { voters } = isUuid(uuid) ? await folderOf(request, uuid).progress.read() : {}
  const spares = { name: 'spares', label: texts.provisions.spares.label, hint: t.sparesHint, ...COUNT }
  const scale = form.text('weightScale')

  const fields = [
    drawOrganiser(organiser, files),
    isUuid(uuid) ? hidden('election', uuid) : newId(),
    isUuid(from) && hidden('from', from),
    namedField(t, 'name', form.text('name'), errors),
    (['opens', 'closes'] as const).map((name) =>
      timeFields(texts, { name, ...t[name], value: timeFrom(form, name) }, errors),
    ),
    remark(texts.draft.ownClocks({ zone: formatOf(texts).zone(machineTimeZone()) })),
    (['motions', 'leastVoters'] as const).map((name) =>
      field({ name, ...labels[name], value: form.text(name) || `${NUMBERS[name].usual}`, ...COUNT }, errors),
    ),
    checkbox('oneBallot', texts.provisions.options.oneBallot, form.isYes('oneBallot')),
    heading(texts.voters.title),
    voters
      ? [
          paragraph(texts.voters.taken({ count: voters.voters })),
          details(texts.voters.replace, drawListFields(texts, errors)),
        ]
      : [paragraph(texts.draft.importNow), drawListFields(texts, errors)],
    field({ ...spares, value: form.text('spares') }, errors),
    (voters === undefined || scale !== '') && drawScaleField(texts, scale, errors),
    submitRow(texts.continue),
  ]

  // The id of a new meeting differs at each visit.
  const id = { 'data-form': `meeting-${uuid || from}` }
  return { ...frame, body: [paragraph(t.story), fileForm('new-meeting', fields, id)] }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const folder = folderOf(request, form.text('election'))
  const election = { folder, progress: await folder.progress.read() }
  const offered = await storeUploadedList(request, election, 'voters', form)
  if (offered) await offerList(election, offered)

  // A signature changes no field, and deletes the draft.
  if (offered || (form.text(PLAN_FIELD) === '' && folder.hasDraft))
    await folder.draft.set({ name: markedName(request, form.text('name')), meeting: typedIn(form) })

  return checkMeeting(request, form)
}

/** Shows the form's mistakes, or else the list that waits for the clerk, or else the review. */
async function checkMeeting(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const { texts, now } = request
  const folder = folderOf(request, form.text('election'))
  const progress = await folder.progress.read()
  const { voters = [] } = (await loadAcceptedList(folder, progress)) ?? {}

  const basics = {
    name: markedName(request, form.text('name')),
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: machineTimeZone(),
  }
  const draft = { ...NO_DRAFT, uuid: '', paper: false, ...basics }
  const ofDraft = Object.entries(toFieldErrors(texts, draftProblems(draft, now), basics))
  const errors = Object.fromEntries(ofDraft.filter(([name]) => form.names.includes(name)))

  const look = await organiserFile(request.folder).read()
  const file: Record<string, unknown> = { ...basics, ...look, oneBallot: form.isYes('oneBallot') }
  // As in an election, this desk's registrar makes the codes.
  const registrars = await loadPrinters(request, draft)
  if (registrars.options.length > 1 && registrars.chosen !== '') file.maker = registrars.chosen
  for (const [name, { min, max, usual }] of Object.entries(NUMBERS)) {
    const number = wholeIn(form.text(name) || usual) ?? -1
    if (number < min || number > max) errors[name] = texts.numberRange({ min, max })
    else file[name] = number
  }

  if (hasErrors(errors) || form.does === 'back') return drawMeetingForm(request, form, errors)
  if (progress.offered) return goToPage('voters', folder.uuid)

  file.weightScale = Number(findFinerScale(voters, BigInt(Number(file.weightScale))) ?? file.weightScale)
  try {
    return await review(request, file, form, voters.length)
  } catch (error) {
    return withContentAbove(await drawMeetingForm(request, form), largePanel(errorHtml(texts, error)))
  }
}

/** Shows and signs the roster. Its nonce and its earliest closing come from the form, so that the plan stays the same. */
async function review(
  request: DeskPageRequest,
  file: Readonly<Record<string, unknown>>,
  form: SubmittedForm,
  voters: number,
): Promise<PageResponse> {
  const now = Math.min(Number(form.text('at')) || request.now, request.now)
  const context = await planContext(request, file, request.folder.path)
  const plan = planMeeting(file, { ...context, now, newUuid: () => form.text('election') })
  const { uuid } = plan.content.drafts[0]!
  const next = linkTo('new-meeting', { sent: uuid })

  if (request.work.isRunningAt(next)) return { goTo: next }
  if (await request.network!.member(uuid)) {
    // The desk may have stopped just after publishing. Only a submitted form changes files.
    if (!request.query.review) await finishDraft(request, form, uuid)
    return goToPage('publish-files', uuid)
  }

  const fields = { ...typedIn(form), at: `${now}` }
  const more = postForm('new-meeting', [
    hiddenFields(fields),
    button(request.texts.back, 'back', 'secondary'),
  ])
  return signAct(
    request,
    {
      act: PUBLICATION,
      onSigned: () => finishDraft(request, form, uuid),
      plan: { ...plan, voters: voters || undefined },
      more,
      path: 'new-meeting',
      fields,
      next,
    },
    form,
  )
}

/** Gives the published roster the draft's list and a copied meeting's wording of the letters. Deletes the draft. */
async function finishDraft(request: DeskPageRequest, form: SubmittedForm, roster: string): Promise<void> {
  const published = folderOf(request, roster)
  const from = form.text('from')
  if (isUuid(from)) await copyLetters([folderOf(request, from)], published)

  const folder = folderOf(request, form.text('election'))
  if ((await folder.draft.read()).meeting === undefined) return
  await copyVoters(folder, published)
  await deleteDraft(request.folder, folder, [])
}

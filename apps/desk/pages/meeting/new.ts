/** The page that publishes a new meeting. Its roster then has the tasks of an ordinary election. */

import { isUuid } from '../../../../core/election/index.ts'
import {
  MAX_SERIES,
  MAX_SPARES,
  MAX_WEIGHT_SCALE,
  MIN_EARLY_VOTERS,
} from '../../../../core/election/rules/index.ts'
import { companionOf, MAX_VOTERS } from '../../../../core/ledger/index.ts'
import { machineTimeZone } from '../../../office/local-time.ts'
import type { PublicationPlan } from '../../../office/plans/drafts/plan.ts'
import { signPublication } from '../../../office/plans/drafts/publish.ts'
import { planMeeting } from '../../../office/plans/meeting/drafts.ts'
import { USUAL_MOTIONS } from '../../../office/plans/meeting/limits.ts'
import { wholeIn } from '../../../office/reading/drafts/shares.ts'
import { draftProblems } from '../../model/draft.ts'
import { planContext, takesRules } from '../../model/surroundings.ts'
import { NO_DRAFT } from '../../store/draft.ts'
import { filesForForm } from '../../store/draft-files.ts'
import { heldKey } from '../../store/keys.ts'
import { organiserFile } from '../../store/profile.ts'
import { organiserHtml, pictureIn } from '../appearance/parts.ts'
import { plannedLook } from '../appearance/shown.ts'
import { draftWords } from '../draft/preview.ts'
import { fieldErrors } from '../draft/problems.ts'
import { newId } from '../elections/new.ts'
import { rulesHtml } from '../elections/rules.ts'
import { ballotHtml, termsHtml } from '../elections/terms.ts'
import { type Form, formOf, withFields } from '../forms.ts'
import { actions, details, largePanel, paragraph, remark } from '../frame/components.ts'
import { button, COUNT, checkbox, field, hidden, hiddenFields, postForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { problemHtml } from '../frame/problem.ts'
import { PLAN_FIELD, type Signing, signingPage } from '../frame/signing.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { markedName } from '../practice/mark.ts'

export const newMeetingPage: Page = {
  path: 'new-meeting',
  show: async (request) => {
    const { from, sent } = request.query
    if (sent !== undefined) return outcomeOf(request, sent)
    const fields = from === undefined ? {} : await copiedFields(request, from)
    const { title, refused } = request.texts.editor.copy
    return fields
      ? screenOf(request, withFields(formOf(new FormData()), fields))
      : { title, body: paragraph(refused) }
  },
  submit,
}

const NUMBERS = [
  { name: 'motions', min: 1, max: MAX_SERIES, usual: USUAL_MOTIONS },
  { name: 'leastVoters', min: MIN_EARLY_VOTERS, max: MAX_VOTERS, usual: MIN_EARLY_VOTERS },
  { name: 'spares', min: 0, max: MAX_SPARES, usual: 20 },
  { name: 'weightScale', min: 1, max: MAX_WEIGHT_SCALE, usual: 1 },
] as const

/** Returns a published meeting as the fields of the form, without its times; undefined if it is unknown. */
async function copiedFields(
  { network }: PageRequest,
  roster: string,
): Promise<Record<string, string> | undefined> {
  const record = isUuid(roster) ? (await network!.election(roster)).value?.record : undefined
  const { series, rules, provisions = {} } = record ? companionOf(record) : {}
  if (series?.kind !== 'meeting') return undefined
  return {
    name: series.name,
    motions: `${series.motions}`,
    leastVoters: `${provisions.closing?.leastVoters ?? MIN_EARLY_VOTERS}`,
    spares: `${provisions.spares ?? 0}`,
    weightScale: `${rules?.weightScale ?? 1}`,
    oneBallot: provisions.oneBallot ? 'yes' : '',
  }
}

async function screenOf(request: PageRequest, form: Form, errors: FieldErrors = {}): Promise<Screen> {
  const { texts } = request
  const t = texts.meeting
  const frame = { title: t.new, back: ['elections', texts.elections.title] as const, errors }
  if (!(await takesRules(request))) return { ...frame, body: paragraph(texts.needsUpgrade) }
  if (!(await heldKey(request.folder, 'administrator')))
    return { ...frame, body: paragraph(texts.elections.obstacles['not-administrator']) }
  const labels = {
    ...texts.provisions,
    motions: t.motions,
    weightScale: texts.decision.weightScale,
    leastVoters: { ...texts.provisions.leastVoters, label: t.leastVoters },
  }
  const { organiser } = await organiserFile(request.folder).read()
  const files = await filesForForm({ organiser }, request.folder.path)
  const fields = [
    organiserHtml(organiser, pictureIn(files.get(`logo ${organiser?.logo}`))),
    isUuid(form.text('election')) ? hidden('election', form.text('election')) : newId(),
    field({ name: 'name', label: t.name, value: form.text('name') }, errors),
    (['opens', 'closes'] as const).map((name) =>
      timeFields(texts, { name, ...t[name], value: timeFrom(form, name) }, errors),
    ),
    remark(texts.draft.ownClocks({ zone: formatOf(texts).zone(machineTimeZone()) })),
    NUMBERS.map(({ name, usual }) =>
      field({ name, ...labels[name], value: form.text(name) || `${usual}`, ...COUNT }, errors),
    ),
    checkbox('oneBallot', texts.provisions.options.oneBallot, form.text('oneBallot') === 'yes'),
    actions(button(texts.continue)),
  ]
  return { ...frame, body: [paragraph(t.story), postForm('new-meeting', fields)] }
}

async function submit(request: PageRequest, form: Form): Promise<PageResponse> {
  const { texts, now } = request
  const basics = {
    name: markedName(request, form.text('name')),
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: machineTimeZone(),
  }
  const ofDraft = Object.entries(
    fieldErrors(texts, draftProblems({ ...NO_DRAFT, uuid: '', paper: false, ...basics }, now), basics),
  )
  const errors = Object.fromEntries(ofDraft.filter(([name]) => form.names.includes(name)))
  const look = await organiserFile(request.folder).read()
  const file: Record<string, unknown> = { ...basics, ...look, oneBallot: form.text('oneBallot') === 'yes' }
  for (const { name, min, max, usual } of NUMBERS) {
    const number = wholeIn(form.names.includes(name) ? form.text(name) : usual) ?? -1
    if (number < min || number > max) errors[name] = texts.numberRange({ min, max })
    if (number > 0) file[name] = number
  }
  if (Object.keys(errors).length > 0 || form.text('does') === 'back') return screenOf(request, form, errors)
  try {
    return await review(request, file, form)
  } catch (error) {
    const screen = await screenOf(request, form)
    return { ...screen, body: [largePanel(problemHtml(texts, error)), screen.body] }
  }
}

/** Shows and signs the roster. Its nonce and its earliest closing come from the form, so that the plan stays the same. */
async function review(request: PageRequest, file: object, form: Form): Promise<PageResponse> {
  const { texts } = request
  const now = Math.min(Number(form.text('at')) || request.now, request.now)
  const context = await planContext(request, file, request.folder.path)
  const plan = planMeeting(file, { ...context, now, newUuid: () => form.text('election') })
  const draft = plan.content.drafts[0]!
  if ((await request.network!.election(draft.uuid)).value)
    return { goTo: linkTo('publish-files', { election: draft.uuid }) }
  const record = { ...draft, draft, administrator: context.administrator }
  const typed = form.names.filter((name) => !['passphrase', 'username', PLAN_FIELD].includes(name))
  const fields = { ...Object.fromEntries(typed.map((name) => [name, form.text(name)])), at: `${now}` }
  const signing: Signing<PublicationPlan> = {
    title: texts.draft.steps.review,
    plan,
    summary: [
      ballotHtml(await draftWords(texts), record, plannedLook(draft)),
      termsHtml(texts, record, [
        [texts.meeting.motions.label, form.text('motions')],
        [texts.meeting.leastVoters, form.text('leastVoters')],
      ]),
    ],
    more: [
      postForm('new-meeting', [hiddenFields(fields), button(texts.back, 'back', 'secondary')]),
      details(texts.publish.rules, await rulesHtml(request, [{ record }])),
    ],
    button: texts.meeting.publish,
    path: 'new-meeting',
    fields,
    sign: signPublication,
    next: linkTo('new-meeting', { sent: draft.uuid }),
  }
  return signingPage(request, signing, form)
}

function outcomeOf(request: PageRequest, sent: string): PageResponse {
  const place = linkTo('new-meeting', { sent })
  if (request.work.at(place)?.state === 'failed')
    return { title: request.texts.meeting.new, body: workReport(request, place) }
  return workingScreen(request, place) ?? { goTo: linkTo('election', { election: sent }) }
}

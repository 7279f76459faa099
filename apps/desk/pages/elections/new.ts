/** The page that starts a new draft, from a template question or as a copy of any election. */

import { objectFrom } from '../../../../core/base/collections.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { userText } from '../../../office/base/format/html.ts'
import { machineTimeZone } from '../../../office/base/format/local-time.ts'
import { folderOf } from '../../model/desk.ts'
import { copyVoters } from '../../model/voters/copy-voters.ts'
import { hasList } from '../../model/voters/list.ts'
import { createQuestion, type DraftContent, NO_DRAFT, TEMPLATES } from '../../store/draft.ts'
import { carryOrganiser } from '../../store/draft-files.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { oneOf } from '../../store/lists.ts'
import { loadOwnOrganiser } from '../../store/profile.ts'
import { loadPrinters } from '../draft/provision-fields.ts'
import { loadCopySource } from '../draft/source.ts'
import type { SubmittedForm } from '../forms.ts'
import { lead, list, paragraph, quiet } from '../frame/components.ts'
import { button, checkbox, hidden, hiddenNonce, postForm } from '../frame/fields.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo, type PageResponse } from '../page.ts'

/** The fields in which a corrected copy keeps the officers of its original. The form does not show them. */
export const OFFICERS: readonly string[] = [
  'credentialAuthority',
  'registrars',
  'registrarThreshold',
  'trustees',
  'trusteeThreshold',
  'mandatoryTrustees',
]

export const newElectionPage: DeskPage = {
  path: 'new',
  show: async (request) => {
    if (request.query.from !== undefined) return drawCopyForm(request, request.query.from)

    const t = request.texts.elections
    return {
      title: t.template,
      back: ['elections', t.title],
      body: postForm('new', [
        newId(),
        paragraph(t.templateHint),
        list(
          TEMPLATES.map((value) => [
            button(t.templates[value].name, undefined, 'secondary', { name: 'template', value }),
            quiet(t.templates[value].example),
          ]),
          'rows',
          { id: 'templates' },
        ),
      ]),
    }
  },
  submit,
}

/**
 * Draws a hidden field with a new election's id, so that submitting the form twice creates only one election.
 */
export function newId(name = 'election'): ReturnType<typeof hidden> {
  return hiddenNonce(name, createUuid(systemRandom))
}

/** Says what a copy will have, and asks about the list of voters. */
async function drawCopyForm(request: DeskPageRequest, from: string): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.editor.copy
  const frame = {
    title: t.title,
    back: [linkTo('election', from), texts.draft.toTasks] as const,
  }
  const source = await loadCopySource(request, from)
  if (source === undefined) return messageScreen(frame, t.refused)

  const folder = folderOf(request, from)
  const { voters } = await folder.progress.read()
  const isKept = voters !== undefined && hasList(folder, voters)

  return {
    ...frame,
    body: postForm('new', [
      lead(userText(source.name || texts.elections.unnamed)),
      paragraph(t.story),
      !source.isOwn && paragraph(t.fromNetwork),
      newId(),
      hidden('from', from),
      isKept && checkbox('voters', t.voters({ count: voters.voters }), false),
      submitRow(t.make),
    ]),
  }
}

async function submit(request: DeskPageRequest, form: SubmittedForm): Promise<PageResponse> {
  const election = folderOf(request, form.text('election'))
  if (!election.hasDraft) {
    const from = form.text('from')
    const content = from === '' ? await beginDraft(request, form) : await copyDraft(request, form, election)
    if (content === undefined) return goToPage('new', { from })
    // By default, a draft gets the desk's name, logo and colour, if the network can publish them.
    const organiser =
      content.organiser ??
      (await carryOrganiser(await loadOwnOrganiser(request.folder), {
        from: request.folder.path,
        to: election.path,
      }))
    const printer = (await loadPrinters(request, content)).chosen || undefined
    await election.draft.change(() => ({ ...content, organiser, printer, uuid: election.uuid }))
  }
  return goToPage('draft', election.uuid)
}

async function beginDraft(request: DeskPageRequest, form: SubmittedForm): Promise<DraftContent> {
  const template = oneOf(TEMPLATES, form.text('template')) ?? 'yes-no'
  const { telephone, timeZone = machineTimeZone() } = await request.folder.settings.read()
  const questions = [createQuestion(template, request.texts.draft)]
  return { ...NO_DRAFT, uuid: '', questions, telephone, timeZone }
}

async function copyDraft(
  request: DeskPageRequest,
  form: SubmittedForm,
  copy: ElectionFolder,
): Promise<DraftContent | undefined> {
  const from = form.text('from')
  const source = await loadCopySource(request, from)
  if (source === undefined) return undefined

  const draft = await source.copyInto(copy)
  if (form.isYes('voters')) await copyVoters(folderOf(request, from), copy)

  // The form does not show the administrator's name, which can be that of another office.
  const unnamed = !source.isOwn && { administrator: undefined }
  const officers = draft.corrects !== undefined && objectFrom(OFFICERS, () => undefined)
  return {
    ...draft,
    ...unnamed,
    ...officers,
    opensAt: '',
    closesAt: '',
    paperPlace: undefined,
    earliestClosing: draft.earliestClosing && '',
    latestClosing: draft.latestClosing && '',
    eligible: undefined,
    // The form does not show a deadline, and it would let the count begin without the paper totals.
    releaseWithin: undefined,
    corrects: undefined,
  }
}

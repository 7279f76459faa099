/** The page of the chair and the registrars during a meeting. It follows the network by itself. */

import { memberOf } from '../../../../client/group/member.ts'
import { writeLink } from '../../../../client/links.ts'
import { currentMotion, isOnFloor } from '../../../../client/queries/motions.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { loadTexts as loadResults } from '../../../locales/compiled/results.ts'
import { isHandover } from '../../../office/acts/handover.ts'
import {
  checkWording,
  type Meeting,
  type Motion,
  motionOnFloor,
  planMotion,
} from '../../../office/acts/meeting/acts.ts'
import { MOTION, viewMotionRequests } from '../../../office/acts/meeting/view.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { requestsOf } from '../../../office/network/queries/requests.ts'
import { MOTIONS_FILE, motionRollsIn } from '../../../office/register/codes/motion-rolls.ts'
import { UNLOCKED_MS } from '../../limits.ts'
import { presentSettings } from '../../model/desk.ts'
import { declaredAt } from '../../model/ending.ts'
import { loadElection } from '../../model/load-election.ts'
import {
  loadMotionRoll,
  loadMotions,
  meetingKeys,
  officesIn,
  rosterFolder,
  rosterIdOf,
  seatIn,
} from '../../model/meeting.ts'
import { versionOf } from '../../store/json-file.ts'
import { saveMotions } from '../../store/motions.ts'
import { drawWidgetLines } from '../elections/poll.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  block,
  details,
  heading,
  link,
  linkButton,
  list,
  NEW_TAB,
  type PageContent,
  panel,
  paragraph,
  remark,
  rowLink,
  stack,
  withDetail,
} from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { errorText } from '../frame/errors.ts'
import { button, electionFileForm, electionForm, field } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { handoverDownload, handoverForm, handoverParts } from '../frame/handover.ts'
import { submitRow } from '../frame/patterns.ts'
import { PLAN_FIELD } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { workReport } from '../frame/working.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { buttonParagraph, linkParagraph, listIfAny } from '../parts.ts'
import { actName } from '../phrases.ts'
import { orRefuse, redrawing, refuseForm } from '../refusals.ts'
import { drawMotion, drawMotionButtons, drawMotionTurnout } from './floor.ts'
import { linkIn, meetingPage, signMeetingAct } from './meeting-page.ts'

export const chairPage: DeskPage = meetingPage('meeting', show, redrawing(submit, drawMeeting))

async function show(request: DeskPageRequest, meeting: Meeting): Promise<PageResponse> {
  const motions = request.query.file && (await loadMotions(request, meeting))
  return motions ? savedFile(MOTIONS_FILE, motions.text, 'json') : drawMeeting(request, meeting)
}

async function drawMeeting(
  request: DeskPageRequest,
  meeting: Meeting,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts, work, network } = request
  const t = texts.meeting
  const pageUrl = linkIn(meeting, 'meeting')
  const current = currentMotion(meeting.motions)
  const motion = current && memberOf(current)
  const isOver = hasEndedWithoutResult(meeting.roster) && !meeting.motions.some(isOnFloor)
  if (isOver) seatIn(request, meeting).keyring.lock()
  const isWorking = work.isRunningAt(pageUrl)

  const { hall } = await loadResults(texts.tag)
  const stages = { ...hall.stages, ...t.stages }
  const above = [
    network!.silentSince !== undefined && panel(texts.errors['no-peer']),
    workReport(request, pageUrl),
    isOver ? paragraph(hall.over) : drawEndRequest(request, meeting),
    motion && [
      heading(`${hall.motion({ number: motion.number })} · ${stages[motion.stage]}`),
      await drawMotion(texts, motion),
    ],
  ]
  const below = [
    motion && (await showPart(texts, viewMotionRequests(motion, { genesis: await network!.knownOffices() }))),
    isWorking
      ? paragraph(texts.working, { class: 'waiting' })
      : !isOver && (await drawControls(request, meeting, motion)),
    drawMotionList(request, meeting, stages),
    endingLinks(request, meeting, isOver),
  ]

  const follows = {
    id: 'meeting',
    'data-follows': pageUrl,
    'data-version': versionOf(stack([above, below]).text),
  }
  return {
    title: meeting.roster.title,
    back: isOver ? ['elections', texts.elections.title] : [linkIn(meeting, 'election'), t.toTasks],
    errors,
    body: [
      !isOver && (await drawPreparation(request, meeting, errors)),
      block(follows, [above, motion && drawMotionTurnout(texts, motion), below]),
      await moreLinks(request, meeting),
    ],
  }
}

/** Leads to a request to end the meeting, because the other registrars stay on this page. */
function drawEndRequest({ texts, now }: DeskPageRequest, meeting: Meeting): PageContent {
  const { roster, motions } = meeting
  const requests = requestsOf([roster], now, [roster, ...motions])
  if (!requests.some(({ asked, missing }) => asked?.change.kind === 'cancel' && missing > 0)) return undefined
  const end = link(linkIn(meeting, 'changes'), actName(texts, 'end'))
  return panel(html`${texts.plans.requests}: ${end}`)
}

/** Asks for what the clerk must give once: the passphrase, and then the file of the motions. */
async function drawPreparation(
  request: DeskPageRequest,
  meeting: Meeting,
  errors: FieldErrors,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.meeting
  const uuid = rosterIdOf(meeting)
  const offices = await officesIn(request, meeting)
  const keys = await meetingKeys(request, meeting)

  if (keys.registrar && (await loadMotions(request, meeting)) === undefined)
    return electionFileForm('meeting', uuid, [
      field({ name: 'motions', ...t.file, type: 'file' }, errors),
      submitRow(texts.continue, 'bring'),
    ])

  const locked = offices.filter((office) => keys[office] === undefined)
  if (locked.length === 0) return undefined
  const { names, duration } = formatOf(texts)
  const label = `${texts.passphrase} (${names(locked.map((office) => texts.keys.offices[office]))})`
  const hint = t.unlockHint({ duration: duration(UNLOCKED_MS) })
  return electionForm('meeting', uuid, [
    field({ name: 'passphrase', label, hint, type: 'password' }, errors),
    submitRow(t.unlock, 'unlock'),
  ])
}

async function drawControls(
  request: DeskPageRequest,
  meeting: Meeting,
  motion: Motion | undefined,
): Promise<PageContent> {
  const { administrator, registrar } = await meetingKeys(request, meeting)
  const roll = registrar && motion && (await loadMotionRoll(request, meeting, motion))
  return [
    roll &&
      drawMotionButtons({ texts: request.texts, meeting, motion, roll, registrar: registrar.publicKey }),
    administrator && wordingLinks(request, meeting, motion),
  ]
}

function wordingLinks({ texts }: DeskPageRequest, meeting: Meeting, motion: Motion | undefined): PageContent {
  const t = texts.meeting
  const offer = offerOf(() => checkWording(meeting, meeting.roster))
  if (!offer.ok) return remark(errorText(texts, offer.error))

  const to = (kind: string): string => linkIn(meeting, 'motion', { kind })
  const again = link(to('again'), t.reword)
  if (motion !== undefined && isOnFloor(motion)) return paragraph(again)
  return actions(
    linkButton(to('motion'), t.word),
    linkButton(to('persons'), t.persons, 'secondary'),
    motion && again,
  )
}

function drawMotionList(
  { texts }: DeskPageRequest,
  { motions, uuids }: Meeting,
  stages: Readonly<Record<Motion['stage'], string>>,
): PageContent {
  const rows = motions.map(({ uuid, title, stage }) => {
    const page = stage === 'decided' ? 'result' : 'changes'
    return rowLink(linkTo(page, uuid), userText(title), stages[stage])
  })
  return [
    heading(texts.meeting.used({ count: motions.length, most: uuids.length })),
    listIfAny(rows, 'tasks'),
  ]
}

/** Leads to the declaration of all results that are provisional, and to the sheets of the declared ones. */
function endingLinks({ texts, now }: DeskPageRequest, meeting: Meeting, isOver: boolean): PageContent {
  const { tasks } = texts.elections
  const isDue = requestsOf(meeting.motions, now).some(({ kind }) => kind === 'declare')
  const kind = isOver ? 'primary' : 'secondary'
  if (isDue) return buttonParagraph(linkIn(meeting, 'declare'), tasks['declare-all'], kind)
  return (
    declaredAt(meeting.motions) > 0 &&
    buttonParagraph(linkIn(meeting, 'declaration'), tasks.declaration, kind)
  )
}

async function moreLinks(request: DeskPageRequest, meeting: Meeting): Promise<PageContent> {
  const { texts } = request
  const t = texts.meeting
  const { keyring } = seatIn(request, meeting)
  const { letters } = await rosterFolder(request, meeting).progress.read()
  const page = letters?.page ?? (await presentSettings(request)).page[0]
  const { series } = await loadResults(texts.tag)
  const isOver = hasEndedWithoutResult(meeting.roster)
  const hall = writeLink({ page: 'results', id: meeting.id, place: 'hall' }, '')

  return [
    list([
      page !== undefined && URL.canParse(page)
        ? link(new URL(hall, page).href, series.hall, NEW_TAB)
        : withDetail(series.hall, hall),
      !isOver && link(linkIn(meeting, 'spares'), t.changes),
      (isOver || meeting.motions.some(({ stage }) => stage === 'decided')) &&
        link(linkIn(meeting, 'put-away'), texts.elections.tasks['put-away']),
      !isOver &&
        (await officesIn(request, meeting)).includes('registrar') &&
        link(linkIn(meeting, 'change', { act: 'end' }), actName(texts, 'end')),
      link(linkIn(meeting, 'meeting'), texts.lookAgain),
    ]),
    await drawMotionsFile(request, meeting),
    await drawWidgetLines(request, meeting.id),
    keyring.until !== undefined &&
      electionForm('meeting', rosterIdOf(meeting), button(t.lock, 'lock', 'secondary')),
  ]
}

/** Offers the file of the motions for a registrar who has not got it with the roll. */
async function drawMotionsFile(request: DeskPageRequest, meeting: Meeting): Promise<PageContent> {
  const t = request.texts.meeting
  const { uuid, registrars } = meeting.roster
  const { keyring } = seatIn(request, meeting)
  if (!(await meetingKeys(request, meeting)).registrar || !(await loadMotions(request, meeting)))
    return undefined

  const roster = registrars.length > 1 && { uuid, slowest: meeting.roster }
  const content = [
    roster && (await handoverForm({ ...request, keyring }, roster, 'meeting')),
    linkParagraph(linkIn(meeting, 'meeting', { file: 'yes' }), t.saveFile),
  ]
  return details(t.file.label, content)
}

async function submit(
  request: DeskPageRequest,
  meeting: Meeting,
  form: SubmittedForm,
): Promise<PageResponse> {
  const does = form.does
  // The file outlasts the voting codes from which this desk may have derived it.
  const motions = await loadMotions(request, meeting)
  if (motions !== undefined) await saveMotions(rosterFolder(request, meeting), motions.text)

  if (does === 'sign' || does === 'open' || does === 'close' || does === 'cancel')
    return signMeetingAct(request, meeting, 'registrar', {
      shown: form.text(PLAN_FIELD),
      plan: async (fresh) => {
        const motion = motionOnFloor(fresh, Number(form.text('number')))
        return planMotion(
          fresh,
          motion,
          does,
          form.exact('reason'),
          await loadMotionRoll(request, fresh, motion),
        )
      },
      act: MOTION,
      path: 'meeting',
      form,
    })

  const { keyring } = seatIn(request, meeting)
  if (does === 'lock') request.keyring.lock()
  if (does === 'unlock') {
    const before = Object.keys(await meetingKeys(request, meeting)).length
    const after = Object.keys(await meetingKeys(request, meeting, form.exact('passphrase'))).length
    if (after === before && after < (await officesIn(request, meeting)).length)
      refuseForm({ passphrase: request.texts.errors['passphrase-wrong'] })
  }

  if (does === 'handover' && motions !== undefined) {
    const roster = (await loadElection(request, rosterIdOf(meeting)))!
    return orRefuse(
      await handoverDownload({ ...request, keyring }, roster, form, 'motions', {
        [MOTIONS_FILE]: utf8(motions.text),
      }),
    )
  }

  if (does === 'bring' && !motions) await bring({ ...request, keyring }, meeting, form)
  return { goTo: linkIn(meeting, 'meeting') }
}

/** Stores another registrar's file, encrypted or plain, if it fits. */
async function bring(request: DeskPageRequest, meeting: Meeting, form: SubmittedForm): Promise<void> {
  let bytes = (await form.file('motions'))?.bytes
  if (bytes && isHandover(bytes)) {
    const roster = (await loadElection(request, rosterIdOf(meeting)))!
    bytes = orRefuse(await handoverParts(request, roster, form, 'motions', bytes)).parts[MOTIONS_FILE]
  }

  const text = new TextDecoder().decode(bytes)
  try {
    motionRollsIn(text, meeting.roster)
  } catch (error) {
    refuseForm({ motions: errorText(request.texts, error) })
  }

  await saveMotions(rosterFolder(request, meeting), text)
}

/** The page of the chair and the registrars during a meeting. It follows the network by itself. */

import { writeLink } from '../../../../client/links.ts'
import { currentMotion, isOnFloor } from '../../../../client/queries/motions.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { hasEndedWithoutResult, hasResult } from '../../../../core/ledger/record/status.ts'
import { loadTexts as loadResults } from '../../../locales/compiled/results.ts'
import { isHandover } from '../../../office/acts/handover.ts'
import {
  checkWording,
  type Meeting,
  type Motion,
  type MotionPlan,
  motionOnFloor,
  planMotion,
} from '../../../office/acts/meeting/acts.ts'
import { MOTION, viewMotionRequests } from '../../../office/acts/meeting/view.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { requestsOf, requestsOfKind } from '../../../office/network/queries/requests.ts'
import { MOTIONS_FILE, motionRollsIn } from '../../../office/register/codes/motion-rolls.ts'
import { UNLOCKED_MS } from '../../limits.ts'
import { folderOf, presentSettings } from '../../model/desk.ts'
import { declaredAt } from '../../model/ending.ts'
import { loadElection } from '../../model/load-election.ts'
import { loadMeetingKeys, loadMotionRoll, loadMotions } from '../../model/meeting.ts'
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
import { buttonLine, goToPage, linkToPage, submitRow } from '../frame/patterns.ts'
import { PLAN_FIELD } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { workReport } from '../frame/working.ts'
import { type DeskPage, type DeskScreen, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph, listIfAny } from '../parts.ts'
import { actName } from '../phrases.ts'
import { orRefuse, redrawing, refuseForm } from '../refusals.ts'
import { drawMotion, drawMotionButtons, drawMotionTurnout } from './floor.ts'
import { type MeetingVisit, meetingPage, signMeetingAct } from './meeting-page.ts'

export const chairPage: DeskPage = meetingPage('meeting', show, (visit, form) =>
  redrawing(
    () => submit(visit, form),
    (_, errors) => drawMeeting(visit, errors),
  )(visit, form),
)

async function show(visit: MeetingVisit): Promise<PageResponse> {
  const motions = visit.query.file && (await loadMotions(visit, visit.meeting))
  return motions ? savedFile(MOTIONS_FILE, motions.text, 'json') : drawMeeting(visit)
}

async function drawMeeting(visit: MeetingVisit, errors: FieldErrors = {}): Promise<DeskScreen> {
  const { texts, work, network, meeting, uuid, isOver } = visit
  const { motions, uuids } = meeting
  const t = texts.meeting
  const pageUrl = linkTo('meeting', uuid)
  const motion = currentMotion(motions) as Motion | undefined

  const { hall } = await loadResults(texts.tag)
  const stages = { ...hall.stages, ...t.stages }
  const rows = motions.map(({ uuid, title, stage }) =>
    rowLink(linkTo(stage === 'decided' ? 'result' : 'changes', uuid), userText(title), stages[stage]),
  )
  const above = [
    network!.silentSince !== undefined && panel(texts.errors['no-peer']),
    workReport(visit, pageUrl),
    isOver ? paragraph(hall.over) : drawEndRequest(visit),
    motion && [
      heading(`${hall.motion({ number: motion.number })} · ${stages[motion.stage]}`),
      await drawMotion(texts, motion),
    ],
  ]
  const below = [
    motion && (await showPart(texts, viewMotionRequests(motion, { genesis: await network!.knownOffices() }))),
    work.isRunningAt(pageUrl)
      ? paragraph(texts.working, { class: 'waiting' })
      : !isOver && (await drawControls(visit, motion)),
    heading(t.used({ count: motions.length, most: uuids.length })),
    listIfAny(rows, 'tasks'),
    endingLinks(visit),
  ]

  const follows = {
    id: 'meeting',
    'data-follows': pageUrl,
    'data-version': versionOf(stack([above, below]).text),
  }
  return {
    title: meeting.roster.title,
    back: isOver ? ['elections', texts.elections.title] : [linkTo('election', uuid), t.toTasks],
    errors,
    body: [
      !isOver && (await drawPreparation(visit, errors)),
      block(follows, [above, motion && drawMotionTurnout(texts, motion), below]),
      await moreLinks(visit),
    ],
  }
}

/** Leads to a request to end the meeting, because the other registrars stay on this page. */
function drawEndRequest({ texts, now, meeting: { roster, motions }, uuid }: MeetingVisit): PageContent {
  return (
    requestsOf([roster], now, [roster, ...motions]).some(
      ({ asked, missing }) => asked?.change.kind === 'cancel' && missing > 0,
    ) && panel(html`${texts.plans.requests}: ${linkToPage('changes', uuid, actName(texts, 'end'))}`)
  )
}

/** Asks for what the clerk must give once: the passphrase, and then the file of the motions. */
async function drawPreparation(visit: MeetingVisit, errors: FieldErrors): Promise<PageContent> {
  const { texts, meeting, uuid, offices, keys } = visit
  const t = texts.meeting
  if (keys.registrar && (await loadMotions(visit, meeting)) === undefined)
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

/** Draws the buttons of the unlocked keys. */
async function drawControls(visit: MeetingVisit, motion: Motion | undefined): Promise<PageContent> {
  const {
    texts,
    meeting,
    keys: { administrator, registrar },
  } = visit
  const roll = registrar && motion && (await loadMotionRoll(visit, meeting, motion))
  return [
    roll && drawMotionButtons({ texts, meeting, motion, roll, registrar: registrar.publicKey }),
    administrator && wordingLinks(visit, motion),
  ]
}

function wordingLinks({ texts, meeting, uuid }: MeetingVisit, motion: Motion | undefined): PageContent {
  const t = texts.meeting
  const offer = offerOf(() => checkWording(meeting, meeting.roster))
  if (!offer.ok) return remark(errorText(texts, offer.error))

  const to = (kind: string): string => linkTo('motion', uuid, { kind })
  const again = link(to('again'), t.reword)
  if (motion !== undefined && isOnFloor(motion)) return paragraph(again)
  return actions(
    linkButton(to('motion'), t.word),
    linkButton(to('persons'), t.persons, 'secondary'),
    motion && again,
  )
}

/** Leads to the declaration of all results that are provisional, and to the sheets of the declared ones. */
function endingLinks({ texts, now, meeting: { motions }, uuid, isOver }: MeetingVisit): PageContent {
  const { tasks } = texts.elections
  const kind = isOver ? undefined : 'secondary'
  if (requestsOfKind('declare', motions, now).length > 0)
    return buttonLine('declare', uuid, tasks['declare-all'], kind)
  return declaredAt(motions) > 0 && buttonLine('declaration', uuid, tasks.declaration, kind)
}

async function moreLinks(visit: MeetingVisit): Promise<PageContent> {
  const {
    texts,
    meeting,
    uuid,
    offices,
    keys,
    seat: { keyring },
  } = visit
  const { id, roster, motions } = meeting
  const t = texts.meeting
  const { letters } = await folderOf(visit, uuid).progress.read()
  const page = letters?.page ?? (await presentSettings(visit)).page[0]
  const { series } = await loadResults(texts.tag)
  const hasEnded = hasEndedWithoutResult(roster)
  const hall = writeLink({ page: 'results', id, place: 'hall' }, '')
  // Another registrar may not have got the file of the motions with the roll.
  const hasFile = keys.registrar && (await loadMotions(visit, meeting))

  return [
    list([
      page !== undefined && URL.canParse(page)
        ? link(new URL(hall, page).href, series.hall, NEW_TAB)
        : withDetail(series.hall, hall),
      !hasEnded && linkToPage('spares', uuid, t.changes),
      (hasEnded || motions.some(hasResult)) &&
        linkToPage('put-away', uuid, texts.elections.tasks['put-away']),
      !hasEnded &&
        offices.includes('registrar') &&
        link(linkTo('change', uuid, { act: 'end' }), actName(texts, 'end')),
      linkToPage('meeting', uuid, texts.lookAgain),
    ]),
    hasFile &&
      details(t.file.label, [
        roster.registrars.length > 1 &&
          (await handoverForm({ ...visit, keyring }, { uuid, slowest: roster }, 'meeting')),
        linkParagraph(linkTo('meeting', uuid, { file: 'yes' }), t.saveFile),
      ]),
    await drawWidgetLines(visit, id),
    keyring.until !== undefined && electionForm('meeting', uuid, button(t.lock, 'lock', 'secondary')),
  ]
}

async function submit(visit: MeetingVisit, form: SubmittedForm): Promise<PageResponse> {
  const { texts, meeting, uuid, offices, keys, seat } = visit
  const seated = { ...visit, keyring: seat.keyring }
  const { does } = form
  // The file outlasts the voting codes from which this desk may have derived it.
  const motions = await loadMotions(visit, meeting)
  if (motions !== undefined) await saveMotions(folderOf(visit, uuid), motions.text)

  if (does === 'sign' || does === 'open' || does === 'close' || does === 'cancel') {
    const plan = async (fresh: Meeting): Promise<MotionPlan> => {
      const motion = motionOnFloor(fresh, Number(form.text('number')))
      return planMotion(fresh, motion, does, form.exact('reason'), await loadMotionRoll(visit, fresh, motion))
    }
    return signMeetingAct(visit, 'registrar', {
      shown: form.text(PLAN_FIELD),
      plan,
      act: MOTION,
      path: 'meeting',
      form,
    })
  }

  if (does === 'lock') visit.keyring.lock()
  if (does === 'unlock') {
    const locked = offices.filter((office) => !keys[office])
    const after = await loadMeetingKeys(visit, meeting, form.exact('passphrase'))
    if (locked.length > 0 && !locked.some((office) => after.keys[office]))
      refuseForm({ passphrase: texts.errors['passphrase-wrong'] })
  }

  if (does === 'handover' && motions !== undefined) {
    const files = { [MOTIONS_FILE]: utf8(motions.text) }
    return orRefuse(
      await handoverDownload(seated, (await loadElection(visit, uuid))!, form, 'motions', files),
    )
  }

  if (does === 'bring' && !motions) await bring(seated, form)
  return goToPage('meeting', uuid)
}

/** Stores another registrar's file, encrypted or plain, if it fits. */
async function bring(visit: MeetingVisit, form: SubmittedForm): Promise<void> {
  const { texts, meeting, uuid } = visit
  let bytes = (await form.file('motions'))?.bytes
  if (bytes && isHandover(bytes))
    bytes = orRefuse(await handoverParts(visit, (await loadElection(visit, uuid))!, form, 'motions', bytes))
      .parts[MOTIONS_FILE]

  const text = new TextDecoder().decode(bytes)
  try {
    motionRollsIn(text, meeting.roster)
  } catch (error) {
    refuseForm({ motions: errorText(texts, error) })
  }
  await saveMotions(folderOf(visit, uuid), text)
}

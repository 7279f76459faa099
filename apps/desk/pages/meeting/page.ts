/** The page of the chair and the registrars during a meeting. It follows the network by itself. */
import { createReadStream } from 'node:fs'
import { currentMotion, isOnFloor, type Motion, type Proceedings } from '../../../../client/index.ts'
import { isVoid } from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../../office/error.ts'
import { userText } from '../../../office/html.ts'
import { motionOnFloor, requestOnMotion, signMotion, startMotion } from '../../../office/meeting/acts.ts'
import { MOTIONS_FILE } from '../../../office/meeting/rolls.ts'
import { UNLOCKED_MS } from '../../limits.ts'
import { versionOf } from '../../store/json-file.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  block,
  type Content,
  heading,
  link,
  linkButton,
  list,
  NEW_TAB,
  panel,
  paragraph,
  remark,
  rowLink,
  stack,
  withDetail,
} from '../frame/components.ts'
import { button, electionFileForm, electionForm, field } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { buttonsHtml, motionHtml, requestsHtml, turnoutHtml } from './floor.ts'
import { acting, linkIn, meetingPage } from './meeting-page.ts'
import { bringRolls, folderOf, keptFor, lock, officesIn, rollsOf, rollsPath, seatOf, unlock } from './seat.ts'

export const chairPage: Page = meetingPage('meeting', show, submit)

async function show(request: PageRequest, meeting: Proceedings): Promise<PageResponse> {
  if (request.query.file === undefined || (await rollsOf(request, meeting)) === undefined)
    return screenOf(request, meeting)
  return {
    content: createReadStream(rollsPath(request, meeting)),
    type: 'application/json',
    saveAs: MOTIONS_FILE,
  }
}

async function screenOf(
  request: PageRequest,
  meeting: Proceedings,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts, work, network } = request
  const t = texts.meeting
  const { draft } = meeting.roster.record
  const place = linkIn(meeting, 'meeting')
  const motion = currentMotion(meeting.motions)
  const isOver = isVoid(meeting.roster.record) && !meeting.motions.some(isOnFloor)
  if (isOver) lock(request, meeting)
  const isWorking = work.at(place)?.state === 'running'
  const above = [
    network!.silentSince !== undefined && panel(texts.errors['no-peer']),
    workReport(request, place),
    isOver && panel(t.over),
    motion && [
      heading(`${t.motion({ number: motion.number })} · ${t.stages[motion.stage]}`),
      await motionHtml(texts, motion),
    ],
  ]
  const below = [
    motion && (await requestsHtml(request, motion)),
    isWorking
      ? paragraph(texts.working, { class: 'waiting' })
      : !isOver && (await controls(request, meeting, motion)),
    motionList(request, meeting),
  ]
  const follows = {
    id: 'meeting',
    'data-follows': place,
    'data-version': versionOf(stack([above, below]).text),
  }
  return {
    title: draft.name,
    back: isOver ? ['elections', texts.elections.title] : [linkIn(meeting, 'election'), t.toTasks],
    errors,
    body: [
      !isOver && (await preparation(request, meeting, errors)),
      block(follows, [above, motion && turnoutHtml(texts, motion), below]),
      await moreLinks(request, meeting),
    ],
  }
}

/** Asks for what the clerk must give once: the file of the motions, and then the passphrase. */
async function preparation(
  request: PageRequest,
  meeting: Proceedings,
  errors: FieldErrors,
): Promise<Content> {
  const { texts } = request
  const t = texts.meeting
  const { uuid } = meeting.roster.record.draft
  const offices = await officesIn(request, meeting)
  if (offices.includes('registrar') && (await rollsOf(request, meeting)) === undefined)
    return electionFileForm('meeting', uuid, [
      field({ name: 'motions', ...t.file, type: 'file' }, errors),
      actions(button(texts.continue, 'bring')),
    ])
  const locked = offices.filter((office) => keptFor(request, meeting).keys[office] === undefined)
  if (locked.length === 0) return undefined
  const { names, duration } = formatOf(texts)
  const label = `${texts.passphrase} (${names(locked.map((office) => texts.keys.offices[office]))})`
  const hint = t.unlockHint({ duration: duration(UNLOCKED_MS) })
  return electionForm('meeting', uuid, [
    field({ name: 'passphrase', label, hint, type: 'password' }, errors),
    actions(button(t.unlock, 'unlock')),
  ])
}

async function controls(
  request: PageRequest,
  meeting: Proceedings,
  motion: Motion | undefined,
): Promise<Content> {
  const { texts } = request
  const { administrator, registrar } = keptFor(request, meeting).keys
  const rolls = registrar && (await rollsOf(request, meeting))
  return [
    motion && rolls && buttonsHtml({ texts, meeting, motion, rolls, registrar: registrar.publicKey }),
    administrator && wordingLinks(request, meeting, motion),
  ]
}

function wordingLinks({ texts }: PageRequest, meeting: Proceedings, motion: Motion | undefined): Content {
  const t = texts.meeting
  if (meeting.motions.length === meeting.uuids.length) return remark(texts.errors['motions-used'])
  const to = (kind: string): string => linkIn(meeting, 'motion', { kind })
  const again = link(to('again'), t.reword)
  if (motion !== undefined && isOnFloor(motion)) return paragraph(again)
  return actions(
    linkButton(to('motion'), t.word),
    linkButton(to('persons'), t.persons, 'secondary'),
    motion && again,
  )
}

function motionList({ texts }: PageRequest, { motions, uuids }: Proceedings): Content {
  const t = texts.meeting
  const rows = motions.map(({ record: { draft }, stage }) => {
    const page = stage === 'decided' ? 'result' : 'changes'
    return rowLink(linkTo(page, { election: draft.uuid }), userText(draft.name), t.stages[stage])
  })
  return [
    heading(t.used({ count: motions.length, most: uuids.length })),
    rows.length > 0 && list(rows, 'tasks'),
  ]
}

async function moreLinks(request: PageRequest, meeting: Proceedings): Promise<Content> {
  const { texts, folder } = request
  const t = texts.meeting
  const { keys, rolls } = keptFor(request, meeting)
  const { letters } = await folderOf(request, meeting).journal.read()
  const page = letters?.page ?? (await folder.settings.read()).page[0]
  const hall = `results.html#${meeting.id}/hall`
  return [
    list([
      page !== undefined && URL.canParse(page)
        ? link(new URL(hall, page).href, t.hall, NEW_TAB)
        : withDetail(t.hall, hall),
      isVoid(meeting.roster.record)
        ? link(linkIn(meeting, 'put-away'), texts.elections.tasks['put-away'])
        : link(linkIn(meeting, 'spares'), t.changes),
      rolls && link(linkIn(meeting, 'meeting', { file: 'yes' }), t.saveFile),
      link(linkIn(meeting, 'series-report'), texts.afterwards.result.wholeReport),
      link(linkIn(meeting, 'meeting'), texts.lookAgain),
    ]),
    Object.keys(keys).length > 0 &&
      electionForm('meeting', meeting.roster.record.draft.uuid, button(t.lock, 'lock', 'secondary')),
  ]
}

async function submit(request: PageRequest, meeting: Proceedings, form: Form): Promise<PageResponse> {
  const { texts } = request
  const does = form.text('does')
  if (does === 'sign' || does === 'open' || does === 'close' || does === 'cancel')
    return acting(request, meeting, () => act(request, meeting, does, form))
  if (does === 'lock') lock(request, meeting)
  if (does === 'unlock' && !(await unlock(request, meeting, form.exact('passphrase'))))
    return screenOf(request, meeting, { passphrase: texts.errors['passphrase-wrong'] })
  if (
    does === 'bring' &&
    !(await bringRolls(request, meeting, (await form.file('motions'))?.bytes ?? new Uint8Array()))
  )
    return screenOf(request, meeting, { motions: texts.errors['motions-unfit'] })
  return { goTo: linkIn(meeting, 'meeting') }
}

/** Acts on the motion that the form names, because the registrar has seen that one. */
async function act(
  request: PageRequest,
  meeting: Proceedings,
  does: 'sign' | 'open' | 'close' | 'cancel',
  form: Form,
): Promise<unknown> {
  const seat = await seatOf(request, meeting, 'registrar')
  const motion = motionOnFloor(seat.meeting, Number(form.text('number')))
  const reason = form.exact('reason') || request.texts.meeting.reasons.usual
  if (does === 'close' || does === 'cancel') return requestOnMotion(seat, motion.record, does, reason)
  const rolls = await rollsOf(request, meeting)
  if (rolls === undefined) throw new OfficeError('motions-unfit', `this desk lacks ${MOTIONS_FILE}`)
  return does === 'sign' ? signMotion(seat, rolls, motion) : startMotion(seat, rolls, motion, reason)
}

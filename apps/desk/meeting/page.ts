/** The page of the chair and the registrars during a meeting. It follows the network by itself. */
import { createReadStream } from 'node:fs'
import { currentMotion, isOnFloor, type Motion, type Proceedings } from '../../../client/index.ts'
import { isVoid } from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { foreign } from '../../office/html.ts'
import { motionOnFloor, requestOnMotion, signMotion, startMotion } from '../../office/meeting/acts.ts'
import { MOTIONS_FILE } from '../../office/meeting/rolls.ts'
import { versionOf } from '../folder/json-file.ts'
import { formatOf } from '../format.ts'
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
import { workReport } from '../frame/working.ts'
import { UNLOCKED_MS } from '../limits.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { buttonsHtml, motionHtml, requestsHtml, turnoutHtml } from './floor.ts'
import { acting, linkIn, meetingPage } from './meeting-page.ts'
import { bringRolls, folderOf, keptFor, lock, officesIn, rollsOf, rollsPath, seatOf, unlock } from './seat.ts'

export const chairPage: Page = meetingPage('meeting', show, take)

async function show(visit: Visit, meeting: Proceedings): Promise<Answer> {
  if (visit.query.file === undefined || (await rollsOf(visit, meeting)) === undefined)
    return screenOf(visit, meeting)
  return {
    content: createReadStream(rollsPath(visit, meeting)),
    type: 'application/json',
    saveAs: MOTIONS_FILE,
  }
}

async function screenOf(visit: Visit, meeting: Proceedings, mistakes: Mistakes = {}): Promise<Screen> {
  const { texts, work, network } = visit
  const t = texts.meeting
  const { draft } = meeting.roster.record
  const place = linkIn(meeting, 'meeting')
  const motion = currentMotion(meeting.motions)
  const isOver = isVoid(meeting.roster.record) && !meeting.motions.some(isOnFloor)
  if (isOver) lock(visit, meeting)
  const isWorking = work.at(place)?.state === 'running'
  const above = [
    network!.silentSince !== undefined && panel(texts.errors['no-peer']),
    workReport(visit, place),
    isOver && panel(t.over),
    motion && [
      heading(`${t.motion({ number: motion.number })} · ${t.stages[motion.stage]}`),
      await motionHtml(texts, motion),
    ],
  ]
  const below = [
    motion && (await requestsHtml(visit, motion)),
    isWorking
      ? paragraph(texts.working, { class: 'waiting' })
      : !isOver && (await controls(visit, meeting, motion)),
    motionList(visit, meeting),
  ]
  const follows = {
    id: 'meeting',
    'data-follows': place,
    'data-version': versionOf(stack([above, below]).text),
  }
  return {
    title: draft.name,
    back: isOver ? ['elections', texts.elections.title] : [linkIn(meeting, 'election'), t.toTasks],
    mistakes,
    body: [
      !isOver && (await preparation(visit, meeting, mistakes)),
      block(follows, [above, motion && turnoutHtml(texts, motion), below]),
      await moreLinks(visit, meeting),
    ],
  }
}

/** Asks for what the clerk must give once: the file of the motions, and then the passphrase. */
async function preparation(visit: Visit, meeting: Proceedings, mistakes: Mistakes): Promise<Content> {
  const { texts } = visit
  const t = texts.meeting
  const { uuid } = meeting.roster.record.draft
  const offices = await officesIn(visit, meeting)
  if (offices.includes('registrar') && (await rollsOf(visit, meeting)) === undefined)
    return electionFileForm('meeting', uuid, [
      field({ name: 'motions', ...t.file, type: 'file' }, mistakes),
      actions(button(texts.continue, 'bring')),
    ])
  const locked = offices.filter((office) => keptFor(visit, meeting).keys[office] === undefined)
  if (locked.length === 0) return undefined
  const { names, duration } = formatOf(texts)
  const label = `${texts.passphrase} (${names(locked.map((office) => texts.keys.offices[office]))})`
  const hint = t.unlockHint({ duration: duration(UNLOCKED_MS) })
  return electionForm('meeting', uuid, [
    field({ name: 'passphrase', label, hint, type: 'password' }, mistakes),
    actions(button(t.unlock, 'unlock')),
  ])
}

async function controls(visit: Visit, meeting: Proceedings, motion: Motion | undefined): Promise<Content> {
  const { texts } = visit
  const { administrator, registrar } = keptFor(visit, meeting).keys
  const rolls = registrar && (await rollsOf(visit, meeting))
  return [
    motion && rolls && buttonsHtml({ texts, meeting, motion, rolls, registrar: registrar.publicKey }),
    administrator && wordingLinks(visit, meeting, motion),
  ]
}

function wordingLinks({ texts }: Visit, meeting: Proceedings, motion: Motion | undefined): Content {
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

function motionList({ texts }: Visit, { motions, uuids }: Proceedings): Content {
  const t = texts.meeting
  const rows = motions.map(({ record: { draft }, stage }) => {
    const page = stage === 'decided' ? 'result' : 'changes'
    return rowLink(linkTo(page, { election: draft.uuid }), foreign(draft.name), t.stages[stage])
  })
  return [
    heading(t.used({ count: motions.length, most: uuids.length })),
    rows.length > 0 && list(rows, 'tasks'),
  ]
}

async function moreLinks(visit: Visit, meeting: Proceedings): Promise<Content> {
  const { texts, folder } = visit
  const t = texts.meeting
  const { keys, rolls } = keptFor(visit, meeting)
  const { letters } = await folderOf(visit, meeting).journal.read()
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

async function take(visit: Visit, meeting: Proceedings, sent: Form): Promise<Answer> {
  const { texts } = visit
  const does = sent.text('does')
  if (does === 'sign' || does === 'open' || does === 'close' || does === 'cancel')
    return acting(visit, meeting, () => act(visit, meeting, does, sent))
  if (does === 'lock') lock(visit, meeting)
  if (does === 'unlock' && !(await unlock(visit, meeting, sent.exact('passphrase'))))
    return screenOf(visit, meeting, { passphrase: texts.errors['passphrase-wrong'] })
  if (
    does === 'bring' &&
    !(await bringRolls(visit, meeting, (await sent.file('motions'))?.bytes ?? new Uint8Array()))
  )
    return screenOf(visit, meeting, { motions: texts.errors['motions-unfit'] })
  return { goTo: linkIn(meeting, 'meeting') }
}

/** Acts on the motion that the form names, because the registrar has seen that one. */
async function act(
  visit: Visit,
  meeting: Proceedings,
  does: 'sign' | 'open' | 'close' | 'cancel',
  sent: Form,
): Promise<unknown> {
  const seat = await seatOf(visit, meeting, 'registrar')
  const motion = motionOnFloor(seat.meeting, Number(sent.text('number')))
  const reason = sent.exact('reason') || visit.texts.meeting.reasons.usual
  if (does === 'close' || does === 'cancel') return requestOnMotion(seat, motion.record, does, reason)
  const rolls = await rollsOf(visit, meeting)
  if (rolls === undefined) throw new OfficeError('motions-unfit', `this desk lacks ${MOTIONS_FILE}`)
  return does === 'sign' ? signMotion(seat, rolls, motion) : startMotion(seat, rolls, motion, reason)
}

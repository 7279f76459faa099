/**
 * The page for the list of people who have voted. The law requires such a list for some elections. Only a
 * registrar can make the list. The clerk must give a reason for making it, and set a day for deleting it. The
 * desk reminds the clerk on that day.
 */

import { hasCountBegun } from '../../../../core/ledger/record/status.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { VOTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { readList } from '../../../office/importing/tables/read.ts'
import { attendanceWorkbook } from '../../../office/register/turnout/attendance.ts'
import { valueIn } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { fetchParticipation } from '../../model/paper/boxes.ts'
import { registerOf } from '../../model/paper/people.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { contestDay } from '../../store/afterwards.ts'
import {
  attendanceFile,
  attendancePath,
  deleteAttendance,
  isDue,
  loadDeletionDay,
  makeAttendance,
} from '../../store/attendance.ts'
import { electionPage, type FormOutcome, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, block, facts, heading, lead, linkButton, paragraph, table } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { electionForm, field } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { messageScreen, submitRow } from '../frame/patterns.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { drawFinality, sideButton } from '../parts.ts'
import { timeText } from '../phrases.ts'
import { checkForm, redrawing } from '../refusals.ts'
import { showPrintout } from './paper-forms.ts'

export const attendancePage: DeskPage = electionPage({
  path: 'attendance',
  show: showAttendance,
  actions: { destroy },
  submit: redrawing(makeList, showAttendance),
})

/**
 * Downloads the list of people who have voted as a spreadsheet. With the parameter `print`, shows the list
 * for printing.
 */
export const attendanceFilePage: DeskPage = electionPage({
  path: 'attendance-file',
  show: showList,
})

async function showList(request: DeskPageRequest, { name, folder }: DeskElection): Promise<PageResponse> {
  if ((await loadDeletionDay(folder)) === undefined) return unknownElection(request)
  const content = await readInput(attendancePath(folder), VOTERS_BYTES_MAX)
  if (request.query.print === undefined) return savedFile('who-voted.xlsx', content, 'xlsx')

  const t = request.texts.attendance
  const [head, ...rows] = valueIn(readList(content))?.sheets[0]?.rows ?? []
  const { reason, until } = await attendanceFile(folder).read()
  const columns = head?.cells ?? []
  const printout = block({ class: 'printout', id: 'attendance' }, [
    heading([t.title, ': ', userText(name)]),
    facts([[t.reason, userText(reason)]]),
    lead(t.deleteOn({ day: formatOf(request.texts).day(until) })),
    table({ columns, rows: rows.map(({ cells }) => columns.map((_, i) => userText(cells[i] ?? ''))) }),
  ])
  return showPrintout(t.print, printout)
}

async function showAttendance(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, folder, snapshot } = election
  const t = texts.attendance
  const common = { title: t.title, errors }
  const until = await loadDeletionDay(folder)

  const { reason, deletedAt } = await attendanceFile(folder).read()

  if (until !== undefined) {
    const { result, places } = texts.afterwards
    const when = isDue(until, request.now)
    const body = [
      facts([
        [t.reason, userText(reason)],
        [t.until, formatOf(texts).day(until)],
      ]),
      actions(
        linkButton(linkTo('attendance-file', uuid, { print: 1 }), t.print, 'secondary'),
        sideButton('attendance-file', uuid, result.saveTable),
      ),
      paragraph(t.copies),
      electionForm('attendance', uuid, [
        drawFinality(texts),
        submitRow(places.attendance.destroy, 'destroy', when ? undefined : 'secondary'),
      ]),
    ]
    const notices = [{ rank: 'act', when, deadline: Date.parse(until), content: paragraph(t.isDue) }] as const
    return { ...common, notices, statesDeadline: true, body }
  }

  if (!hasCountBegun(snapshot.slowest)) return messageScreen(common, texts.elections.obstacles['not-closed'])
  const gone = deletedAt !== undefined && paragraph(texts.deletedOn({ time: timeText(texts, deletedAt) }))
  if (!isRegistrar(snapshot) || (await registerOf(election)) === undefined)
    return { ...common, body: [gone, paragraph(t.noRegister)] }

  const drawField = (name: 'reason' | 'until', type: 'text' | 'date', preset: string): Html => {
    const value = form?.text(name) ?? preset
    return field({ name, label: t[`${name}Field`], hint: t[`${name}Hint`], type, value }, errors)
  }
  return {
    ...common,
    notices: [{ rank: 'know', content: paragraph(t.danger) }],
    body: [
      gone,
      paragraph(t.story),
      electionForm('attendance', uuid, [
        drawField('reason', 'text', ''),
        drawField('until', 'date', contestDay({}, snapshot.slowest!)),
        await unlockField(request, 'registrar', errors),
        submitRow(t.make, 'make'),
      ]),
    ],
  }
}

async function destroy({ now }: DeskPageRequest, { folder }: DeskElection): Promise<undefined> {
  if ((await loadDeletionDay(folder)) !== undefined) await deleteAttendance(folder, now)
}

async function makeList(request: DeskPageRequest, election: DeskElection, form: SubmittedForm): FormOutcome {
  const { texts, network, work, now } = request
  const { uuid, folder, snapshot } = election
  const t = texts.attendance
  const mayMake = hasCountBegun(snapshot.slowest) && isRegistrar(snapshot) && (await registerOf(election))
  if (!mayMake || (await loadDeletionDay(folder)) !== undefined) return undefined

  const reason = form.text('reason')
  const until = form.text('until')
  const opened = await unlocked(request, 'registrar', form)
  checkForm({
    reason: reason === '' && t.noReason,
    until: !(/^\d{4}-\d\d-\d\d$/.test(until) && Date.parse(until) > now) && t.noDay,
    ...('errors' in opened && opened.errors),
  })

  const client = await network!.client()
  const { voters, voting } = texts
  const words = { name: voters.name, number: voters.id, email: voters.email, way: t.wayColumn, ways: voting }
  await work.begin(linkTo('attendance', uuid), (reporter) =>
    makeAttendance(folder, { reason, until }, async () =>
      attendanceWorkbook(await fetchParticipation(client, election, reporter), words),
    ),
  )
  return undefined
}

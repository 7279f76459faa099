/**
 * The page for the list of people who have voted. The law requires such a list for some elections. Only a
 * registrar can make the list. The clerk must give a reason for making it, and set a day for deleting it. The
 * desk reminds the clerk on that day.
 */

import { hasCountBegun } from '../../../core/ledger/index.ts'
import { LANGUAGES } from '../../locales/index.ts'
import { foreign, type Html, html, pageHead } from '../../office/html.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { readList } from '../../office/reading/read.ts'
import { BASE_STYLE } from '../../office/report/style.ts'
import { writeAttendance } from '../../office/voters/attendance.ts'
import { contestDay } from '../afterwards/journal.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  facts,
  linkButton,
  NEW_TAB,
  panel,
  paragraph,
  reminder,
  stack,
  table,
} from '../frame/components.ts'
import { button, electionForm, field, passphraseField } from '../frame/fields.ts'
import { finalNote } from '../frame/final.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase } from '../keys/offices.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { isRegistrar } from '../tasks/task.ts'
import {
  attendanceFile,
  attendanceUntil,
  deleteAttendance,
  isDue,
  makeAttendance,
} from './attendance-file.ts'
import { registerOf } from './people.ts'

export const attendancePage: Page = electionPage({
  path: 'attendance',
  show: screenOf,
  actions: { destroy },
  take: make,
})

/**
 * Downloads the list of people who have voted as a spreadsheet. With the parameter `print`, shows the list
 * for printing.
 */
export const attendanceFilePage: Page = electionPage({
  path: 'attendance-file',
  show: async (visit, election) => {
    const { query, folder: desk } = visit
    if ((await attendanceUntil(election.folder)) === undefined) return unknownElection(visit)
    const content = await desk.read(VOTERS_BYTES_MAX, 'elections', election.uuid, 'who-voted.xlsx')
    if (query.print === undefined)
      return {
        content,
        type: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
        saveAs: 'who-voted.xlsx',
      }
    return {
      content: await printed(visit, election, content),
      type: 'text/html; charset=utf-8',
      policy: "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; frame-ancestors 'none'",
    }
  },
})

const PRINT_STYLE = `${BASE_STYLE}@page { margin: 18mm 16mm }
h1 { font-size: 16pt } table { width: 100%; border-collapse: collapse }
th, td { text-align: start; padding: .3em .7em .3em 0; border-bottom: .5pt solid #999;
  overflow-wrap: anywhere }
thead th { border-bottom: 1pt solid #111 } tr { break-inside: avoid }
`

async function printed({ texts }: Visit, { name, folder }: ElectionVisit, list: Uint8Array): Promise<string> {
  const t = texts.attendance
  const read = readList(list)
  const [head, ...rows] = read.ok ? (read.value.sheets[0]?.rows ?? []) : []
  const { reason, until } = await attendanceFile(folder).read()
  const columns = head?.cells ?? []
  const content = stack([
    html`<h1>${t.title}: ${foreign(name)}</h1>`,
    paragraph(html`${t.reason}: ${foreign(reason)}`),
    paragraph(html`<strong>${t.deleteOn({ day: formatOf(texts).day(until) })}</strong>`),
    table({ columns, rows: rows.map(({ cells }) => columns.map((_, i) => foreign(cells[i] ?? ''))) }),
  ])
  const { direction } = LANGUAGES[texts.tag]
  return html`${pageHead({ language: texts.tag, direction, title: t.title, style: PRINT_STYLE })}
<body><main>${content}</main></body></html>
`.text
}

async function screenOf(
  visit: Visit,
  election: ElectionVisit,
  mistakes: Mistakes = {},
  sent?: Form,
): Promise<Screen> {
  const { texts } = visit
  const { uuid, folder, situation } = election
  const t = texts.attendance
  const common = { title: t.title, mistakes }
  const report = workReport(visit, linkTo('attendance', { election: uuid }))
  const until = await attendanceUntil(folder)
  if (until !== undefined) return { ...common, body: [report, await madeHtml(visit, election, until)] }
  const record = situation.election?.record
  if (record === undefined || !hasCountBegun(record)) return { ...common, body: panel(t.notYet) }
  const { deletedAt } = await attendanceFile(folder).read()
  const gone =
    deletedAt === undefined ? undefined : paragraph(t.deletedOn({ time: formatOf(texts).time(deletedAt) }))
  if (!isRegistrar(situation) || (await registerOf(election)) === undefined)
    return { ...common, body: [gone, panel(t.noRegister)] }
  return {
    ...common,
    body: [
      report,
      gone,
      paragraph(t.story),
      panel(t.danger),
      electionForm('attendance', uuid, [
        field(
          { name: 'reason', label: t.reasonField, hint: t.reasonHint, value: sent?.text('reason') ?? '' },
          mistakes,
        ),
        field(
          {
            name: 'until',
            label: t.untilField,
            hint: t.untilHint,
            type: 'date',
            value: sent?.text('until') ?? contestDay({ version: 1, destroyed: {} }, record),
          },
          mistakes,
        ),
        passphraseField(texts, 'registrar', mistakes, 'never'),
        actions(button(t.make, 'make')),
      ]),
    ],
  }
}

async function madeHtml(
  { texts, now }: Visit,
  { uuid, folder }: ElectionVisit,
  until: string,
): Promise<Html> {
  const t = texts.attendance
  const { reason } = await attendanceFile(folder).read()
  const day = formatOf(texts).day(until)
  return stack([
    isDue(until, now) && reminder(t.isDue),
    facts([
      [t.reason, foreign(reason)],
      [t.until, day],
    ]),
    paragraph(
      stack([
        linkButton(linkTo('attendance-file', { election: uuid, print: 1 }), t.print, 'secondary', NEW_TAB),
        linkButton(linkTo('attendance-file', { election: uuid }), t.save, 'secondary'),
      ]),
    ),
    paragraph(t.copies),
    electionForm('attendance', uuid, [
      finalNote(texts),
      actions(button(t.destroy, 'destroy', isDue(until, now) ? undefined : 'secondary')),
    ]),
  ])
}

async function destroy({ now }: Visit, { folder }: ElectionVisit): Promise<undefined> {
  if ((await attendanceUntil(folder)) !== undefined) await deleteAttendance(folder, now)
}

async function make(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { texts, folder: desk, network, work, now } = visit
  const { uuid, folder, situation } = election
  const t = texts.attendance
  const place = linkTo('attendance', { election: uuid })
  const isThere = (await attendanceUntil(folder)) !== undefined
  const register = await registerOf(election)
  const mayMake = hasCountBegun(situation.election?.record) && isRegistrar(situation)
  if (isThere || register === undefined || !mayMake) return { goTo: place }
  const [reason, until] = [sent.text('reason'), sent.text('until')]
  const mistakes = {
    ...(reason === '' && { reason: t.noReason }),
    ...((!/^\d{4}-\d\d-\d\d$/.test(until) || !(Date.parse(until) > now)) && { until: t.noDay }),
    ...(!(await isPassphrase(desk, 'registrar', sent.exact('passphrase'))) && {
      passphrase: texts.errors['passphrase-wrong'],
    }),
  } as Mistakes
  if (Object.keys(mistakes).length > 0) return screenOf(visit, election, mistakes, sent)
  await work.begin(place, (prompter) =>
    makeAttendance(folder, { reason, until }, (out) =>
      writeAttendance(uuid, { ...network!.options, register, out }, prompter, t.table),
    ),
  )
  return { goTo: place }
}

/** The page "Change plans": the waiting requests, the changes that are possible, and those that were made. */
import { type ChangeWords, courseLines, madeText, standstillLines } from '../../../../client/changes/index.ts'
import {
  type ElectionRecord,
  isBeforeClosing,
  isVoid,
  madeChanges,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { type Html, userText } from '../../../office/html.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import { ACTS, isChangeable, subjectsOf } from '../../model/changes/acts.ts'
import { type DeskElection, whyNoRecord } from '../../model/situation.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { electionPage } from '../elections/election-page.ts'
import {
  heading,
  largePanel,
  link,
  list,
  panel,
  paragraph,
  stack,
  subheading,
  withDetailBelow,
} from '../frame/components.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type Page, type PageRequest, type Screen } from '../page.ts'
import { copyHtml } from './copy.ts'
import { changeWords, provisionsHtml } from './parts.ts'
import { requestHtml, requestsIn } from './request.ts'
import { scopeOf } from './scope.ts'

export const changesPage: Page = electionPage({ path: 'changes', show })

async function show(request: PageRequest, election: DeskElection): Promise<Screen> {
  const { texts, now } = request
  const { uuid, name, situation } = election
  const t = texts.plans
  const { record } = election.reading.value ?? {}
  if (record === undefined) return { title: t.title, body: panel(whyNoRecord(request, election)) }
  const scope = await scopeOf(request, election)
  const words = await changeWords(texts, record)
  const requests = [...requestsIn(scope, now).values()].map((one) =>
    requestHtml(request, election, words, one),
  )
  const offers = ACTS.filter((act) => subjectsOf(act, scope, situation).length > 0).map((act) =>
    link(linkTo('change', { election: uuid, act }), t.acts[act].name),
  )
  const isLive = isChangeable(record, now)
  if (
    isLive &&
    isRegistrar(situation) &&
    record.roll &&
    provisionsOf(record).spares &&
    isBeforeClosing(record)
  )
    offers.unshift(link(linkTo('spares', { election: uuid }), t.voters))
  const changed = scope.all.filter((one) => madeChanges(one).length > 0)
  const standstills = standstillLines(record, words)
  return {
    title: t.title,
    body: [
      paragraph(userText(name)),
      workReport(request, linkTo('changes', { election: uuid })),
      await courseHtml(request, record),
      requests.length > 0 && [heading(t.requests), requests],
      offers.length > 0 && [heading(t.offers), list(offers, 'tasks')],
      isVoid(record)
        ? await copyHtml(request, election, record)
        : offers.length === 0 && paragraph(t.nothing),
      changed.length > 0 && heading(words.changes.headings.history),
      changed.map((one) => [
        scope.all.length > 1 && subheading(userText(one.draft.name)),
        historyHtml(request, election, one, words),
      ]),
      standstills.length > 0 && [heading(words.changes.headings.standstills), list(standstills)],
      isLive && (await provisionsHtml(texts, record)),
    ],
  }
}

/** Says whether an election is cancelled, has another closing, or is on hold. */
export async function courseHtml({ texts }: PageRequest, record: ElectionRecord): Promise<Html> {
  const lines = courseLines(record, await changeWords(texts, record))
  return stack(lines.length > 0 && largePanel(lines.map((line) => paragraph(lineHtml(line)))))
}

function historyHtml(
  { texts }: PageRequest,
  { situation }: DeskElection,
  record: ElectionRecord,
  words: ChangeWords,
): Html {
  const rows = madeChanges(record).map((made) => {
    const names = words.format.names(made.signers.map((i) => situation.nameOf(record.draft.registrars[i]!)))
    const line = lineHtml(madeText(made, record.draft, words))
    return names === '' ? line : withDetailBelow(line, `${texts.plans.signedBy}: ${names}`)
  })
  return list(rows, 'rows')
}

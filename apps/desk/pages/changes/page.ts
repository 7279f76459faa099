/** The page "Change plans": the waiting requests, the changes that are possible, and those that were made. */

import { type ChangeWords, courseLines, madeText, standstillLines } from '../../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../../client/index.ts'
import { type ElectionRecord, isVoid, madeChanges } from '../../../../core/ledger/index.ts'
import { type Html, userText } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { lineHtml } from '../../../office/output/report/custody.ts'
import { reopeningProblems } from '../../../office/plans/ending/release.ts'
import { takesVoterChanges } from '../../../office/plans/voters/code-change.ts'
import { requestsOf } from '../../../office/reading/chain/requests.ts'
import { registrarNames } from '../../../office/reading/chain/standing.ts'
import { ACTS, type Act, endingOf, scopeAt, subjectsOf } from '../../model/changes/acts.ts'
import { type DeskElection, whyNoRecord } from '../../model/situation.ts'
import { awaitsTotals, hasTooFewBallots } from '../../model/tasks/ending.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { electionPage } from '../elections/election-page.ts'
import { details, heading, link, list, paragraph, stack, withDetailBelow } from '../frame/components.ts'
import { linkTo, type Page, type PageRequest, type Screen } from '../page.ts'
import { copyHtml } from './copy.ts'
import { changeWords } from './parts.ts'
import { requestHtml, requestsIn } from './request.ts'

export const changesPage: Page = electionPage({ path: 'changes', show })

async function show(request: PageRequest, election: DeskElection): Promise<Screen> {
  const { texts, now } = request
  const { uuid, situation } = election
  const t = texts.plans
  const { record } = election.slowest ?? {}
  if (record === undefined) return { title: t.title, body: paragraph(whyNoRecord(request, election)) }
  const scope = await scopeAt(request, election)
  const words = await changeWords(texts, record)
  const requests = [...requestsIn(scope, now).values()].map((one) =>
    requestHtml(request, election, words, one),
  )
  const needless = endingOf(scope, situation) === 'draft' ? 'cancel' : 'draft'
  const offers = (Object.keys(ACTS) as Act[])
    .filter((act) => act !== needless && subjectsOf(act, scope, situation).length > 0)
    .map((act) => link(linkTo('change', { election: uuid, act }), t.acts[act]))
  if (isRegistrar(situation) && scope.own.some(takesVoterChanges))
    offers.unshift(link(linkTo('spares', { election: uuid }), texts.spares.title))
  if (isRegistrar(situation) && awaitsTotals(record))
    offers.push(link(linkTo('totals', { election: uuid }), texts.elections.tasks.totals))
  if (requestsOf(scope.own, now).some(({ kind }) => kind === 'release') && isRegistrar(situation))
    offers.push(link(linkTo('release', { election: uuid }), texts.elections.tasks.release))
  const offices = await request.network!.knownOffices()
  const history = scope.all
    .filter((one) => madeChanges(one).length > 0)
    .map((one) => [
      scope.all.length > 1 && paragraph(userText(one.draft.name)),
      historyHtml(request, offices, one, words),
    ])
  const standstills = standstillLines(record, words)
  return {
    title: t.title,
    body: [
      await courseHtml(request, scope.own.find(hasTooFewBallots) ?? record),
      reopeningProblems(scope.all, now).map(({ message }) => paragraph(textOf(message, texts.tag))),
      requests.length > 0 && [heading(t.requests), requests],
      offers.length > 0 && [heading(t.offers), list(offers, 'tasks')],
      isVoid(record)
        ? await copyHtml(request, election, record)
        : offers.length === 0 && paragraph(t.nothing),
      history.length > 0 && details(words.changes.headings.history, history),
      standstills.length > 0 && details(words.changes.headings.standstills, list(standstills)),
    ],
  }
}

/** Says whether an election is cancelled, has failed, has another closing, or why its count waits. */
export async function courseHtml({ texts }: PageRequest, record: ElectionRecord): Promise<Html> {
  const lines = courseLines(record, await changeWords(texts, record))
  return stack(lines.map((line) => paragraph(lineHtml(line))))
}

function historyHtml(
  { texts }: PageRequest,
  offices: CertifiedGenesis,
  record: ElectionRecord,
  words: ChangeWords,
): Html {
  const rows = madeChanges(record).map((made) => {
    const names = words.format.names(registrarNames(record, made.signers, offices, made.time))
    const line = lineHtml(madeText(made, record.draft, words))
    return names === '' ? line : withDetailBelow(line, `${texts.signing.signed}: ${names}`)
  })
  return list(rows, 'rows')
}

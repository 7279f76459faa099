/** The page on which registrars compare ballots and voters, and release the count. */

import { reconciliationView, waitLines } from '../../../../client/changes/index.ts'
import { reconciliationOf } from '../../../../client/index.ts'
import {
  awaitsCount,
  type ElectionRecord,
  hasCountBegun,
  isVoid,
  seatOf,
} from '../../../../core/ledger/index.ts'
import { idOf } from '../../../office/changes/standing.ts'
import { planRelease, readOriginals } from '../../../office/ending/release.ts'
import { userText } from '../../../office/html.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import { planSignature } from '../../../office/requests/cosign.ts'
import { requestsOf } from '../../../office/requests/requests.ts'
import { familyAt } from '../../model/ending.ts'
import { lapsedIn } from '../../model/paper/late.ts'
import { isOwnTurn } from '../../model/paper/status.ts'
import { type DeskElection, loadElection, whyNoRecord } from '../../model/situation.ts'
import { votersHomeOf } from '../../model/spares.ts'
import { findTask } from '../../model/tasks/index.ts'
import { changeWords } from '../changes/parts.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import { type Content, details, facts, link, linkButton, paragraph, reminder } from '../frame/components.ts'
import { signingPage } from '../frame/signing.ts'
import { linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { lapsedHtml } from '../polling/retract.ts'
import { askedFor, signedHtml, signingAt } from './parts.ts'

export const releasePage: Page = electionPage({
  path: 'release',
  show: answer,
  submit: answer,
  readsAnew: true,
})

async function answer(request: PageRequest, election: DeskElection, form?: Form): Promise<PageResponse> {
  const { texts, network, now } = request
  const { uuid, slowest, situation } = election
  const title = texts.elections.tasks.release
  if (slowest === undefined) return { title, body: paragraph(whyNoRecord(request, election)) }
  const family = await familyAt(request, election)
  const { registrar: publicKey } = situation
  const due = requestsOf(family.all, now).filter(({ kind }) => kind === 'release')
  if (publicKey === undefined || !due.some(({ record }) => seatOf(record, publicKey) >= 0))
    return { title, body: await standingHtml(request, election, family.all) }
  const asked = askedFor('release', family.all, election)
  const [open] = asked.open
  if (!open && asked.signed.length > 0) return { title, body: await signedHtml(request, election, asked) }
  const closed = family.all.filter(awaitsCount)
  const obstacle = await strikesHtml(request, closed)
  if (obstacle) return { title, body: obstacle }
  const options = { now, originals: await readOriginals((await network!.connection()).client, closed) }
  const plan = open
    ? planSignature(family, idOf(open[0]!), { publicKey }, options)
    : planRelease(closed, { publicKey }, options)
  const records = plan.requests.map(({ record }) => record)
  const hasPaper = situation.files.allowsPaper !== false
  return signingPage(
    request,
    {
      ...signingAt('release', election, plan),
      title,
      summary: [
        await figuresHtml(request, records, plan.problems.length === 0),
        paragraph(texts.ending.release({ hasPaper })),
      ],
      more: hasPaper && paragraph(link(linkTo('paper', { election: uuid }), texts.elections.tasks.paper)),
      button: title,
    },
    form,
  )
}

/** Leads to the strikes that this registrar must still sign; undefined if there are none. */
async function strikesHtml(request: PageRequest, records: readonly ElectionRecord[]): Promise<Content> {
  const { texts } = request
  for (const id of new Set(await Promise.all(records.map((one) => votersHomeOf(request, one))))) {
    const home = await loadElection(request, id)
    if (home === undefined) continue
    const toPaper = linkButton(linkTo('paper', { election: id }), texts.elections.tasks.paper)
    if (isOwnTurn(home.situation.files.paper))
      return [paragraph(texts.elections.obstacles['not-struck']), paragraph(toPaper)]
    if ((await lapsedIn(request, home)).length > 0) return lapsedHtml(texts, id)
  }
  return undefined
}

/** Draws the reconciliation. Those of more than two elections are folded, but not their doubts. */
async function figuresHtml(
  { texts }: PageRequest,
  records: readonly ElectionRecord[],
  showsDoubts = true,
): Promise<Content> {
  const words = await changeWords(texts, records[0]!)
  const views = records.map((record) => reconciliationView(reconciliationOf(record), words))
  const doubts = views.flatMap(({ doubts }, i) =>
    doubts.map((doubt) => (records.length > 1 ? `${words.name(records[i]!.draft.name)}: ${doubt}` : doubt)),
  )
  const tables = views.map(({ rows }) => facts(rows.map(({ label, value }) => [label, value])))
  return [
    records.length === 1
      ? tables
      : tables.map((table, i) => details(userText(records[i]!.draft.name), table, records.length === 2)),
    doubts.length > 0 && (showsDoubts ? reminder : paragraph)(lineHtml(doubts.join(' '))),
  ]
}

/** Says why there is nothing to sign. */
async function standingHtml(
  request: PageRequest,
  { uuid, slowest, situation }: DeskElection,
  all: readonly ElectionRecord[],
): Promise<Content> {
  const { texts } = request
  const { record } = slowest!
  const lines = waitLines(all.find(awaitsCount) ?? record, await changeWords(texts, record))
  const obstacle = findTask(situation, 'release')?.obstacle ?? (isVoid(record) ? 'abandoned' : 'not-closed')
  if (lines.length === 0 && !all.some(hasCountBegun)) return paragraph(texts.elections.obstacles[obstacle])
  return [
    (lines.length > 0 ? lines : [texts.ending.begun]).map((line) => paragraph(line)),
    paragraph(linkButton(linkTo('election', { election: uuid }), texts.continue)),
  ]
}

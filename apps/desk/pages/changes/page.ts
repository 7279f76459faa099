/** The page "Changes and corrections": the waiting requests, the changes that are possible, and those that were made. */

import { madeText, outageLines } from '../../../../client/changes/lines.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { lacksRequiredPaperTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { latestCountStartOf, madeChanges, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import { awaitsCount, hasEndedWithoutResult, isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { takesVoterChanges } from '../../../office/acts/code-change/code-change.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { awaitsTotals } from '../../../office/acts/release/release.ts'
import { CHANGE_ACTS, reopeningProblems } from '../../../office/acts/requests/changes.ts'
import { affectedBy, selectedRecords } from '../../../office/acts/requests/subjects.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { recordsIn } from '../../../office/network/queries/records.ts'
import { registrarNames } from '../../../office/network/queries/request-status.ts'
import { requestsOf } from '../../../office/network/queries/requests.ts'
import { readGroupAt } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { loadVote } from '../../model/vote.ts'
import { electionPage } from '../elections/election-page.ts'
import { correctionsHtml, papersHtml } from '../elections/papers.ts'
import { shortageChoices, waitHtml } from '../elections/standing.ts'
import { taskLink } from '../elections/task-parts.ts'
import {
  details,
  heading,
  link,
  list,
  type PageContent,
  paragraph,
  withDetailBelow,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { linkToPage, messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { actName, recordName } from '../phrases.ts'
import { copyHtml } from './copy.ts'
import { courseHtml, loadChangeLocale } from './parts.ts'
import { requestHtml, requestsIn } from './request.ts'

export const changesPage: DeskPage = electionPage({ path: 'changes', show })

async function show(request: DeskPageRequest, election: DeskElection): Promise<DeskScreen> {
  const { texts, now } = request
  const { uuid, snapshot } = election
  const t = texts.plans
  const { record } = election.slowest ?? {}
  if (record === undefined) return messageScreen(t.title, whyNoRecord(request, election))

  const group = await readGroupAt(request, election)
  const records = recordsIn(affectedBy('close', group, now))
  const selected = group.kind === 'meeting' ? records : selectedRecords(group)
  const words = await loadChangeLocale(texts, record)
  // A change of one voter has another id on each ballot paper.
  const wholes = groupBy(requestsIn(records, now), ([id, [first]]) =>
    first!.whole ? toHex(first!.whole.id) : id,
  )
  const requests = Array.from(wholes.values(), (parts) =>
    requestHtml(
      request,
      election,
      words,
      parts.flatMap(([, parts]) => parts),
    ),
  )

  const offered = CHANGE_ACTS.filter(
    (act) => act !== 'correct' && act !== 'reopen' && findOffer(act, group, snapshot).ok,
  )
  // The withdrawal of a draft needs fewer signatures than its cancellation.
  const offers: PageContent[] = without(offered, offered.includes('draft') ? ['cancel'] : []).map((act) =>
    link(linkTo('change', uuid, { act }), actName(texts, act)),
  )
  if (isRegistrar(snapshot) && selected.some(takesVoterChanges))
    offers.unshift(linkToPage('spares', uuid, texts.spares.title))
  offers.unshift(...shortageChoices(texts, election, group).map(([address, name]) => link(address, name)))
  if (isRegistrar(snapshot) && awaitsTotals(record)) offers.push(taskLink(texts, 'totals', uuid))
  if (requestsOf(selected, now).some(({ kind }) => kind === 'release') && isRegistrar(snapshot))
    offers.push(taskLink(texts, 'release', uuid))
  const correction = correctionsHtml(request, election, (await loadVote(request, uuid))?.corrections)
  if (correction) offers.push(correction)

  const { earliest = Infinity, leastVoters = 0 } = provisionsOf(record).closing ?? {}
  if (
    !isRoster(record) &&
    isBeforeClosing(record) &&
    earliest < record.draft.closesAt &&
    record.voted < leastVoters
  )
    offers.push(withDetailBelow(actName(texts, 'close'), texts.meeting.tooFew({ count: leastVoters })))

  const offices = await request.network!.knownOffices()
  const history = records
    .filter((member) => madeChanges(member).length > 0)
    .map((member) => [
      records.length > 1 && paragraph(recordName(member)),
      historyHtml(request, offices, member, words),
    ])
  const outages = outageLines(record, words)

  return {
    title: t.title,
    statesDeadline: latestCountStartOf(record) !== undefined,
    body: [
      awaitsCount(record) ? await waitHtml(request, election, record) : await courseHtml(request, record),
      records.some(lacksRequiredPaperTotals) &&
        reopeningProblems(records, now).map(({ message }) => drawMessage(texts, message)),
      requests.length > 0 && [heading(t.requests), requests],
      listBelow(heading(t.offers), offers, 'rows'),
      hasEndedWithoutResult(record)
        ? await copyHtml(request, election, record)
        : offers.length === 0 && paragraph(t.nothing),
      await papersHtml(request, election),
      history.length > 0 && details(words.changes.headings.history, history),
      outages.length > 0 && details(words.changes.headings.outages, list(outages)),
    ],
  }
}

function historyHtml(
  { texts }: DeskPageRequest,
  offices: CertifiedGenesis,
  record: ElectionRecord,
  words: ChangeLocale,
): Html {
  const rows = madeChanges(record).map((made) => {
    const names = words.format.names(registrarNames(record, made.signers, offices, made.time))
    const line = lineHtml(madeText(made, record, words))
    return names === ''
      ? line
      : withDetailBelow(line, `${translate(say.signing.signed, texts.tag)}: ${names}`)
  })
  return list(rows, 'rows')
}

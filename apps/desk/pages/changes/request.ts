/** The requests that lack signatures, and the page on which a registrar signs one or retracts. */

import { changeText } from '../../../../client/changes/lines.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import { currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { isVoterChange } from '../../../../core/ledger/changes/allowed.ts'
import { isPlanChange } from '../../../../core/ledger/record/changes-ssz.ts'
import { registrarSeatOf, registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { isSameRegistrarAct } from '../../../../core/ledger/record/requests-ssz.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { narrowToRequest } from '../../../office/acts/cosign.ts'
import { type AnyPlan, planCosigning, planRetraction } from '../../../office/acts/requests/plan.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { isFailure } from '../../../office/base/error.ts'
import { type Html, html, listed } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { describeDecisions } from '../../../office/network/queries/later-decisions.ts'
import {
  type AnyStatus,
  awaitedBy,
  dormantRequests,
  idOf,
  lapsesAt,
  waitingActs,
} from '../../../office/network/queries/request-status.ts'
import { readGroupAt } from '../../model/ending.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { findMissedRevocations } from '../../model/paper/carried.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import type { ElectionSnapshot } from '../../model/tasks/task.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { list, paragraph, remark, sheet, subheading } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { buttonParagraph, foldedText } from '../parts.ts'
import { timeText } from '../phrases.ts'
import { changeSigningPage } from './signing.ts'

/** The acts whose figures only a page of their own can show. */
const PAGE_OF_ACT = {
  totals: 'totals',
  release: 'release',
  declare: 'declare',
  succeed: 'successor',
  dispose: 'disposal',
} as const

export const requestPage: DeskPage = actPage('request', answerRequest, ['changes'])

/** Returns each signed request by its id, with its state in every election that has it. */
export function requestsIn(
  records: readonly ElectionRecord[],
  now: number,
): ReadonlyMap<string, readonly AnyStatus[]> {
  return groupBy([...waitingActs(records, now), ...dormantRequests(records, now)], idOf)
}

/** Returns the elections in which this clerk can sign a request, or retract from it. */
function selectOpen(
  does: 'sign' | 'retract',
  outcomes: readonly AnyStatus[],
  { registrar }: ElectionSnapshot,
): readonly AnyStatus[] {
  return outcomes.filter((outcome) => {
    const seat = registrar ? registrarSeatOf(outcome.record, registrar) : -1
    return (does === 'sign' ? awaitedBy(outcome) : outcome.signers).includes(seat)
  })
}

/** Draws a request with its signers, and with what this clerk can do about it. */
export function requestHtml(
  { texts }: DeskPageRequest,
  { uuid, name, snapshot }: DeskElection,
  words: ChangeLocale,
  outcomes: readonly AnyStatus[],
): Html {
  const t = texts.plans
  const { askThem, awaits } = texts.elections
  const first = outcomes[0]!
  const { record, request: asked, signers, missing, outdatedBy } = first
  const id = idOf(first)
  const namesOf = (some: readonly number[]): string =>
    words.format.names(some.map((i) => snapshot.nameOf(registrarsOf(record)[i]!)))
  const awaited = awaitedBy(first)
  const until = timeText(texts, lapsesAt(first))
  const waiting = { names: namesOf(awaited), needed: missing, isSome: missing < awaited.length, until }
  const to = (does: string): string => linkTo('request', uuid, { request: id, does })

  return sheet([
    subheading(lineHtml(changeText(asked.change, record, words))),
    asked.reason !== '' && paragraph(lineHtml(words.changes.reason({ reason: words.name(asked.reason) }))),
    paragraph(html`${t.appliesTo}: ${listed(outcomes.map((outcome) => outcome.record.draft.name))}`),
    paragraph(html`${translate(say.signing.signed, texts.tag)}: ${namesOf(signers)}`),
    outdatedBy
      ? [paragraph(words.changes.outdated), list(describeDecisions(outdatedBy, words).map(lineHtml))]
      : remark(awaited.length < missing ? t.refused : awaits({ ...waiting, hasUntil: true })),
    selectOpen('sign', outcomes, snapshot).length > 0 && buttonParagraph(to('sign'), t.check),
    selectOpen('retract', outcomes, snapshot).length > 0 && [
      // The message leads to the page of changes, which an ended election lacks.
      !outdatedBy &&
        asked.change.kind !== 'dispose' &&
        foldedText(texts, `text-${id}`, askThem, t.message({ election: name, until })),
      buttonParagraph(to('retract'), t.retract, 'secondary'),
    ],
  ])
}

async function answerRequest(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid, snapshot } = election
  const t = texts.plans
  const id = form?.text('request') ?? query.request ?? ''
  const does = (form?.does ?? query.does) === 'sign' ? 'sign' : 'retract'
  const group = await readGroupAt(request, election)
  const outcomes = requestsIn(currentRecords(group), now).get(id) ?? []
  const signings = selectOpen(does, outcomes, snapshot)
  const common = { title: t[does], back: [linkTo('changes', uuid), t.title] as const }
  // The list of requests says what has outdated this one.
  if (signings.length === 0 && outcomes[0]?.outdatedBy) return goToPage('changes', uuid)
  if (signings.length === 0) return messageScreen(common, t.gone)

  const elsewhere = does === 'sign' && (await findSigningPage(request, uuid, group, signings[0]!))
  if (elsewhere) return elsewhere

  let plan: AnyPlan
  try {
    const signer = { publicKey: snapshot.registrar! }
    // The page offers the requests of all members.
    const asked = narrowToRequest({ ...group, selected: group.members.map(({ read }) => read) }, id)
    plan =
      does === 'sign' ? planCosigning(asked, id, signer) : planRetraction(currentRecords(asked), id, signer)
  } catch (error) {
    if (isFailure(error, 'change-invalid')) return { ...common, body: errorHtml(texts, error) }
    throw error
  }

  return changeSigningPage(request, election, { plan, path: 'request', fields: { request: id, does } }, form)
}

/** Leads to the page that signs a request, if that is another one. */
async function findSigningPage(
  request: DeskPageRequest,
  uuid: string,
  group: ElectionGroup,
  status: AnyStatus,
): Promise<PageResponse | undefined> {
  const {
    record,
    request: { change },
  } = status
  const home = await fetchVotersHome(request, record)
  const query = { request: idOf(status) }

  if (change.kind === 'remove') {
    // The page for spare codes would remove the voter from all ballot papers.
    const missed = await findMissedRevocations(request, (await loadElection(request, home))!)
    if (missed.some((one) => isSameRegistrarAct(one.change, change))) return goToPage('release', home)
  }
  if (change.kind === 'unstrike') return goToPage('unstrike', home, query)
  if (!isPlanChange(change))
    return goToPage(PAGE_OF_ACT[change.kind], change.kind === 'totals' ? record.draft.uuid : uuid)
  // Only the page for spare codes can show which person a request is about.
  if (isVoterChange(change)) return goToPage('spares', home, query)
  // Only the meeting's page checks that a motion's codes are still valid.
  return change.kind === 'open' && group.kind === 'meeting'
    ? goToPage('meeting', currentRecords(group)[0]!.draft.uuid)
    : undefined
}

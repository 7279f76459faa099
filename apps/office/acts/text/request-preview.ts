/** Describes the plan of a request in English, for commands and programs. */

import { reconciliationView } from '../../../../client/changes/index.ts'
import { reconciliationOf } from '../../../../client/index.ts'
import { groupBy } from '../../../../core/base/index.ts'
import {
  type ElectionRecord,
  eligibleOf,
  isSameRegistrarAct,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { count, indent, oneLine, pairs } from '../../base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../base/format/wording.ts'
import { resultText } from '../../base/terminal/result-text.ts'
import { type AnyRequested, idOf, outcomeOf, waitingActs } from '../../network/queries/request-status.ts'
import type { SigningKey, SigningSession } from '../../network/session.ts'
import type { CosigningPlan } from '../cosign.ts'
import type { DeclaredContest } from '../declaration/declaration.ts'
import { listTotals } from '../paper/view.ts'
import { type AnyPlan, hastensCount } from '../requests/plan.ts'
import { electionName, registrarIndex } from '../requests/requests.ts'
import { wordParts } from '../view.ts'
import { ENGLISH_VIEWS, partLines } from '../view-lines.ts'
import { consequenceLines, requestLines } from './changes.ts'

/** Returns the lines that a registrar reads before signing. */
export function previewLines(
  plan: AnyPlan,
  notes: readonly string[],
  { genesis, key }: SigningSession,
  wording: Wording = FOR_SCRIPTS,
): readonly string[] {
  const preview = byElection(plan.requests, (signing) => [
    ...requestLines(signing, genesis),
    plan.office === 'administrator'
      ? 'No registrar remains, so your signature makes this change.'
      : effectLine(signing, plan.requests, key),
    ...rivalLines(signing),
  ])

  const hasReason = plan.requests.some(({ request }) => request.reason !== '')
  const turnout = plan.requests.filter(hastensCount).map(({ record }) => turnoutLine(record))
  // A person has read the elections that are left out among the warnings.
  const facts = wording.isForPerson ? [...turnout, ...notes] : [...notes, ...leftOutLines(plan, wording)]
  return [preview, '', ...facts, ...(hasReason ? ['The reason stays public for ever.'] : [])]
}

/** Returns the lines that a registrar reads before taking a signature back. */
export function retractionLines({ requests }: AnyPlan, { genesis }: SigningSession): readonly string[] {
  return [...requestLines(requests[0]!, genesis), 'You are about to take your signature back.']
}

/** Returns the figures that a signature confirms, and its consequences. `id` is the id that the user named. */
export function notesOf({ requests, contests = [] }: CosigningPlan, id: string): readonly string[] {
  const figures = requests.flatMap(({ record, request: { change } }) => {
    if (change.kind === 'totals')
      return partLines(wordParts(listTotals(record, change.totals), ENGLISH_VIEWS))
    return change.kind === 'release' ? reconciliationLines(record) : []
  })
  return [...figures, ...contestLines(contests), ...consequenceLines(requests, id)]
}

/** Names the elections that a plan does not reach. */
export function leftOutLines({ leftOut }: AnyPlan, { stress }: Wording): readonly string[] {
  return leftOut.map(({ record, why }) => `${stress('Not changed')}: ${electionName(record)}: ${why}.`)
}

/** Writes lines below the name of their election. Elections with the same lines share them. */
export function byElection<T extends AnyRequested>(
  signings: readonly T[],
  linesOf: (signing: T) => readonly string[],
): string {
  return [...groupBy(signings, (signing) => indent(linesOf(signing).join('\n')))]
    .flatMap(([text, group]) => [...group.map(({ record }) => `Election ${electionName(record)}`), text])
    .join('\n')
}

function effectLine(signing: AnyRequested, signings: readonly AnyRequested[], key: SigningKey): string {
  const seat = registrarIndex(signing.record, key)
  if (seat < 0) return 'Its own registrars must sign, too.'
  if (outcomeOf(signing).signers.includes(seat)) return 'You have signed this request already.'

  const lacked = (part: AnyRequested): number =>
    outcomeOf(part).missing - Number(registrarIndex(part.record, key) >= 0)
  if (lacked(signing) > 0) return `After yours, it needs ${count(lacked(signing), 'more signature')}.`
  return signing.whole && signings.some((part) => part.whole && lacked(part) > 0)
    ? 'After yours, it waits for the registrars of its other elections.'
    : 'Your signature makes this change.'
}

function rivalLines(signing: AnyRequested): readonly string[] {
  return waitingActs([signing.record])
    .filter(
      (rival) =>
        isSameRegistrarAct(rival.request.change, signing.request.change) && idOf(rival) !== idOf(signing),
    )
    .map((rival) => `Request ${idOf(rival)} asks for the same, but its signatures count separately.`)
}

function turnoutLine(record: ElectionRecord): string {
  const eligible = eligibleOf(record)?.voters
  const share = eligible === undefined ? record.voted : `${record.voted} of ${eligible}`
  const verb = record.voted === 1 ? 'has' : 'have'
  return `${oneLine(record.draft.name)}: ${share} ${verb} voted${votersOnPaper(record) > 0 ? ' online' : ''}.`
}

function reconciliationLines(record: ElectionRecord): readonly string[] {
  const { heading, rows, doubts, lines } = reconciliationView(reconciliationOf(record), ENGLISH_CHANGES)
  const figures = pairs(rows.map(({ label, value }) => [label, value] as const))
  return [`${heading} of ${electionName(record)}`, indent([figures, ...doubts, ...lines].join('\n')), '']
}

/** Shows the results that a declaration makes final. */
function contestLines(contests: readonly DeclaredContest[]): readonly string[] {
  return contests.flatMap(({ records, decision }) => [
    records.length > 1
      ? `The result of all ${records.length} electorates`
      : `The result of ${electionName(records[0]!)}`,
    indent(resultText(decision)),
    '',
  ])
}

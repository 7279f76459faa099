/** Says how requests stand, for the terminal and as JSON. */

import { changeText } from '../../../../client/changes/lines.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { groupBy, mapValues } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { isPlanChange } from '../../../../core/ledger/record/changes-ssz.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { isDisclosureReason } from '../../../../core/ledger/record/secrecy.ts'
import type { ElectionDraft, Lot, WholeAct } from '../../../../core/ledger/types.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { localTime } from '../../base/format/local-time.ts'
import { count, indent, oneLine, toIntegers } from '../../base/format/text.ts'
import { shownPaperCounts } from '../../counting/paper/paper-figures.ts'
import { nameOf } from '../../network/party-names.ts'
import {
  type AnyRequested,
  type AnyStatus,
  agreementOn,
  awaitedBy,
  idOf,
  registrarNames,
} from '../../network/queries/request-status.ts'
import { electionName } from './faults.ts'
import { type AnyPlan, lapseRefusal } from './plan.ts'

type Names = Pick<CertifiedGenesis, 'nameOf'>

/** Says what a request asks for, and why. */
export function requestLines({ record, request }: AnyRequested, genesis: Names): readonly string[] {
  const { change, reason } = request
  return [
    changeText(change, record, ENGLISH_CHANGES),
    ...detailLines(change, record, genesis),
    ...(reason === '' ? [] : [ENGLISH_CHANGES.changes.reason({ reason })]),
  ].map(oneLine)
}

function detailLines(act: WholeAct, record: AnyRequested['record'], genesis: Names): readonly string[] {
  switch (act.kind) {
    case 'unstrike':
      return [`Voters: ${act.voters.length + act.tickets.length}`]
    case 'totals':
      return [
        act.totals ? `Paper ballots: ${act.totals.ballots}` : 'Only the registrars can read its figures.',
      ]
    case 'declare': {
      const lots = act.lots.map(
        (lot) =>
          `Lot for question ${lot.question + 1}, in the order of winning: ${namesInLot(shownDraft(record), lot).join(', ')}`,
      )
      return act.acceptsDifference ? ['It accepts the uncertain ballots.', ...lots] : lots
    }
    case 'succeed': {
      // A trustee with new keys keeps its name.
      const named = (key: Uint8Array): string =>
        `${nameOf(genesis, act.office, key)} (key ${toHex(key).slice(0, 16)})`
      return [`${named(act.joining)} takes the seat of ${named(act.leaving)}.`]
    }
    default:
      return []
  }
}

/** Reports the outcome of a plan. Elections with the same lines share them. */
export function reportLines(
  outcomes: readonly AnyStatus[],
  { act, leftOut }: AnyPlan,
  genesis: Names,
): readonly string[] {
  const groups = groupBy(outcomes, (outcome) => indent(outcomeLines(outcome, genesis).join('\n')))
  return [
    ...[...groups].flatMap(([text, group]) => [
      ...group.map(({ record }) => `Election ${electionName(record)}`),
      text,
    ]),
    ...leftOut.map(({ record, why }) => `Not changed: ${electionName(record)}: ${why}.`),
    ...(act === 'retraction' ? ['Your signature no longer counts.'] : []),
  ]
}

/** Says whether an act is made, or whose signatures it lacks. */
export function outcomeLines(outcome: AnyStatus, genesis: Names): readonly string[] {
  const { record, request, state, missing } = outcome
  const signers = oneLine(signerNames(outcome, genesis).join(', '))
  const what = isPlanChange(request.change) ? 'change' : 'request'
  if (state === 'made') return [`The ${what} is made. Signed by ${signers || 'the administrator'}.`]
  if (state === 'lapsed') return [lapseRefusal(outcome).message]

  const awaited = registrarNames(record, awaitedBy(outcome), genesis)
  const by = signers || 'registrars of its other elections'
  const first = `Not made yet. Request ${idOf(outcome)} is signed by ${by}, and expires on ${localTime(request.expiresAt)}.`
  if (missing === 0) return [first, 'It waits for the registrars of its other elections.']
  return [
    first,
    awaited.length < missing
      ? `Too many registrars have retracted, so the ${what} must be asked for again.`
      : `It needs ${count(missing, 'more signature')} while it is still possible. It waits for: ${oneLine(awaited.join(', '))}.`,
  ]
}

/** Names the signers. For an act that is made, names those who held the seats then. */
export function signerNames(outcome: AnyStatus, genesis: Names): readonly string[] {
  return registrarNames(outcome.record, outcome.signers, genesis, agreementOn(outcome)?.time)
}

export function outcomeJson(outcome: AnyStatus, genesis: Names) {
  const { record, request, state, missing } = outcome
  return {
    election: record.draft.uuid,
    request: idOf(outcome),
    change: changeJson(request.change, record),
    reason: request.reason,
    expiresAt: isoTime(request.expiresAt),
    state,
    signers: signerNames(outcome, genesis),
    missing,
    awaited: registrarNames(record, awaitedBy(outcome), genesis),
  }
}

function changeJson(
  change: WholeAct,
  record: AnyRequested['record'],
): { readonly kind: string; readonly [field: string]: unknown } {
  const { kind } = change
  if (kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  if (kind === 'totals')
    return {
      kind,
      ...(change.totals && {
        ballots: change.totals.ballots,
        result: toIntegers(shownPaperCounts(record, change.totals)),
      }),
    }
  if (kind === 'unstrike')
    return { kind, voters: change.voters.map(toHex), tickets: change.tickets.map(toHex) }
  return {
    kind,
    ...mapValues(change, (value: unknown) => (value instanceof Uint8Array ? toHex(value) : value)),
  }
}

/** Returns the names of the answers that a lot orders. */
export function namesInLot({ questions }: ElectionDraft, { question, order }: Lot): readonly string[] {
  return order.map((answer) => [questions[question]?.answers[answer]].flat()[0]!)
}

/** Returns the request that another registrar can complete by its id alone; undefined if there is none. */
export function findCompletable(
  outcomes: readonly AnyStatus[],
): { readonly uuid: string; readonly id: string; readonly isDisclosure: boolean } | undefined {
  const waiting = outcomes.find(
    (status) =>
      status.state === 'waiting' && status.missing > 0 && awaitedBy(status).length >= status.missing,
  )
  // A disposal needs each signer's own evidence.
  if (waiting === undefined || waiting.request.change.kind === 'dispose') return undefined
  return {
    uuid: waiting.member.uuid,
    id: idOf(waiting),
    isDisclosure: isDisclosureReason(waiting.request.reason),
  }
}

/** Describes requests and changes for the terminal and as JSON. */
import { changeText } from '../../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../../client/index.ts'
import { isoTime, toHex } from '../../../../core/base/index.ts'
import {
  awaitsCount,
  hasResult,
  isPlanChange,
  pollIdIn,
  seriesIdIn,
  type WholeAct,
} from '../../../../core/ledger/index.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { localTime } from '../../base/format/local-time.ts'
import { count, oneLine, toIntegers } from '../../base/format/text.ts'
import type { Wording } from '../../base/format/wording.ts'
import { nameOf } from '../../network/party-names.ts'
import {
  type AnyRequested,
  type AnyStatus,
  agreementOn,
  awaitedBy,
  idOf,
  lapsesAt,
  registrarNames,
} from '../../network/queries/request-status.ts'
import { lapseLine } from '../requests/plan.ts'

type Names = Pick<CertifiedGenesis, 'nameOf'>

/** Says what a request asks for, and why. */
export function requestLines({ record, request }: AnyRequested, genesis: Names): readonly string[] {
  const { change, reason } = request
  return [
    changeText(change, record.draft, ENGLISH_CHANGES),
    ...detailLines(change, record, genesis),
    ...(reason === '' ? [] : [ENGLISH_CHANGES.changes.reason({ reason })]),
  ].map(oneLine)
}

function detailLines(act: WholeAct, { draft }: AnyRequested['record'], genesis: Names): readonly string[] {
  switch (act.kind) {
    case 'unstrike':
      return [`Voters: ${act.voters.length + act.tickets.length}`]
    case 'totals':
      return [`Paper ballots: ${act.totals.ballots}`]
    case 'declare': {
      const lots = act.lots.map(({ question, order }) => {
        const names = order.map((answer) => [draft.questions[question]?.answers[answer]].flat()[0])
        return `Lot for question ${question + 1}, in the order of winning: ${names.join(', ')}`
      })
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

/** Says what follows from requests, before a registrar signs them. `id` is the id that the user named. */
export function consequenceLines(signings: readonly AnyRequested[], id: string): readonly string[] {
  const whole = signings.length === 1 ? (seriesIdIn(id) ?? pollIdIn(id)) : undefined
  return [
    ...new Set(signings.flatMap(listConsequences)),
    ...(whole === undefined ? [] : [`This changes no other election of ${whole}. For all, give that id.`]),
  ]
}

function listConsequences(signing: AnyRequested): readonly string[] {
  const { record } = signing
  const { change } = signing.request
  const isOnHold = awaitsCount(record)
  switch (change.kind) {
    case 'unstrike':
      return ['Their last electronic ballots count again. Sign only if they cast no paper ballot.']
    case 'cancel':
      if (hasResult(record))
        return [
          'This voids the result for ever, but its figures stay public. To vote anew: psephos election copy',
        ]
      return [
        'A cancellation cannot be undone, and no ballot is counted. To vote anew: psephos election copy',
      ]
    case 'close':
      return [
        isOnHold
          ? 'The count then no longer waits for a reopening after the standstill.'
          : 'Voters who have not voted yet can then no longer vote.',
      ]
    case 'move':
      return [
        ...(isOnHold ? ['This reopens the voting.'] : []),
        `Have all signatures before ${localTime(lapsesAt(signing))}.`,
        'Letters that are sent name the old closing, so tell the voters.',
      ]
    case 'withdraw':
      return ['A withdrawal cannot be undone. Ballots stay as they are, but this candidate cannot win.']
    case 'release':
      return ['Once the count has begun, no voter can be struck off, and the voting cannot reopen.']
    case 'declare':
      return ['A declared result can never change, and its paper totals can no longer be corrected.']
    case 'succeed':
      return [
        change.office === 'trustee'
          ? 'The successor takes part in later motions and copies. Keys that are made stay with the old trustee.'
          : 'The successor gets all rights of the seat. This cannot be undone.',
      ]
    default:
      return []
  }
}

/** Says whether an act is made, or whose signatures it lacks. */
export function outcomeLines(outcome: AnyStatus, genesis: Names, { stress }: Wording): readonly string[] {
  const { record, request, state, missing } = outcome
  const signers = oneLine(signerNames(outcome, genesis).join(', '))
  const what = isPlanChange(request.change) ? 'change' : 'request'
  if (state === 'made') return [`The ${what} is made. Signed by ${signers || 'the administrator'}.`]
  if (state === 'lapsed') return [lapseLine(outcome)]

  const awaited = registrarNames(record, awaitedBy(outcome), genesis)
  const by = signers || 'registrars of its other elections'
  const first = `${stress('Not made yet')}. Request ${idOf(outcome)} is signed by ${by}, and expires on ${localTime(request.expiresAt)}.`
  if (missing === 0) return [first, 'It waits for the registrars of its other elections.']
  return [
    first,
    awaited.length < missing
      ? `Too many registrars have retracted, so the ${what} must be asked for again.`
      : `It needs ${count(missing, 'more signature')} while it is still possible. It waits for: ${oneLine(awaited.join(', '))}.`,
  ]
}

function signerNames(outcome: AnyStatus, genesis: Names): readonly string[] {
  return registrarNames(outcome.record, outcome.signers, genesis, agreementOn(outcome)?.time)
}

export function outcomeJson(outcome: AnyStatus, genesis: Names) {
  const { record, request, state, missing } = outcome
  return {
    election: record.draft.uuid,
    request: idOf(outcome),
    change: changeJson(request.change),
    reason: request.reason,
    expiresAt: isoTime(request.expiresAt),
    state,
    signers: signerNames(outcome, genesis),
    missing,
    awaited: registrarNames(record, awaitedBy(outcome), genesis),
  }
}

function changeJson(change: WholeAct): { readonly kind: string; readonly [field: string]: unknown } {
  if (change.kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  if (change.kind === 'totals')
    return { kind: change.kind, ballots: change.totals.ballots, result: toIntegers(change.totals.counts) }
  if (change.kind === 'unstrike')
    return { kind: change.kind, voters: change.voters.map(toHex), tickets: change.tickets.map(toHex) }
  const fields = Object.entries(change)
  const plain = fields.map(([key, value]) => [key, value instanceof Uint8Array ? toHex(value) : value])
  return { kind: change.kind, ...Object.fromEntries(plain) }
}

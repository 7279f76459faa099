/** Describes requests and changes for the terminal and as JSON. */
import { changeText, ENGLISH_CHANGES } from '../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../client/index.ts'
import { isoTime, toHex } from '../../../core/base/index.ts'
import {
  closingOf,
  faultOfChange,
  type PlanChange,
  pollIdIn,
  seriesIdIn,
  statusOf,
} from '../../../core/ledger/index.ts'
import { localTime } from '../local-time.ts'
import { count, oneLine } from '../text.ts'
import { awaitedBy, type ChangeStatus, type RequestedChange, registrarNames, requestId } from './standing.ts'

type Names = Pick<CertifiedGenesis, 'nameOf'>

/** Says what a request asks for, and why. */
export function requestLines({ record, request }: RequestedChange): readonly string[] {
  const { change, reason } = request
  return [changeText(change, record.draft, ENGLISH_CHANGES), ENGLISH_CHANGES.changes.reason({ reason })].map(
    oneLine,
  )
}

/** Says what follows from requests, before a registrar signs them. `id` is the id that the user named. */
export function consequenceLines(signings: readonly RequestedChange[], id: string): readonly string[] {
  const whole = seriesIdIn(id) ?? pollIdIn(id)
  return [
    ...new Set(signings.flatMap(consequencesOf)),
    ...(whole === undefined ? [] : [`This changes no other election of ${whole}. For all, give that id.`]),
  ]
}

function consequencesOf({ record, request: { change } }: RequestedChange): readonly string[] {
  const isOnHold = statusOf(record) === 'on-hold'
  switch (change.kind) {
    case 'cancel':
      return [
        'A cancellation cannot be undone, and no ballot is counted. To vote anew: psephos election copy',
        ...(record.voted > 0 ? [`This voids ${count(record.voted, 'ballot')} in ${record.draft.uuid}.`] : []),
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
        `Have all signatures before ${localTime(Math.min(change.to, record.course?.heldUntil ?? closingOf(record)))}.`,
        'Letters that are sent name the old closing, so tell the voters.',
      ]
    case 'withdraw':
      return ['A withdrawal cannot be undone. Ballots stay as they are, but this candidate cannot win.']
    default:
      return []
  }
}

/** Says whether a change is made, or whose signatures it lacks. */
export function outcomeLines(outcome: ChangeStatus, genesis: Names): readonly string[] {
  const { record, request, state, signers, missing } = outcome
  const names = (indexes: readonly number[]): string =>
    oneLine(registrarNames(record, indexes, genesis).join(', '))
  if (state === 'made') return [`The change is made. Signed by ${names(signers) || 'the administrator'}.`]
  const id = requestId(request)
  if (state === 'lapsed') return [lapseLine(outcome)]
  const awaited = awaitedBy(outcome)
  return [
    `NOT MADE YET. Request ${id} is signed by ${names(signers)}, and expires on ${localTime(request.expiresAt)}.`,
    awaited.length < missing
      ? 'Too many registrars have retracted, so the change needs a new request.'
      : `It needs ${count(missing, 'more signature')} while the change is still possible. It waits for: ${names(awaited)}.`,
  ]
}

export function lapseLine({ record, request }: RequestedChange): string {
  const fault = faultOfChange(record, request.change, Date.now()) ?? 'no signature under it holds'
  return `Request ${requestId(request)} has changed nothing: ${fault}.`
}

export function outcomeJson(outcome: ChangeStatus, genesis: Names): object {
  const { record, request, state, signers, missing } = outcome
  return {
    election: record.draft.uuid,
    request: requestId(request),
    change: changeJson(request.change),
    reason: request.reason,
    expiresAt: isoTime(request.expiresAt),
    state,
    signers: registrarNames(record, signers, genesis),
    missing,
    awaited: registrarNames(record, awaitedBy(outcome), genesis),
  }
}

function changeJson(change: PlanChange): object {
  if (change.kind === 'move') return { ...change, from: isoTime(change.from), to: isoTime(change.to) }
  const fields = Object.entries(change)
  return Object.fromEntries(fields.map(([key, one]) => [key, one instanceof Uint8Array ? toHex(one) : one]))
}

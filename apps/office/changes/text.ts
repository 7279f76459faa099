/** Describes requests and changes for the terminal and as JSON. */
import { changeText, ENGLISH_CHANGES } from '../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../client/index.ts'
import { isoTime, toHex } from '../../../core/base/index.ts'
import { faultOfChange, type PlanChange } from '../../../core/ledger/index.ts'
import { localTime } from '../local-time.ts'
import { count, oneLine } from '../text.ts'
import { awaitedBy, type Outcome, registrarNames, requestId, type Signing } from './standing.ts'

type Names = Pick<CertifiedGenesis, 'nameOf'>

/** Says what a request asks for, and why. */
export function requestLines({ record, request }: Signing): readonly string[] {
  const { change, reason } = request
  return [changeText(change, record.draft, ENGLISH_CHANGES), ENGLISH_CHANGES.changes.reason({ reason })].map(
    oneLine,
  )
}

/** Says whether a change is made, or whose signatures it lacks. */
export function outcomeLines(outcome: Outcome, genesis: Names): readonly string[] {
  const { record, request, state, signers, missing } = outcome
  const names = (indexes: readonly number[]): string =>
    oneLine(registrarNames(record, indexes, genesis).join(', '))
  if (state === 'made') return [`The change is made. Signed by ${names(signers)}.`]
  if (state === 'lapsed') {
    const fault = faultOfChange(record, request.change, Date.now()) ?? 'no signature under it holds'
    return [`This request has changed nothing: ${fault}.`]
  }
  const awaited = awaitedBy(outcome)
  const id = requestId(request)
  return [
    `NOT MADE YET. Request ${id} is signed by ${names(signers)}, and expires on ${localTime(request.expiresAt)}.`,
    awaited.length < missing
      ? 'Too many registrars have retracted, so the change needs a new request.'
      : `It needs ${count(missing, 'more signature')} while the change is still possible. It waits for: ${names(awaited)}.`,
  ]
}

export function outcomeJson(outcome: Outcome, genesis: Names): object {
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

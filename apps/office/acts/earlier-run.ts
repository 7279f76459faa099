/** Recognises the requests that an earlier run of a program has signed or retracted. */

import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { isPlanChange } from '../../../core/ledger/record/changes-ssz.ts'
import { madeChanges } from '../../../core/ledger/record/course.ts'
import { isSameRegistrarAct } from '../../../core/ledger/record/requests-ssz.ts'
import { resultFigures } from '../../../core/ledger/requests/figures.ts'
import type { ChangeRequest, ElectionRecord } from '../../../core/ledger/types.ts'
import { recordsIn } from '../network/queries/records.ts'
import {
  type AnyRequested,
  type AnyStatus,
  hasSigned,
  ID_DIGITS,
  idOf,
  outcomeOf,
  requestId,
} from '../network/queries/request-status.ts'
import type { SigningSession } from '../network/session.ts'
import type { AnyPlan } from './requests/plan.ts'
import { registrarIndex } from './requests/requests.ts'

/**
 * Returns how the requests of a plan stand, if the chain has its act in all elections: each is made as it was
 * shown, or waits with the registrar's signature. A retraction must be the registrar's last word on it.
 */
export async function fetchEarlierOutcomes(
  { act, requests }: AnyPlan,
  session: SigningSession,
): Promise<readonly AnyStatus[] | undefined> {
  if (requests.length === 0) return undefined

  const { client, key } = session
  const outcomes: AnyStatus[] = []
  for (const shown of requests) {
    const { record } = await client.election(shown.record.draft.uuid)
    // The request that has made a change since it was shown can differ in its expiry.
    const made = madeChanges(record)
      .slice(madeChanges(shown.record).length)
      .find(
        ({ request }) =>
          request.reason === shown.request.reason && isSameRegistrarAct(request.change, shown.request.change),
      )
    const outcome = outcomeOf({ ...shown, record, request: (made ?? shown).request })
    if (outcome.state === 'made' && act !== 'retraction' && !isAsShown(shown, record)) return undefined
    outcomes.push(outcome)
  }

  const hasSeat = ({ record }: AnyStatus): boolean => registrarIndex(record, key) >= 0
  const isSigned = (outcome: AnyStatus): boolean => hasSigned(outcome, key)
  const isDone = (outcome: AnyStatus): boolean =>
    outcome.state === 'made' || (outcome.state === 'waiting' && (isSigned(outcome) || !hasSeat(outcome)))
  if (act !== 'retraction') return outcomes.every(isDone) ? outcomes : undefined

  if (outcomes.some(isSigned)) return undefined
  const { isRetracted } = await fetchRequestHistory(session, recordsIn(outcomes), idOf(requests[0]!))
  return isRetracted ? outcomes : undefined
}

/** Whether a release or a declaration was made with the figures that the registrar saw. */
function isAsShown(
  { record: before, request: { change, reason } }: AnyRequested,
  record: ElectionRecord,
): boolean {
  // The count changes the board, so only the revision still shows the figures of a release.
  if (change.kind === 'release') return before.ending?.revision === record.ending?.revision
  if (change.kind !== 'declare') return true
  return equalBytes(change.figures, resultFigures(record)) && record.ending?.declaration?.reason === reason
}

/** Reads what became of a request from the acts of its elections. Their records forget it when it ends. */
export async function fetchRequestHistory(
  { client, key }: SigningSession,
  records: readonly ElectionRecord[],
  request: string,
): Promise<{ readonly isMade: boolean; readonly isRetracted: boolean }> {
  for (const { draft } of records) {
    const acts = (await client.records(draft.uuid)).acts.filter((act) => {
      if (act.request === undefined) return false
      const { id = '', elections: _, reason, expiresAt, ...fields } = act.request
      // The fields of an act have the form that the id of a change covers.
      const change = fields as ChangeRequest['change']
      const named = isPlanChange(change) ? requestId({ change, reason, expiresAt }) : id.slice(0, ID_DIGITS)
      return named === request.toLowerCase()
    })
    const last = acts.findLast(({ by }) => by?.publicKey === toHex(key.publicKey))
    if (acts.length > 0)
      return { isMade: acts.some(({ by }) => by === undefined), isRetracted: last?.kind === 'retraction' }
  }
  return { isMade: false, isRetracted: false }
}

/** Gives paper totals the forms of protocol version 7, so that tests can state them alike in all versions. */

import { toHex } from '../../../core/base/bytes.ts'
import { getOrInsert } from '../../../core/base/collections.ts'
import { without } from '../../../core/base/lists.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { decryptEnvelopeKey, hideTotals, openTotals } from '../../../core/ledger/paper/totals-envelope.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { supportersOf } from '../../../core/ledger/record/course.ts'
import { registrarSeatOf, registrarsOf } from '../../../core/ledger/record/registrars.ts'
import { requestId } from '../../../core/ledger/record/requests-ssz.ts'
import { findRegistrarActError } from '../../../core/ledger/requests/acts.ts'
import { findWaitingRequest } from '../../../core/ledger/requests/waiting.ts'
import { findVacantRegistrarSeats } from '../../../core/ledger/state/offices.ts'
import { electionRecord, type State } from '../../../core/ledger/state/state.ts'
import type { Act, ElectionRecord, HiddenTotalsAct, Request, TotalsAct } from '../../../core/ledger/types.ts'
import { keyOf, privateKeyOf, seededRandom } from '../basics/parties.ts'

/** The key of all envelopes that tests make. */
export const ENVELOPE_KEY: Uint8Array = sha256('key of envelopes')

/** Hides totals; equal ones give equal bytes. Totals that the ledger refuses stay plain, so that it says why. */
export function hideIfNeeded(record: ElectionRecord | undefined, act: Act, time: number): Act {
  if (act.kind !== 'totals' || act.totals === undefined || act.opening) return act
  if (!record || !applies('secrecy', record) || findRegistrarActError(record, act, time)) return act
  const seats = registrarsOf(record)
  const { uuid } = record.draft
  const name = [requestId({ parts: [{ uuid, act }], reason: '', expiresAt: 0 }), ...seats].map(toHex).join()
  return getOrInsert(HIDDEN, name, () =>
    hideTotals(uuid, act.totals, ENVELOPE_KEY, seats, seededRandom('envelope')),
  )
}

/** Searches state the same totals many times. */
const HIDDEN = new Map<string, HiddenTotalsAct>()

/** Opens hidden totals with the tests' key, or with that of the named registrar. */
export function openAs(record: ElectionRecord, name: string, act: HiddenTotalsAct): TotalsAct | undefined {
  const { uuid } = record.draft
  const key = (): Uint8Array | undefined =>
    decryptEnvelopeKey(act, registrarSeatOf(record, keyOf(name)), privateKeyOf(name))
  return openTotals(uuid, act, ENVELOPE_KEY) ?? openTotals(uuid, act, key() ?? ENVELOPE_KEY)
}

/**
 * Returns a request in the form in which this registrar must sign it. With `isSameBlock`, the signatures that were
 * built for this state before count, too.
 */
export function openIfLast(state: State, name: string, request: Request, isSameBlock = false): Request {
  const { uuid = '', act } = request.parts[0] ?? {}
  const record = electionRecord(state, uuid)
  if (record === undefined || act?.kind !== 'totals' || act.totals !== undefined) return request

  const seat = registrarSeatOf(record, keyOf(name))
  const id = requestId(request)
  const built = getOrInsert(
    getOrInsert(BUILT, state, () => new Map<string, Set<number>>()),
    toHex(id),
    () => new Set(),
  )
  if (!isSameBlock) built.clear()
  built.add(seat)
  const waiting = findWaitingRequest(record, id)
  const order = [...(waiting ? supportersOf(waiting) : []), ...built]
  const seats = without([...new Set(order)], findVacantRegistrarSeats(state, record))

  const isLast = seats.indexOf(seat) + 1 >= record.draft.registrarThreshold
  const open = isLast ? openAs(record, name, act) : undefined
  return open ? { ...request, parts: [{ uuid, act: open }] } : request
}

/** The seats whose signatures were built for the block after a state, by request. */
const BUILT = new WeakMap<State, Map<string, Set<number>>>()

/** Gives paper totals the forms of protocol version 7, so that tests can state them alike in all versions. */
import { getOrInsert, toHex, without } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import * as ledger from '../../../core/ledger/index.ts'
import { findWaitingRequest } from '../../../core/ledger/requests/waiting.ts'
import { findVacantRegistrarSeats } from '../../../core/ledger/state/offices.ts'
import { keyOf, privateKeyOf, seededRandom } from '../basics/parties.ts'

/** The key of all envelopes that tests make. */
export const ENVELOPE_KEY: Uint8Array = sha256('key of envelopes')

/** Hides totals; equal ones give equal bytes. Totals that the ledger refuses stay plain, so that it says why. */
export function hideIfNeeded(
  record: ledger.ElectionRecord | undefined,
  act: ledger.Act,
  time: number,
): ledger.Act {
  if (act.kind !== 'totals' || act.totals === undefined || act.opening) return act
  if (!record || !ledger.applies('secrecy', record) || ledger.findRegistrarActError(record, act, time))
    return act
  const seats = ledger.registrarsOf(record)
  const { uuid } = record.draft
  const name = [ledger.requestId({ parts: [{ uuid, act }], reason: '', expiresAt: 0 }), ...seats]
    .map(toHex)
    .join()
  return getOrInsert(HIDDEN, name, () =>
    ledger.hideTotals(uuid, act.totals, ENVELOPE_KEY, seats, seededRandom('envelope')),
  )
}

/** Searches state the same totals many times. */
const HIDDEN = new Map<string, ledger.HiddenTotalsAct>()

/** Opens hidden totals with the tests' key, or with that of the named registrar. */
export function openAs(
  record: ledger.ElectionRecord,
  name: string,
  act: ledger.HiddenTotalsAct,
): ledger.TotalsAct | undefined {
  const { uuid } = record.draft
  const key = (): Uint8Array | undefined =>
    ledger.decryptEnvelopeKey(act, ledger.registrarSeatOf(record, keyOf(name)), privateKeyOf(name))
  return ledger.openTotals(uuid, act, ENVELOPE_KEY) ?? ledger.openTotals(uuid, act, key() ?? ENVELOPE_KEY)
}

/**
 * Returns a request in the form in which this registrar must sign it. With `isSameBlock`, the signatures that were
 * built for this state before count, too.
 */
export function openIfLast(
  state: ledger.State,
  name: string,
  request: ledger.Request,
  isSameBlock = false,
): ledger.Request {
  const { uuid = '', act } = request.parts[0] ?? {}
  const record = ledger.electionRecord(state, uuid)
  if (record === undefined || act?.kind !== 'totals' || act.totals !== undefined) return request

  const seat = ledger.registrarSeatOf(record, keyOf(name))
  const id = ledger.requestId(request)
  const built = getOrInsert(
    getOrInsert(BUILT, state, () => new Map<string, Set<number>>()),
    toHex(id),
    () => new Set(),
  )
  if (!isSameBlock) built.clear()
  built.add(seat)
  const waiting = findWaitingRequest(record, id)
  const order = [...(waiting ? ledger.supportersOf(waiting) : []), ...built]
  const seats = without([...new Set(order)], findVacantRegistrarSeats(state, record))

  const isLast = seats.indexOf(seat) + 1 >= record.draft.registrarThreshold
  const open = isLast ? openAs(record, name, act) : undefined
  return open ? { ...request, parts: [{ uuid, act: open }] } : request
}

/** The seats whose signatures were built for the block after a state, by request. */
const BUILT = new WeakMap<ledger.State, Map<string, Set<number>>>()

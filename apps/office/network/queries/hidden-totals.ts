/**
 * Reads the paper totals that wait in an election of protocol version 7. {@link withReadTotals} gives them the form
 * of older elections, so that plans and views need not tell the versions apart. Only `sendRequests` does.
 */
import { collect } from '../../../../core/base/lists.ts'
import { decryptEnvelopeKey, openTotals } from '../../../../core/ledger/paper/totals-envelope.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { listVacantSeatsAt } from '../../../../core/ledger/state/offices.ts'
import type { ElectionRecord, HiddenTotalsAct, TotalsAct, WholeAct } from '../../../../core/ledger/types.ts'
import type { SigningKey, SigningSession } from '../session.ts'

/** Totals that this registrar can read, with the two forms in which the ledger takes their signature. */
export interface ReadTotalsAct extends TotalsAct {
  readonly forms: { readonly hidden: HiddenTotalsAct; readonly open: TotalsAct }
}

export function isHiddenTotals(act: WholeAct): act is HiddenTotalsAct {
  return act.kind === 'totals' && act.totals === undefined
}

export function isReadTotals(act: WholeAct): act is ReadTotalsAct {
  return 'forms' in act
}

/** Decrypts hidden totals with the first of these keys that fits. Returns any other act as it is. */
export function decryptTotals(
  uuid: string,
  hidden: WholeAct,
  keys: readonly Uint8Array[],
): WholeAct | ReadTotalsAct {
  if (!isHiddenTotals(hidden)) return hidden
  for (const key of keys) {
    const open = openTotals(uuid, hidden, key)
    if (open) return { kind: 'totals', totals: open.totals, forms: { hidden, open } }
  }
  return hidden
}

/** Decrypts the keys of the waiting totals that a registrar can read. */
export function decryptTotalsKeys(
  record: ElectionRecord,
  { publicKey, privateKey }: SigningKey,
): readonly Uint8Array[] {
  return collect(record.requests?.waiting ?? [], ({ act }) => {
    const hidden = isReadTotals(act) ? act.forms.hidden : act
    if (!isHiddenTotals(hidden)) return undefined
    const key = decryptEnvelopeKey(hidden, registrarSeatOf(record, publicKey), privateKey)
    return key && openTotals(record.draft.uuid, hidden, key) && key
  })
}

/** Returns a record whose waiting totals are plain, as far as a registrar's key or these envelopes' keys open them. */
export function withReadTotals(
  record: ElectionRecord,
  reader: SigningKey | readonly Uint8Array[],
): ElectionRecord {
  const { requests, draft } = record
  if (!requests?.waiting.some(({ act }) => isHiddenTotals(act))) return record

  const keys = 'privateKey' in reader ? decryptTotalsKeys(record, reader) : reader
  const waiting = requests.waiting.map((request) => ({
    ...request,
    act: decryptTotals(draft.uuid, request.act, keys),
  }))
  return { ...record, requests: { ...requests, waiting } }
}

/** Fetches the seats whose keys the validators have removed. A record may still list their void signatures. */
export async function fetchVacantSeats(
  { client, trust }: SigningSession,
  record: ElectionRecord,
): Promise<readonly number[]> {
  const { amendments, height } = await client.governance()
  return listVacantSeatsAt({ genesis: trust.genesis, inside: { amendments } }, record, height + 1)
}

/** Decoders of the registrars' requests, and of records with requests, endings and causes. */
import * as ledger from '../../../core/ledger/index.ts'
import { hexBytes, vectors } from '../recordings.ts'
import { ofBytes } from '../target.ts'
import type { Target } from '../types.ts'

type Pinned = Readonly<Record<'transactions' | 'records', Readonly<Record<string, string>>>>

export function requestDecoders(): readonly Target[] {
  const { transactions, records } = vectors<Pinned>('ledger/requests.json')
  return [
    ofBytes(
      { name: 'request of registrars', covers: [], samples: Object.values(transactions).map(hexBytes) },
      ledger.decodeTransaction,
      ledger.encodeTransaction,
    ),
    ofBytes(
      { name: 'record with an ending', covers: [], samples: Object.values(records).map(hexBytes) },
      ledger.decodeRecord,
      ledger.encodeRecord,
    ),
  ]
}

/** Decoders of the registrars' requests, of records with endings and causes, and of a declaration's proof. */
import { DECLARATION_PROOF, verifyDeclarationProof } from '../../../../client/index.ts'
import { decodeSignedHead } from '../../../../client/light/light-block.ts'
import { partWith } from '../../../../client/voting/certified-part.ts'
import { unwrap } from '../../../../core/base/index.ts'
import { decodeJson } from '../../../../core/election/formats/json.ts'
import * as ledger from '../../../../core/ledger/index.ts'
import { hexBytes, recordings, vectors } from '../recordings.ts'
import { ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

type Pinned = Readonly<Record<'transactions' | 'records', Readonly<Record<string, string>>>>

export function requestDecoders(): readonly FuzzTarget[] {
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
    declarationProofs(),
  ]
}

function declarationProofs(): FuzzTarget {
  const { tallied, view } = recordings()
  const { state, genesis, networkId } = tallied.chain
  const trust = { genesis, networkId }
  const certified = (proof: Uint8Array) =>
    partWith(proof, unwrap(decodeSignedHead(view.head)), { path: [], validators: [] }, trust)
  const sample = DECLARATION_PROOF.write({
    elections: [
      certified(ledger.encodeElectionProof({ record: ledger.proveRecord(state, tallied.draft.uuid)! })),
    ],
    offices: certified(ledger.encodeGovernanceProof(ledger.proveGovernance(state))),
    votes: [],
  })
  return ofText({ name: 'proof of a declaration', covers: [], samples: [sample] }, (text) => {
    const proof = decodeJson(DECLARATION_PROOF, text, 2 * sample.length)
    return proof.ok ? verifyDeclarationProof(proof.value, trust) : proof
  })
}

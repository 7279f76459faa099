/** Decoders of the registrars' requests, of records with endings and causes, and of a declaration's proof. */
import { DECLARATION_PROOF, verifyDeclarationProof } from '../../../../client/archive/declaration.ts'
import { decodeSignedHead } from '../../../../client/light/light-block.ts'
import { partWith } from '../../../../client/voting/certified-part.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeJson } from '../../../../core/election/formats/json.ts'
import { proveGovernance, proveRecord } from '../../../../core/ledger/proofs/proofs.ts'
import { encodeElectionProof, encodeGovernanceProof } from '../../../../core/ledger/proofs/queries-ssz.ts'
import { decodeRecord, encodeRecord } from '../../../../core/ledger/record/record.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { hexBytes, recordings, vectors } from '../recordings.ts'
import { ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

type Pinned = Readonly<Record<'transactions' | 'records', Readonly<Record<string, string>>>>

export function requestDecoders(): readonly FuzzTarget[] {
  const { transactions, records } = vectors<Pinned>('ledger/requests.json')
  return [
    ofBytes(
      { name: 'request of registrars', covers: [], samples: Object.values(transactions).map(hexBytes) },
      decodeTransaction,
      encodeTransaction,
    ),
    ofBytes(
      { name: 'record with an ending', covers: [], samples: Object.values(records).map(hexBytes) },
      decodeRecord,
      encodeRecord,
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
    elections: [certified(encodeElectionProof({ record: proveRecord(state, tallied.draft.uuid)! }))],
    offices: certified(encodeGovernanceProof(proveGovernance(state))),
    votes: [],
  })
  return ofText({ name: 'proof of a declaration', covers: [], samples: [sample] }, (text) => {
    const proof = decodeJson(DECLARATION_PROOF, text, 2 * sample.length)
    return proof.ok ? verifyDeclarationProof(proof.value, trust) : proof
  })
}

/** Answers every query with an endless sequence of real elections. */

import { proveElection } from '../../../core/ledger/proofs/queries.ts'
import { encodeElectionProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { sent } from '../client/certified-peers.ts'
import { QUERY_PROTOCOLS } from './mute.ts'
import { type Liar, type LiarScene, uuid } from './scene.ts'

export function endless({ view }: LiarScene): Liar {
  const chunk = sent({ head: view.head, ...proveElection(view.state, uuid) }, encodeElectionProof)
  return {
    view,
    takeOver: (transport) => {
      for (const protocol of QUERY_PROTOCOLS)
        transport.handle(protocol, async function* () {
          for (;;) yield chunk
        })
    },
  }
}

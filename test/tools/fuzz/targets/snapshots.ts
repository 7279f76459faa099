/** The pieces of a snapshot, and the requests for them. */
import { unwrap } from '../../../../core/base/index.ts'
import * as ledger from '../../../../core/ledger/index.ts'
import { completePlan } from '../../../support/ledger/snapshots.ts'
import { recordings } from '../recordings.ts'
import { ofBytes } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

export function snapshots(): readonly FuzzTarget[] {
  const { state, blocks } = recordings().decrypting.chain
  const { header } = blocks.at(-1)!
  const { pieces } = completePlan(ledger.planSnapshot(header), state)

  const requests = ofBytes(
    {
      name: 'request for a piece of a snapshot',
      covers: 'core/ledger/snapshot/request.ts decodeSnapshotRequest',
      form: 'bytes',
      samples: pieces.map(({ request }) => ledger.encodeSnapshotRequest(request)),
    },
    (bytes) => {
      const request = ledger.decodeSnapshotRequest(bytes)
      if (request.ok) ledger.proveSnapshotPiece(state, request.value)
      return request
    },
    ledger.encodeSnapshotRequest,
  )

  const targetOf = ({ request, bytes }: (typeof pieces)[number], position: number): FuzzTarget =>
    ofBytes(
      {
        name: `piece ${ledger.formatSnapshotRequest(request)} of a snapshot`,
        covers: 'core/ledger/snapshot/plan.ts SnapshotPlan',
        samples: [bytes],
      },
      (input) => {
        const plan = ledger.planSnapshot(header)
        for (const earlier of pieces.slice(0, position)) unwrap(plan.accept(earlier.request, earlier.bytes))
        return plan.accept(request, input)
      },
      () => bytes,
    )
  return [requests, ...pieces.map(targetOf)]
}

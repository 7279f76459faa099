/** The pieces of a snapshot, and the requests for them. */
import { unwrap } from '../../../../core/base/result.ts'
import { planSnapshot } from '../../../../core/ledger/snapshot/plan.ts'
import { proveSnapshotPiece } from '../../../../core/ledger/snapshot/prove.ts'
import {
  decodeSnapshotRequest,
  encodeSnapshotRequest,
  formatSnapshotRequest,
} from '../../../../core/ledger/snapshot/request.ts'
import { completePlan } from '../../../support/ledger/snapshots.ts'
import { recordings } from '../recordings.ts'
import { ofBytes } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

export function snapshots(): readonly FuzzTarget[] {
  const { state, blocks } = recordings().decrypting.chain
  const { header } = blocks.at(-1)!
  const { pieces } = completePlan(planSnapshot(header), state)

  const requests = ofBytes(
    {
      name: 'request for a piece of a snapshot',
      covers: 'core/ledger/snapshot/request.ts decodeSnapshotRequest',
      form: 'bytes',
      samples: pieces.map(({ request }) => encodeSnapshotRequest(request)),
    },
    (bytes) => {
      const request = decodeSnapshotRequest(bytes)
      if (request.ok) proveSnapshotPiece(state, request.value)
      return request
    },
    encodeSnapshotRequest,
  )

  const targetOf = ({ request, bytes }: (typeof pieces)[number], position: number): FuzzTarget =>
    ofBytes(
      {
        name: `piece ${formatSnapshotRequest(request)} of a snapshot`,
        covers: 'core/ledger/snapshot/plan.ts SnapshotPlan',
        samples: [bytes],
      },
      (input) => {
        const plan = planSnapshot(header)
        for (const earlier of pieces.slice(0, position)) unwrap(plan.accept(earlier.request, earlier.bytes))
        return plan.accept(request, input)
      },
      () => bytes,
    )
  return [requests, ...pieces.map(targetOf)]
}

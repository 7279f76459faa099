/**
 * The requests with which the client of 48e3addb votes: it reads election and standing from two nodes, submits
 * the ballot to all, and asks them in turn until it is final. Its page made six more, which are left out.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Device } from '../../../apps/cli/load/device.ts'
import { chunksOf, PageVisit, type ReadyBallot, type Site } from '../../../apps/cli/load/page-visit.ts'
import { unwrap } from '../../../core/base/index.ts'
import { decodeBallotProof } from '../../../core/ledger/index.ts'
import {
  decodeCertifiedAnswer,
  encodeBallotRequest,
  encodeTransactionBatch,
  encodeUuid,
} from '../../../network/index.ts'

const [POLL_MS, POLL_MAX_MS, RESUBMIT_MS, TIMEOUT_MS] = [250, 2000, 5000, 60_000]

export async function voteAsReleased(device: Device, site: Site, ballot: ReadyBallot): Promise<string> {
  const { uuid, credential, ballotId } = ballot
  const { nodes } = site
  const visit = new PageVisit(device, site)
  await Promise.all(
    nodes
      .slice(0, 2)
      .flatMap((node) => [
        visit.read(node, 'election', encodeUuid(uuid)),
        visit.read(node, 'ballot', encodeBallotRequest({ uuid, credential })),
      ]),
  )
  const start = performance.now()
  for (let look = 0, submitAt = 0, waited = 0; waited < TIMEOUT_MS; waited = performance.now() - start) {
    if (waited >= submitAt) {
      submitAt = waited + RESUBMIT_MS
      for (const node of nodes) void visit.ask(node, 'submit', encodeTransactionBatch([ballot]))
    }
    await sleep(Math.min(POLL_MAX_MS, Math.max(POLL_MS, waited / 3)))
    const node = nodes[look++ % nodes.length]!
    const [answer] = chunksOf(
      await visit.ask(node, 'ballot', encodeBallotRequest({ uuid, ballotId, credential })),
    )
    if (!answer || !unwrap(decodeBallotProof(unwrap(decodeCertifiedAnswer(answer)).proof)).onBoard) continue
    await visit.compare(node, answer)
    return 'final'
  }
  return 'not-final-in-time'
}

/** Both ends of the bridge between a node and its web thread, over a real channel in one thread. */
import { MessageChannel } from 'node:worker_threads'
import type { HttpResponder } from '../../../network/index.ts'
import {
  type BridgeClient,
  type BridgeRequest,
  type BridgeResponse,
  createBridgeServer,
  createThreadBridgeClient,
} from '../../../node/web/thread-bridge.ts'
import { ThreadOutbox } from '../../../node/web/thread-outbox.ts'

export interface TestBridge extends BridgeClient {
  /** The batches that have reached the node. */
  readonly batches: (readonly BridgeRequest[])[]
  readonly pieces: BridgeResponse[]
  readonly failures: unknown[]
  /** Tells the node that the thread has ended. */
  readonly stop: () => void
  readonly close: () => void
}

/** Connects a node that answers like this with an asking thread. */
export function aBridge(answer: HttpResponder): TestBridge {
  const { port1, port2 } = new MessageChannel()
  const seen: Pick<TestBridge, 'batches' | 'pieces' | 'failures'> = { batches: [], pieces: [], failures: [] }
  const toThread = new ThreadOutbox<BridgeResponse>((pieces, buffers) =>
    port1.postMessage(pieces, [...buffers]),
  )
  const node = createBridgeServer(toThread, answer, (_, error) => seen.failures.push(error))
  const asker = createThreadBridgeClient(
    new ThreadOutbox<BridgeRequest>((batch, buffers) => port2.postMessage(batch, [...buffers])),
  )
  port1.on('message', (batch: readonly BridgeRequest[]) => {
    seen.batches.push(batch)
    batch.forEach(node.handleRequest)
  })
  port2.on('message', (pieces: readonly BridgeResponse[]) => {
    seen.pieces.push(...pieces)
    pieces.forEach(asker.handlePiece)
  })
  return { ...asker, ...seen, stop: node.stop, close: () => port1.close() }
}

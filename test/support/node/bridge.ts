/** Both ends of the bridge between a node and its web server, with real frames in one process. */
import type { HttpResponder } from '../../../network/http/responses.ts'
import { type BridgeClient, createBridgeClient } from '../../../node/web/bridge.ts'
import { QueryResponder } from '../../../node/web-host/responder.ts'
import { createFrameReader, FrameWriter } from '../../../node/web-link/frames.ts'
import type { BridgeRequest, BridgeResponse } from '../../../node/web-link/messages.ts'

export interface TestBridge extends BridgeClient {
  /** The batches that have reached the node. */
  readonly batches: Uint8Array[]
  readonly failures: unknown[]
  readonly node: QueryResponder
  /** Tells the node that the server has ended. */
  readonly close: () => void
}

/** Connects a node that answers like this with an asking server. */
export function aBridge(answer: HttpResponder): TestBridge {
  const seen: Pick<TestBridge, 'batches' | 'failures'> = { batches: [], failures: [] }
  const toServer = new FrameWriter<BridgeResponse>(
    createFrameReader((piece, bytes) => asker.handlePiece(piece as BridgeResponse, bytes)),
  )
  const node = new QueryResponder({
    answer,
    send: (piece, chunks) => toServer.send(piece, chunks),
    awaitRoom: () => undefined,
    onFailure: (_, error) => seen.failures.push(error),
    onExcess: () => seen.failures.push('excess'),
  })
  const read = createFrameReader((request, body) => node.handleRequest(request as BridgeRequest, body))
  const asker: BridgeClient = createBridgeClient(
    new FrameWriter<BridgeRequest>((batch) => {
      seen.batches.push(batch)
      read(batch)
    }),
  )
  return { ...asker, ...seen, node, close: () => node.stop() }
}

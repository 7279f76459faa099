/** Both ends of the bridge between a node and its web thread, over a real channel in one thread. */
import { MessageChannel } from 'node:worker_threads'
import type { Answerer } from '../../../network/index.ts'
import { Outbox } from '../../../node/web/outbox.ts'
import {
  type Asker,
  answerThread,
  createAsker,
  type Piece,
  type Question,
} from '../../../node/web/thread-bridge.ts'

export interface Bridge extends Asker {
  /** The batches that have reached the node. */
  readonly batches: (readonly Question[])[]
  readonly pieces: Piece[]
  readonly failures: unknown[]
  /** Tells the node that the thread has ended. */
  readonly stop: () => void
  readonly close: () => void
}

/** Connects a node that answers like this with an asking thread. */
export function aBridge(answer: Answerer): Bridge {
  const { port1, port2 } = new MessageChannel()
  const seen: Pick<Bridge, 'batches' | 'pieces' | 'failures'> = { batches: [], pieces: [], failures: [] }
  const toThread = new Outbox<Piece>((pieces, buffers) => port1.postMessage(pieces, buffers))
  const node = answerThread(toThread, answer, (_, error) => seen.failures.push(error))
  const asker = createAsker(new Outbox<Question>((batch, buffers) => port2.postMessage(batch, buffers)))
  port1.on('message', (batch: readonly Question[]) => {
    seen.batches.push(batch)
    batch.forEach(node.take)
  })
  port2.on('message', (pieces: readonly Piece[]) => {
    seen.pieces.push(...pieces)
    pieces.forEach(asker.take)
  })
  return { ...asker, ...seen, stop: node.stop, close: () => port1.close() }
}

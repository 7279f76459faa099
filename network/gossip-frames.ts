/**
 * Limits the work that a peer's gossip frames cause.
 *
 * Gossipsub handles all frames that have arrived without returning to the event loop, and a single zero byte is a
 * valid frame. So one stranger could stall a node. This file relies on private members of gossipsub, and asserts them.
 */
import type { Stream } from '@libp2p/interface'
import { assert, RecentMap } from '../base/index.ts'
import { fieldsOf } from './gossip-fields.ts'
import * as limits from './limits.ts'
import { type IsKept, NetworkError, type PeerName } from './types.ts'
import { MAX_GOSSIP_UNREAD_PIECES } from './wire-limits.ts'

type Frames = AsyncIterable<{ subarray(): Uint8Array }>

/** Members of gossipsub's class that are missing from its published interface. */
export interface Reading {
  /** Calls `pipePeerReadStream` before it returns, unless the peer has left. */
  createInboundStream(peer: object, stream: Stream): void
  pipePeerReadStream(peer: object, frames: Frames): Promise<void>
}

/** The work of one peer, over all its streams. */
interface Account {
  /** The work that it could still cause at the time `at`. */
  left: number
  at: number
  sinceTurn: number
}

/** `onBroken` gets a peer whose stream was cut for a bad frame or for its rate. `now` must never go back. */
export function meterFrames(
  pubsub: Reading,
  isKept: IsKept,
  onBroken: (from: PeerName, reason: string) => void,
  now: () => number,
): void {
  assert(typeof pubsub.createInboundStream === 'function', 'gossipsub has a method that takes streams')
  assert(typeof pubsub.pipePeerReadStream === 'function', 'gossipsub has a method that reads frames')
  const accounts = new RecentMap<Account>(limits.MAX_SCORED_PEERS)
  let line = Promise.resolve()
  /** Only one peer that is not kept goes on in each turn, so that many peer ids take no more time than one. */
  const turnOf = (from: PeerName): Promise<void> => {
    if (isKept(from)) return nextTurn()
    line = line.then(nextTurn)
    return line
  }

  async function* metered(from: PeerName, stream: Stream, frames: Frames): Frames {
    const account = accounts.get(from) ?? { left: limits.GOSSIP_BURST_WORK, at: now(), sinceTurn: 0 }
    accounts.set(from, account)
    const cut = (reason: string, isFault: boolean): void => {
      stream.abort(new NetworkError('too-large', reason))
      if (isFault) onBroken(from, reason)
    }
    let unread = 0
    let isWaiting = false
    /** The pieces that arrived during waits, since the reader last caught up. Each is an object in a queue. */
    let pieces = 0
    const isFull = (): boolean => unread > limits.MAX_GOSSIP_UNREAD_BYTES || pieces > MAX_GOSSIP_UNREAD_PIECES
    // The library queues all that arrives, however slowly it is read.
    stream.addEventListener('message', ({ data }) => {
      unread += data.byteLength
      if (isWaiting) pieces += 1
      if (isFull()) cut('too much unread gossip', false)
    })
    for await (const frame of frames) {
      if (isFull()) return
      const bytes = frame.subarray()
      unread -= prefixBytes(bytes.length) + bytes.length
      if (unread === 0) pieces = 0
      const fields = fieldsOf(bytes)
      if (fields === undefined) return cut('a gossip frame is malformed or over its limits', true)
      const isWithin = spend(account, limits.GOSSIP_FRAME_WORK + fields, now())
      if (!isWithin && !isKept(from)) return cut('too many gossip frames', true)
      if (account.sinceTurn >= limits.GOSSIP_TURN_WORK) {
        isWaiting = true
        await turnOf(from)
        isWaiting = false
        account.sinceTurn = 0
      }
      yield bytes
    }
  }

  const create = pubsub.createInboundStream.bind(pubsub)
  const read = pubsub.pipePeerReadStream.bind(pubsub)
  pubsub.createInboundStream = (peer, stream) => {
    pubsub.pipePeerReadStream = (_, frames) => read(peer, metered(String(peer), stream, frames))
    create(peer, stream)
  }
}

/** Returns false if the work is beyond the peer's budget. */
function spend(account: Account, work: number, now: number): boolean {
  const earned = ((now - account.at) * limits.GOSSIP_WORK_PER_SECOND) / 1000
  const left = Math.min(account.left + earned, limits.GOSSIP_BURST_WORK) - work
  account.left = Math.max(0, left)
  account.at = now
  account.sinceTurn += work
  return left >= 0
}

/** The size of the varint in front of a frame. */
function prefixBytes(length: number): number {
  return Math.ceil((32 - Math.clz32(length | 1)) / 7)
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}

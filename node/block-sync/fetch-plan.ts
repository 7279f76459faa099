/**
 * Decides which blocks to request from which peer. The decision depends on the blocks that have arrived, the
 * requests in progress, and the heights that peers claim. Blocks are imported in order, so the lowest missing
 * heights are requested first. Each range of heights goes to one peer, and each peer is asked for one range
 * at a time.
 *
 * The request limits do not apply to the next block to import, so that neither slow peers nor a full buffer
 * can hold it up. If that block does not arrive in time, a second peer is asked for the same range. A node
 * that has nearly caught up asks the second peer sooner, because the other validators may need its vote.
 */
import {
  SYNC_BATCH_BLOCKS,
  SYNC_BUFFER_BYTES,
  SYNC_GRACE_MS,
  SYNC_HEDGE_MS,
  SYNC_NEAR_BLOCKS,
  SYNC_RANGE_BYTES,
  SYNC_RANGES,
  SYNC_WINDOW_BLOCKS,
} from './limits.ts'

/** A range of heights for one peer: from `from` up to, but not including, `to`. */
export interface FetchRange {
  readonly peer: string
  readonly from: number
  readonly to: number
}

export interface FetchView {
  readonly head: number
  /**
   * The first height that cannot be requested yet, because this node does not know the validator set at that
   * height.
   */
  readonly end: number
  readonly nowMs: number
  /** Peers without a current request, in order of preference, each with the height that it claims. */
  readonly free: readonly { readonly peer: string; readonly height: number }[]
  /** Requests in progress. `from` is the next height that the peer must send. */
  readonly underWay: readonly (FetchRange & { readonly sinceMs: number })[]
  /**
   * Whether the block at this height has been downloaded and is waiting for earlier blocks to be imported.
   */
  readonly hasArrived: (height: number) => boolean
  readonly heldBytes: number
}

export function planBlockRequests(view: FetchView): readonly FetchRange[] {
  const { head, underWay, heldBytes } = view
  const free = [...view.free]
  const ranges: FetchRange[] = []

  const assignToPeer = (from: number, to: number): number | undefined => {
    const index = free.findIndex(({ height }) => height >= from)
    const [chosen] = index < 0 ? [] : free.splice(index, 1)
    if (chosen === undefined) return undefined
    const end = Math.min(to, chosen.height + 1)
    ranges.push({ peer: chosen.peer, from, to: end })
    return end
  }

  const overdue = findOverdueRange(view)
  if (overdue !== undefined) assignToPeer(head + 1, overdue.to)

  const isWanted = (height: number): boolean =>
    !view.hasArrived(height) && !underWay.some(({ from, to }) => from <= height && height < to)
  // The window moves by whole batches. Otherwise each imported block would cause a request for one more.
  const last = Math.min(head - (head % SYNC_BATCH_BLOCKS) + SYNC_WINDOW_BLOCKS, view.end - 1)
  for (let from = head + 1; from <= last;) {
    if (!isWanted(from)) {
      from++
      continue
    }

    const count = underWay.length + ranges.length
    const reserved = heldBytes + (count + 1) * SYNC_RANGE_BYTES
    if (from !== head + 1 && (count >= SYNC_RANGES || reserved > SYNC_BUFFER_BYTES)) break

    let to = from + 1
    while (to < from + SYNC_BATCH_BLOCKS && to <= last && isWanted(to)) to++
    const end = assignToPeer(from, to)
    // Stop if no idle peer has this height, because then no idle peer has a higher one either.
    if (end === undefined) break
    from = end
  }
  return ranges
}

/**
 * Returns the requested range that contains the next block to import, if that request is overdue and no
 * second peer has been asked yet.
 */
function findOverdueRange({ head, nowMs, free, underWay, hasArrived }: FetchView): FetchRange | undefined {
  if (hasArrived(head + 1)) return undefined
  const awaited = underWay.filter(({ from, to }) => from <= head + 1 && head + 1 < to)
  const [request] = awaited
  // The node counts as nearly caught up if at least one idle peer claims a height just above ours. If the
  // highest claim were used instead, a faulty peer could lengthen the wait.
  const isNear = free.some(({ height }) => head < height && height <= head + SYNC_NEAR_BLOCKS)
  const waitMs = isNear ? SYNC_GRACE_MS : SYNC_HEDGE_MS
  return awaited.length === 1 && request !== undefined && nowMs - request.sinceMs >= waitMs
    ? request
    : undefined
}

/**
 * Records penalty points for peers that break rules. A peer that reaches the threshold is banned for a while,
 * and then starts again from zero.
 */

import { DENY_MS, MAX_SCORED_PEERS, SCORE_HALF_LIFE_MS, SCORE_THRESHOLD } from '../limits.ts'
import type { PeerScoreOptions } from '../tuning.ts'
import type { PeerName } from '../types.ts'

export interface PeerScores {
  /** Adds penalty points. Returns true if these points get the peer banned. */
  penalise(peer: PeerName, points: number): boolean
  /** Returns a peer's current points, or the threshold if the peer is banned. */
  points(peer: PeerName): number
  isDenied(peer: PeerName): boolean
}

interface Entry {
  readonly points: number
  readonly at: number
}

/** Creates an empty table of scores. `now` returns the time in milliseconds and must be monotonic. */
export function createPeerScores(
  now: () => number,
  { threshold = SCORE_THRESHOLD, denyMs = DENY_MS, maxPeers = MAX_SCORED_PEERS }: PeerScoreOptions = {},
): PeerScores {
  const entries = new Map<PeerName, Entry>()
  const deniedUntil = new Map<PeerName, number>()

  const decayedPoints = (entry: Entry): number =>
    entry.points * 0.5 ** ((now() - entry.at) / SCORE_HALF_LIFE_MS)

  const forgetLightest = (): void => {
    let lightest: PeerName | undefined
    let fewest = Number.POSITIVE_INFINITY
    for (const [peer, entry] of entries) {
      const left = decayedPoints(entry)
      if (left >= fewest) continue
      lightest = peer
      fewest = left
    }
    if (lightest !== undefined) entries.delete(lightest)
  }

  const deny = (peer: PeerName): void => {
    entries.delete(peer)
    // Delete before inserting, so that the map's first entry is always the ban that expires first.
    deniedUntil.delete(peer)
    deniedUntil.set(peer, now() + denyMs)
    const [firstToExpire] = deniedUntil.keys()
    if (deniedUntil.size > maxPeers && firstToExpire !== undefined) deniedUntil.delete(firstToExpire)
  }

  const isDenied = (peer: PeerName): boolean => {
    const until = deniedUntil.get(peer)
    if (until === undefined) return false
    if (now() < until) return true
    deniedUntil.delete(peer)
    return false
  }

  const points = (peer: PeerName): number => {
    if (isDenied(peer)) return threshold
    const entry = entries.get(peer)
    return entry === undefined ? 0 : decayedPoints(entry)
  }

  return {
    penalise: (peer, penalty) => {
      if (isDenied(peer)) return false
      const total = points(peer) + Math.max(0, penalty)
      if (total >= threshold) {
        deny(peer)
        return true
      }

      entries.set(peer, { points: total, at: now() })
      if (entries.size > maxPeers) forgetLightest()
      return false
    },
    points,
    isDenied,
  }
}

/**
 * Verifies the shuffles of a large count for a trustee that does not run a validator. The shuffles come from
 * their pieces, not from the archive. So a later check of the same election continues after the last verified
 * shuffle, and reads no ballot again.
 */

import { toHex } from '../../base/bytes.ts'
import { LruMap } from '../../base/lru-map.ts'
import { ok, refuse } from '../../base/result.ts'
import { isTrusteesWork } from '../mixing/mixing-work.ts'
import type { FlatRows } from '../mixing/mixnet.ts'
import { type LoadPiece, loadWork, rowsAfter } from '../mixing/review-job.ts'
import { electionOf } from '../record/belenios-election.ts'
import type { ElectionWithCeremony } from '../types.ts'
import { findShufflerShortage, type ShuffleVerifier, type TallyCheck } from './board-counter.ts'

/** Maximum number of elections whose verified ciphertexts are kept. */
const MAX_CACHED = 4

interface Source {
  readonly networkId: Uint8Array
  readonly checkShuffle: ShuffleVerifier
  readonly piece: LoadPiece
}

interface Verified {
  /** Names the ballots, then each shuffle that led to `rows`. */
  readonly steps: readonly string[]
  readonly rows: FlatRows
}

export class ReviewedShuffles {
  readonly #source: Source
  readonly #cache = new LruMap<Verified>(MAX_CACHED)

  constructor(source: Source) {
    this.#source = source
  }

  /** `recount` verifies the ballots and returns their ciphertexts. Rejects if a piece is not available. */
  async check(
    election: ElectionWithCeremony,
    recount: () => Promise<TallyCheck>,
    signal: AbortSignal,
  ): Promise<TallyCheck> {
    const { networkId, checkShuffle, piece } = this.#source
    const { record, ceremony } = election
    const shuffles = record.review!.accepted.filter(({ kind }) => kind === 'shuffle')

    const unsigned = shuffles.find((work) => !isTrusteesWork(networkId, record, ceremony, work))
    if (unsigned !== undefined)
      return refuse('wrong-tally', `trustee ${unsigned.owner} has not signed its shuffle on the board`)
    const shortage = findShufflerShortage(
      election,
      shuffles.map(({ owner }) => owner),
    )
    if (shortage !== undefined) return refuse('wrong-tally', shortage)

    const steps = [identifyBallots(election), ...shuffles.map(({ pieces }) => pieces.map(toHex).join())]
    let verified = this.#cache.get(record.draft.uuid)
    if (verified === undefined || verified.steps.some((step, i) => step !== steps[i])) {
      const counted = await recount()
      if (!counted.ok) return counted
      verified = { steps: steps.slice(0, 1), rows: counted.value }
      this.#cache.set(record.draft.uuid, verified)
    }

    for (const work of shuffles.slice(verified.steps.length - 1)) {
      const compact = await checkShuffle(
        electionOf(record)!,
        verified.rows,
        await loadWork(work, piece),
        signal,
      )
      if (compact.length === 0)
        return refuse('wrong-tally', `the shuffle of trustee ${work.owner} on the board is false`)
      verified = {
        steps: steps.slice(0, verified.steps.length + 1),
        rows: rowsAfter(compact, verified.rows.length),
      }
      this.#cache.set(record.draft.uuid, verified)
    }
    return ok(verified.rows)
  }
}

/** Joins all fields of the record that a recount of the ballots confirms. */
function identifyBallots({ record }: ElectionWithCeremony): string {
  const { electionHash, roll, ballotsRoot, tally, voted, votedWeight, review } = record
  const hashes = [electionHash, roll?.hash, ballotsRoot, tally, review?.accepted[0]?.outcome?.hash]
  return [...hashes.map((hash) => hash && toHex(hash)), voted, votedWeight].join()
}

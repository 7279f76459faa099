/**
 * Verifies the shuffles of a large count for a trustee that does not run a validator. The shuffles come from
 * their pieces, not from the archive. So a later check of the same election continues after the last verified
 * shuffle, and reads no ballot again.
 */
import { LruMap, ok, refuse, toHex } from '../../core/base/index.ts'
import {
  electionOf,
  type FlatRows,
  isTrusteesWork,
  type LoadPiece,
  loadWork,
  rowsAfter,
} from '../../core/ledger/index.ts'
import type { ElectionWithCeremony } from '../types.ts'
import { lackOfShufflers, type ShuffleVerifier, type TallyCheck } from './count.ts'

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
  readonly #kept = new LruMap<Verified>(MAX_CACHED)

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
    const lack = lackOfShufflers(
      election,
      shuffles.map(({ owner }) => owner),
    )
    if (lack !== undefined) return refuse('wrong-tally', lack)
    const steps = [ballotsName(election), ...shuffles.map(({ pieces }) => pieces.map(toHex).join())]
    let kept = this.#kept.get(record.draft.uuid)
    if (kept === undefined || kept.steps.some((step, i) => step !== steps[i])) {
      const counted = await recount()
      if (!counted.ok) return counted
      kept = { steps: steps.slice(0, 1), rows: counted.value }
      this.#kept.set(record.draft.uuid, kept)
    }
    for (const work of shuffles.slice(kept.steps.length - 1)) {
      const whole = await checkShuffle(electionOf(record)!, kept.rows, await loadWork(work, piece), signal)
      if (whole.length === 0)
        return refuse('wrong-tally', `the shuffle of trustee ${work.owner} on the board is false`)
      kept = { steps: steps.slice(0, kept.steps.length + 1), rows: rowsAfter(whole, kept.rows.length) }
      this.#kept.set(record.draft.uuid, kept)
    }
    return ok(kept.rows)
  }
}

/** Joins all fields of the record that a recount of the ballots confirms. */
function ballotsName({ record }: ElectionWithCeremony): string {
  const { electionHash, roll, ballotsRoot, tally, voted, votedWeight, review } = record
  const hashes = [electionHash, roll?.hash, ballotsRoot, tally, review?.accepted[0]?.outcome?.hash]
  return [...hashes.map((hash) => hash && toHex(hash)), voted, votedWeight].join()
}

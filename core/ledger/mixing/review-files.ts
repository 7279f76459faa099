/** Writes the archive's files of a reviewed count (review.ts) from their pieces, without whole texts. */
import { concatAll, fromUtf8 } from '../../base/index.ts'
import type { LongEntry } from '../../election/index.ts'
import * as belenios from '../../election/internal.ts'
import { CIPHERTEXT_BYTES } from '../../election/internal.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { computeVerificationKey } from '../record/trustees.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { ReviewedWork } from '../types.ts'
import { collectRollOrderedCiphertexts } from './mixnet.ts'
import { type LoadPiece, loadWork } from './review-job.ts'
import { requireCountReview } from './turns.ts'

/** Yields each accepted work with its file. Loads a work only when the file before it has been read. */
export async function* loadReviewedFiles(
  found: ElectionState,
  load: LoadPiece,
): AsyncGenerator<readonly [ReviewedWork, LongEntry]> {
  const { record, ceremony, election } = found
  const { questions } = record.draft
  const rows = countMixnetQuestions(record.draft)

  const buildTally = (ciphertexts: belenios.StoredBytes): belenios.FlatTally =>
    belenios.flatTally(questions, found.tally!, belenios.equalParts(ciphertexts, rows))
  const formatFile = ({ kind, owner, outcome }: ReviewedWork, whole: Uint8Array): Iterable<Uint8Array> => {
    if (kind === 'tally') return belenios.tallyText(questions, buildTally(whole))
    if (kind === 'shuffle') return belenios.shuffleText(whole, rows)
    if (kind === 'result') return belenios.resultText(questions, { counts: outcome!.counts, votes: whole })
    const key = computeVerificationKey(record.draft, ceremony, owner)
    // Zeros serve as the tally, because only the lengths of its rows matter.
    const tally = buildTally(createZeroBytes(rows * record.voted * CIPHERTEXT_BYTES))
    return belenios.decryptionText(questions, tally, belenios.compactDecryption(election!, key, whole))
  }
  const loadBytes = async (work: ReviewedWork): Promise<Uint8Array> =>
    work.kind === 'tally'
      ? concatAll(collectRollOrderedCiphertexts(found).map(belenios.sortRow))
      : loadWork(work, load)

  for (const work of requireCountReview(record).accepted) {
    const { hash, length } = work.outcome!
    yield [
      work,
      {
        kind: 'long',
        hash,
        length,
        texts: decodeAsciiParts(formatFile(work, await loadMixingWorkCached(work, loadBytes))),
      },
    ]
  }
}

function createZeroBytes(length: number): belenios.StoredBytes {
  return { length, subarray: (from, to) => new Uint8Array(to - from) }
}

/** The works that some reader still holds. All readers of an archive share them. */
const loadedWorks = new WeakMap<ReviewedWork, Promise<Uint8Array> | WeakRef<Uint8Array>>()

async function loadMixingWorkCached(
  work: ReviewedWork,
  load: (work: ReviewedWork) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  const known = loadedWorks.get(work)
  const held = known instanceof WeakRef ? known.deref() : known
  if (held !== undefined) return held

  const loading = load(work).finally(() => loadedWorks.delete(work))
  loadedWorks.set(work, loading)
  const whole = await loading
  loadedWorks.set(work, new WeakRef(whole))
  return whole
}

function* decodeAsciiParts(ascii: Iterable<Uint8Array>): Iterable<string> {
  for (const part of ascii) yield fromUtf8(part)!
}

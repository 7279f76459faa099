/** Writes the archive's files of a reviewed count (review.ts) from their pieces, without whole texts. */
import { concatAll, fromUtf8 } from '../../base/bytes.ts'
import type { LongEntry } from '../../election/archive/archive.ts'
import { compactDecryption } from '../../election/mixnet/decryption-form.ts'
import { CIPHERTEXT_BYTES, equalParts, type StoredBytes } from '../../election/mixnet/record-list.ts'
import { type FlatTally, flatTally, sortRow } from '../../election/mixnet/rows.ts'
import { decryptionText, resultText, shuffleText, tallyText } from '../../election/mixnet/texts.ts'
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

  const buildTally = (ciphertexts: StoredBytes): FlatTally =>
    flatTally(questions, found.tally!, equalParts(ciphertexts, rows))
  const formatFile = ({ kind, owner, outcome }: ReviewedWork, whole: Uint8Array): Iterable<Uint8Array> => {
    if (kind === 'tally') return tallyText(questions, buildTally(whole))
    if (kind === 'shuffle') return shuffleText(whole, rows)
    if (kind === 'result') return resultText(questions, { counts: outcome!.counts, votes: whole })
    const key = computeVerificationKey(record.draft, ceremony, owner)
    // Zeros serve as the tally, because only the lengths of its rows matter.
    const tally = buildTally(createZeroBytes(rows * record.voted * CIPHERTEXT_BYTES))
    return decryptionText(questions, tally, compactDecryption(election!, key, whole))
  }
  const loadBytes = async (work: ReviewedWork): Promise<Uint8Array> =>
    work.kind === 'tally'
      ? concatAll(collectRollOrderedCiphertexts(found).map(sortRow))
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

function createZeroBytes(length: number): StoredBytes {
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

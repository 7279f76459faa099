/**
 * Loads an election's mixnet and its encrypted rankings and grades from the stored state. The election's
 * record has only hashes of this data.
 */

import { equalBytes } from '../../base/bytes.ts'
import { batchesOf } from '../../base/collections.ts'
import { sha256 } from '../../crypto/hash.ts'
import { decodeLongDecryption, decodeShuffle } from '../../election/mixnet/bytes.ts'
import type { Shuffle } from '../../election/mixnet/shuffle.ts'
import { isNumbers } from '../../election/question-types.ts'
import type { PartialDecryption } from '../../election/types.ts'
import { ROLL_DEPTH } from '../limits.ts'
import { extendPartsHash } from '../mixing/mixing.ts'
import { collectSortedCiphertexts } from '../mixing/mixnet.ts'
import { hasFinalTally } from '../record/course.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { NO_NUMBERS, withVoterCiphertexts } from '../state/cast-numbers.ts'
import type { ElectionState } from '../state/election-state.ts'
import { unpackVoterCiphertexts } from '../state/image.ts'
import type { StoredRoll } from '../state/roll.ts'
import type { ElectionRecord, Mixing } from '../types.ts'
import { type ElectionParts, requireUndamaged, throwDamagedState } from './image-parts.ts'
import { buildListInSlices, SLICE_VALUES, type SlicedWork } from './slices.ts'

/**
 * Collects the voters' encrypted rankings and grades, and hashes them into a Merkle tree. The caller must
 * compare the tree's root with the root in the election's record.
 */
export function* rebuildVoterMixnetCiphertexts(
  roll: StoredRoll | undefined,
  parts: ElectionParts,
): SlicedWork<Pick<ElectionState, 'numbers' | 'numbersHashes'>> {
  const numbers = new Map(parts.numbers)
  for (const [position, packed] of [...parts.ciphertexts].sort(([a], [b]) => a - b)) {
    const entries =
      unpackVoterCiphertexts(packed) ??
      throwDamagedState(`the rankings from ballot ${position} on are malformed`)
    for (const [rollIndex, bytes] of entries) numbers.set(rollIndex, bytes)
    yield
  }

  const voters = roll?.voters ?? 0
  for (const rollIndex of numbers.keys())
    if (rollIndex >= voters) throwDamagedState('a ranking has a voter beyond the roll')
  const sizes = new Set(Array.from(numbers.values(), ({ length }) => length))
  if (sizes.size > 1) throwDamagedState('the encrypted rankings differ in size')
  // Such an entry would hide the rankings of later ballots at the next start.
  for (const position of parts.ciphertexts.keys())
    if (position >= parts.board.countBallots()) throwDamagedState('there are rankings beyond the board')

  const numbersHashes = yield* buildListInSlices(ROLL_DEPTH, voters, (rollIndex) => {
    const bytes = numbers.get(rollIndex)
    return bytes === undefined ? undefined : sha256(bytes)
  })

  let table = NO_NUMBERS
  for (const entries of batchesOf([...numbers], SLICE_VALUES)) {
    table = withVoterCiphertexts(table, entries)
    yield
  }
  return { numbers: table, numbersHashes }
}

/** Returns a record's `mixing` if the state stores its shuffles and decryptions. */
export function findStoredMixing(record: ElectionRecord): Mixing | undefined {
  return hasFinalTally(record) && record.review === undefined ? record.mixing : undefined
}

/** Adds the mixnet to a loaded election, if the mixing of its ballots has begun. */
export function* rebuildMixnet(
  election: ElectionState,
  { mixed, parts }: ElectionParts,
): SlicedWork<ElectionState> {
  const { record, tally } = election
  const { draft, decryptions, voted } = record
  const mixing = findStoredMixing(record)
  if (mixing === undefined || tally === undefined) {
    if (mixed.size > 0 || parts.size > 0) throwDamagedState('there are shuffles of no mixnet')
    return election
  }

  const rows = countMixnetQuestions(draft)
  const asksForNumbers = draft.questions.map(isNumbers)
  const lengths = tally.ciphertexts.map(({ length }, i) => (asksForNumbers[i] ? voted : length))
  const requireStored = (number: number, hash: Uint8Array): Uint8Array => {
    const bytes = mixed.get(number)
    return bytes !== undefined && equalBytes(sha256(bytes), hash)
      ? bytes
      : throwDamagedState(`shuffle or decryption ${number} is missing or changed`)
  }

  const shuffles: Shuffle[] = []
  for (const [i, { hash }] of mixing.shuffles.entries()) {
    shuffles.push(requireUndamaged('a shuffle', decodeShuffle(requireStored(i, hash), rows, voted)))
    yield
  }

  const decrypted: PartialDecryption[] = []
  for (const [i, { decryption }] of decryptions.entries()) {
    decrypted.push(
      requireUndamaged(
        'a decryption',
        decodeLongDecryption(requireStored(shuffles.length + i, decryption), lengths),
      ),
    )
    yield
  }

  const pending = rebuildPendingMixingParts(mixing.publications, parts)
  return {
    ...election,
    mixnet: { rows: collectSortedCiphertexts(election), shuffles, parts: pending, decryptions: decrypted },
  }
}

function rebuildPendingMixingParts(
  publications: Mixing['publications'],
  storedParts: ElectionParts['parts'],
): ReadonlyMap<number, readonly Uint8Array[]> {
  if (storedParts.size !== publications.length) throwDamagedState('there are parts of no shuffle')
  return new Map(
    publications.map(({ owner, parts, digest }) => {
      const ofTrustee = storedParts.get(owner)
      const ordered = Array.from(
        { length: parts },
        (_, i) => ofTrustee?.get(i) ?? throwDamagedState('a part is missing'),
      )
      const computedDigest = ordered.reduce<Uint8Array | undefined>(extendPartsHash, undefined)
      return computedDigest !== undefined && equalBytes(computedDigest, digest) && ofTrustee?.size === parts
        ? [owner, ordered]
        : throwDamagedState('the parts of a shuffle have another digest')
    }),
  )
}

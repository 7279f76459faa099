/**
 * Runs the audit's checks A15 to A18, which cover the steps from the end of voting to the result
 * (specification 4.18 to 4.21). If the archive has not reached a step yet, the report only notes that.
 *
 * The audit checks each claimed vote count m by comparing [m]G with the decrypted point, so it never has to
 * search for a discrete logarithm. It verifies decryptions against the tally in the archive, not against its
 * own recomputed tally. So a wrong tally fails only check A15, which compares the two tallies.
 *
 * Since release 3.3.0, the official Belenios server keeps a threshold trustee's decryption even if its proofs
 * are wrong. Such a decryption does no harm if enough other decryptions are correct, so the audit notes it
 * and leaves it out of the result. The audit fails only if the result cannot be computed without that
 * decryption, or if the decryption has the wrong shape.
 */
import { concatAll, equalBytes } from '../../base/bytes.ts'
import { encodePoint, GENERATOR } from '../../crypto/group.ts'
import { linearCombination } from '../../crypto/points.ts'
import { parseOwned } from '../archive/read-events.ts'
import { verificationKeys } from '../dkg/trustee-keys.ts'
import { credentialsAmong, exchangeIn } from '../exchange/exchange.ts'
import type { AnyResult, DecryptedValue } from '../formats/tally-json.ts'
import { decryptRows, type FlatDecryption } from '../mixnet/plaintexts.ts'
import type { ListedDecryption } from '../mixnet/read-texts.ts'
import {
  chunkIn,
  joined,
  type StoredBytes,
  scalarsIn,
  WORD_BYTES,
  wholeOf,
  wordAt,
} from '../mixnet/record-list.ts'
import { countOf, type FlatTally } from '../mixnet/rows.ts'
import { decodeNumbers } from '../numbers/points.ts'
import { isNumbers } from '../question-types.ts'
import { parseSizedTally } from '../tally/encrypted-tally.ts'
import {
  type DecryptionRejection,
  findDecryptionFaults,
  type StatedDecryption,
} from '../tally/partial-decryption.ts'
import { canCombine, listMissingDecryptions } from '../tally/result.ts'
import type { EventType, TrusteeKind } from '../types.ts'
import type { CountedBallots } from './ballots.ts'
import { type AuditedBoard, type LocatedEvent, takePayload } from './board.ts'
import { type AuditChecklist, valueOrFail } from './checklist.ts'
import { auditFactors } from './factors.ts'
import { selectParsers } from './forms.ts'
import { type AuditReport, NOT_YET } from './report.ts'
import type { SetupParts } from './setup.ts'
import { auditShuffles } from './shuffles.ts'

/** The result that an archive claims, and the audit's results about its decryption. */
export interface AuditedOutcome extends Pick<AuditReport, 'unproven' | 'irregular'> {
  readonly result?: AnyResult
  /** The decrypted credentials, if the election is an exchange. */
  readonly credentials?: readonly Uint8Array[]
}

/**
 * Verifies the tally, the decryptions and the result. `proofs` is the content of the file that proves the
 * decryption factors correct (`proofs-file.ts`), if there is one.
 */
export function auditOutcome(
  board: AuditedBoard,
  setup: SetupParts,
  counted: CountedBallots | undefined,
  proofs: Uint8Array | undefined,
  checklist: AuditChecklist,
): AuditedOutcome {
  const eventsOf = (type: EventType): readonly LocatedEvent[] =>
    board.events.filter(({ event }) => event.type === type)

  const tallies = eventsOf('EncryptedTally')
  if (tallies.length === 0) checklist.note('A15', NOT_YET)
  const unshuffled = tallies.map((event) => auditTally(board, event, setup, counted, checklist))[0]
  const tally = auditShuffles(board, setup, unshuffled, checklist)

  const results = eventsOf('Result')
  const isDecrypted = results.length > 0
  const { trustees } = setup
  const decryptions = auditDecryptions(
    board,
    eventsOf('PartialDecryption'),
    { ...setup, isDecrypted },
    tally,
    checklist,
  )
  const owners = new Set(decryptions.map(({ owner }) => owner))

  if (trustees === undefined && isDecrypted) checklist.unchecked('A17', 'the trustees cannot be used')
  else if (trustees === undefined) checklist.note('A17', NOT_YET)
  else
    for (const missing of listMissingDecryptions(trustees, owners))
      if (isDecrypted) checklist.fail('A17', missing)
      else checklist.note('A17', `${NOT_YET}: ${missing}`)

  if (!isDecrypted) checklist.note('A18', NOT_YET)
  const canDecrypt = isDecrypted && trustees !== undefined && canCombine(trustees, owners)
  const points = canDecrypt ? tally && decryptRows(trustees, tally, decryptions) : undefined
  const [claimed] = results.map((event) => auditResult(board, event, setup, points, checklist))
  return { ...claimed, ...auditFactors({ ...setup, tally, decryptions, points }, proofs, checklist) }
}

function auditTally(
  board: AuditedBoard,
  by: LocatedEvent,
  { election }: SetupParts,
  counted: CountedBallots | undefined,
  checklist: AuditChecklist,
): FlatTally | undefined {
  const fail = checklist.failAt('A15', by)
  const sized = valueOrFail(parseSizedTally(takePayload(board, by) ?? ''), fail)
  if (sized === undefined) return undefined

  const { num_tallied: numTallied, total_weight: totalWeight, encrypted_tally: hash } = sized
  const tally = valueOrFail(selectParsers(election).tally(board.takeLongText(hash, by, 'the tally')), fail)
  if (counted === undefined) {
    checklist.unchecked('A15', 'the ballots cannot be counted')
    return tally
  }

  if (numTallied !== counted.count) fail(`num_tallied is ${numTallied}, ${counted.count} ballots count`)
  if (totalWeight !== counted.totalWeight)
    fail(`total_weight is ${totalWeight}, the ballots weigh ${counted.totalWeight}`)
  for (const { question, choice } of tally === undefined ? [] : compareTallies(tally, counted.tally)) {
    const asked = election?.questions[question]
    if (asked !== undefined && isNumbers(asked))
      fail(
        `question ${question + 1}, place ${choice + 1}: not what the ballots have there when they are sorted`,
      )
    else fail(`question ${question + 1}, choice ${choice + 1}: not the sum of the ballots`)
  }

  if (counted.heavy > 0 && election?.questions.some(isNumbers) === true)
    fail(`numbers of voters with a weight other than 1 cannot be tallied; ballots: ${counted.heavy}`)
  return tally
}

/** Yields the locations at which two tallies differ, or at which only one of them has a ciphertext. */
function* compareTallies(
  a: FlatTally,
  b: FlatTally,
): Generator<{ readonly question: number; readonly choice: number }> {
  for (let question = 0; question < Math.max(a.length, b.length); question++) {
    const readRow = (tally: FlatTally): Uint8Array => wholeOf(tally[question] ?? new Uint8Array())
    const rowA = readRow(a)
    const rowB = readRow(b)
    for (let choice = 0; choice < Math.max(countOf(rowA), countOf(rowB)); choice++)
      if (!equalBytes(chunkIn(rowA, [choice, choice + 1], 2), chunkIn(rowB, [choice, choice + 1], 2)))
        yield { question, choice }
  }
}

const lengthsOf = (rows: readonly StoredBytes[], words: number): readonly number[] =>
  rows.map(({ length }) => length / (words * WORD_BYTES))

function stateDecryption(tally: FlatTally, { factors, proofs }: ListedDecryption): StatedDecryption {
  return {
    ciphertexts: lengthsOf(tally, 2),
    factors: lengthsOf(factors, 1),
    proofs: lengthsOf(proofs, 2),
    statements: (chunk) => {
      const ciphertexts = chunkIn(joined(tally), chunk, 2)
      const powers = chunkIn(joined(factors), chunk)
      const scalars = scalarsIn(chunkIn(joined(proofs), chunk, 2))
      return Array.from({ length: countOf(ciphertexts) }, (_, i) => ({
        base: wordAt(ciphertexts, 2 * i),
        power: wordAt(powers, i),
        challenge: scalars[2 * i]!,
        response: scalars[2 * i + 1]!,
      }))
    },
  }
}

function auditDecryptions(
  board: AuditedBoard,
  events: readonly LocatedEvent[],
  { election, trustees, isDecrypted }: SetupParts & { readonly isDecrypted: boolean },
  tally: FlatTally | undefined,
  checklist: AuditChecklist,
): readonly FlatDecryption[] {
  const good: FlatDecryption[] = []
  const wrong: WrongDecryption[] = []
  const firsts = new Map<number, string>()
  const keys = trustees === undefined ? undefined : verificationKeys(trustees)

  for (const by of events) {
    const fail = checklist.failAt('A16', by)
    const owned = valueOrFail(parseOwned(takePayload(board, by) ?? ''), fail)
    if (owned === undefined) continue

    const { owner, payload: hash } = owned
    const decryption = selectParsers(election).decryption(board.takeLongText(hash, by, 'the decryption'))
    if (!decryption.ok) fail(decryption.error.detail)

    const first = firsts.get(owner)
    if (first !== undefined) fail(`trustee ${owner} decrypted in ${first} already`)
    firsts.set(owner, first ?? by.place)
    const key = keys?.[owner - 1]
    if (keys !== undefined && key === undefined) fail(`there is no trustee ${owner}`)

    if (election === undefined || keys === undefined || tally === undefined)
      checklist.unchecked('A16', `${by.place}: the election, the trustees or the tally cannot be used`)
    else if (decryption.ok && key !== undefined) {
      const problems = [...findDecryptionFaults(election, key, stateDecryption(tally, decryption.value))]
      if (problems.length > 0) wrong.push({ owner, place: by.place, problems })
      else if (first === undefined) good.push({ owner, decryption: joined(decryption.value.factors) })
    }
  }

  if (trustees !== undefined) reportWrong(trustees, good, wrong, isDecrypted, checklist)
  return good
}

interface WrongDecryption {
  readonly owner: number
  readonly place: string
  readonly problems: readonly DecryptionRejection[]
}

/**
 * Reports wrong decryptions: as a note if the other trustees' decryptions are enough, otherwise as a failure.
 */
function reportWrong(
  trustees: readonly TrusteeKind[],
  good: readonly FlatDecryption[],
  wrong: readonly WrongDecryption[],
  isDecrypted: boolean,
  checklist: AuditChecklist,
): void {
  // Until there is a result, assume that every trustee will send a correct decryption, unless it has already
  // sent a wrong one.
  const owners = verificationKeys(trustees).map((_, index) => index + 1)
  const others = owners.filter((owner) => wrong.every((decryption) => decryption.owner !== owner))
  const isEnough = canCombine(trustees, new Set(isDecrypted ? good.map(({ owner }) => owner) : others))

  for (const { owner, place, problems } of wrong)
    if (isEnough && problems.every(({ code }) => code !== 'wrong-shape'))
      checklist.note(
        'A16',
        `${place}: trustee ${owner} sent wrong proofs; the result does without this decryption`,
      )
    else for (const { detail } of problems) checklist.fail('A16', `${place}: trustee ${owner}: ${detail}`)
}

function auditResult(
  board: AuditedBoard,
  by: LocatedEvent,
  { election }: SetupParts,
  points: readonly Uint8Array[] | undefined,
  checklist: AuditChecklist,
): AuditedOutcome {
  const fail = checklist.failAt('A18', by)
  const counts = valueOrFail(selectParsers(election).result(takePayload(board, by) ?? ''), fail)
  if (counts === undefined) return {}

  if (points === undefined) {
    checklist.unchecked('A18', 'the trustees, the tally or enough good decryptions are missing')
    return { result: counts }
  }

  const actual = counts.map(({ length }) => length).join()
  const expected = lengthsOf(points, 1).join()
  if (actual !== expected) fail(`${actual} counts for ${expected} choices`)
  for (const [question, row] of points.entries())
    for (const choice of findWrongCounts(counts[question] ?? [], row))
      fail(
        `question ${question + 1}, choice ${choice + 1}: ${counts[question]![choice]} is not what was decrypted`,
      )

  const isExchange = exchangeIn(election?.questions ?? []) !== undefined
  return { result: counts, ...(isExchange && { credentials: credentialsAmong(concatAll(points)) }) }
}

/**
 * Finds the indexes at which a row of the claimed result differs from the decrypted points. Ignores indexes
 * that are missing from the row.
 */
function findWrongCounts(row: readonly DecryptedValue[], points: Uint8Array): readonly number[] {
  return row.slice(0, points.length / WORD_BYTES).flatMap((claimed, place) => {
    const point = wordAt(points, place)
    // The parser has checked that a ranking has one number for each answer.
    const isRight =
      typeof claimed === 'bigint'
        ? equalBytes(encodePoint(linearCombination([[GENERATOR, claimed]])), point)
        : decodeNumbers(point, claimed.length).join() === claimed.join()
    return isRight ? [] : [place]
  })
}

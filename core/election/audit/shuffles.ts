/**
 * Runs the audit's checks A19 and A20 on the shuffles (specification 4.19). Rankings and grades are decrypted
 * one by one, so they are first shuffled to unlink them from their voters.
 *
 * The audit is stricter than the official Belenios tool. That tool accepts a shuffle by a trustee that does
 * not exist, two shuffles by one trustee, and a decryption before the shuffles have ended. However, even this
 * audit cannot detect a shuffle that is credited to the wrong trustee, because no proof names a shuffle's
 * author. Release 3.0 of that tool also accepts some shuffles with a point outside the subgroup.
 *
 * If all trustees that shuffled collude, they can link votes to voters. That adds no risk if the same
 * trustees could also decrypt the ballots together. But in elections run with the official tool, the trustees
 * that shuffle are often too few to decrypt. The result is still correct in that case, so the audit only adds
 * a note.
 */
import { parseOwned } from '../archive/read-events.ts'
import { verificationKeys } from '../dkg/trustee-keys.ts'
import { compactRows, type ListedShuffle, parseLongShuffle } from '../mixnet/read-texts.ts'
import type { StoredBytes } from '../mixnet/record-list.ts'
import { type FlatTally, hasValidPoints } from '../mixnet/rows.ts'
import { findShuffleError } from '../mixnet/verify-shuffle.ts'
import { type AnyElection, isNumbers } from '../question-types.ts'
import { listMissingDecryptions } from '../tally/result.ts'
import type { TrusteeKind } from '../types.ts'
import { type AuditedBoard, type LocatedEvent, takePayload } from './board.ts'
import type { AuditChecklist } from './checklist.ts'
import { nameTrustees, valueOrFail } from './checklist.ts'
import { NOT_YET } from './report.ts'
import type { SetupParts } from './setup.ts'

type Rows = readonly StoredBytes[]

/**
 * Verifies the shuffles. Returns the tally that the trustees decrypt, in which the last shuffle's ciphertexts
 * replace the unshuffled ones.
 */
export function auditShuffles(
  board: AuditedBoard,
  { election, trustees }: SetupParts,
  tally: FlatTally | undefined,
  checklist: AuditChecklist,
): FlatTally | undefined {
  const events = board.events.filter(({ event: { type } }) => type === 'Shuffle' || type === 'EndShuffles')
  if (election === undefined) {
    for (const { place } of events) checklist.unchecked('A05', `${place}: the election cannot be used`)
    return tally
  }
  if (!election.questions.some(isNumbers)) {
    for (const { place } of events)
      checklist.fail('A05', `${place}: no question of this election is shuffled`)
    return tally
  }

  checklist.withShuffles()
  const shuffles = events.filter(({ event }) => event.type === 'Shuffle')
  const isOver = shuffles.length < events.length
  if (!isOver) {
    const early = board.events.find(
      ({ event: { type } }) => type === 'PartialDecryption' || type === 'Result',
    )
    if (early !== undefined) checklist.fail('A05', `${early.place}: comes before EndShuffles`)
    checklist.note('A19', NOT_YET)
  }

  const owners = new Map<number, string>()
  let rows: Rows | undefined = tally?.filter((_, i) => isNumbers(election.questions[i]!))
  let isVerified = true
  for (const by of shuffles) {
    const shuffle = readShuffle(board, by, trustees, owners, checklist)
    if (rows === undefined) checklist.unchecked('A19', `${by.place}: what it shuffles cannot be used`)
    const faults = rows && shuffle && findShuffleFaults(election, rows, shuffle)
    for (const fault of faults ?? []) checklist.fail('A19', `${by.place}: ${fault}`)
    isVerified = faults?.length === 0
    rows = shuffle?.ciphertexts
  }

  checkShufflers(trustees, new Set(owners.keys()), isOver, checklist)
  const mixed = tally && rows && replaceRows(election, tally, rows)
  return isVerified || mixed?.every(hasValidPoints) ? mixed : undefined
}

/** Puts shuffled rows into the tally; undefined if a row is missing. */
function replaceRows({ questions }: AnyElection, tally: FlatTally, rows: Rows): FlatTally | undefined {
  let next = 0
  const merged = questions.map((question, i) => (isNumbers(question) ? rows[next++] : tally[i]))
  return merged.every((row) => row !== undefined) ? merged : undefined
}

function readShuffle(
  board: AuditedBoard,
  by: LocatedEvent,
  trustees: readonly TrusteeKind[] | undefined,
  owners: Map<number, string>,
  checklist: AuditChecklist,
): ListedShuffle | undefined {
  const fail = checklist.failAt('A19', by)
  const owned = valueOrFail(parseOwned(takePayload(board, by) ?? ''), fail)
  if (owned === undefined) return undefined

  const { owner, payload } = owned
  const first = owners.get(owner)
  if (first !== undefined) fail(`trustee ${owner} shuffled in ${first} already`)
  else owners.set(owner, by.place)
  if (trustees !== undefined && verificationKeys(trustees)[owner - 1] === undefined)
    fail(`there is no trustee ${owner}`)

  return valueOrFail(parseLongShuffle(board.takeLongText(payload, by, 'the shuffle')), fail)
}

function findShuffleFaults(election: AnyElection, before: Rows, shuffle: ListedShuffle): readonly string[] {
  const rows = compactRows(shuffle, before)
  if (!rows.ok) return [rows.error.detail]
  return rows.value.flatMap((row, i) => {
    const fault = findShuffleError(election, [before[i]!], row)
    return fault === undefined ? [] : [`the shuffle of row ${i + 1}: ${fault}`]
  })
}

function checkShufflers(
  trustees: readonly TrusteeKind[] | undefined,
  owners: ReadonlySet<number>,
  isOver: boolean,
  checklist: AuditChecklist,
): void {
  if (!isOver) checklist.note('A20', NOT_YET)
  else if (owners.size === 0) checklist.fail('A20', 'nobody shuffled the ballots')
  else if (trustees === undefined) checklist.unchecked('A20', 'the trustees cannot be used')
  else if (listMissingDecryptions(trustees, owners).length > 0) {
    const subject = nameTrustees([...owners].sort((a, b) => a - b))
    checklist.note(
      'A20',
      `only ${subject} shuffled, and could find out who voted what; to decrypt, more trustees are needed`,
    )
  }
}

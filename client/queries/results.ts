/**
 * Recomputes the result of an election, or of a poll over several electorates, on this device. Verifies every
 * partial decryption in the certified record.
 */
import { loadArithmetic } from '../../core/crypto/index.ts'
import { addCounts, type Counts } from '../../core/election/index.ts'
import { splitDescription } from '../../core/election/rules/index.ts'
import {
  agreedTotals,
  canSharePoll,
  companionOf,
  type ElectionRecord,
  electorateUuid,
  givesPollId,
  hasResult,
  isIdTaken,
  isPollId,
  isVoid,
  isVoided,
  lacksTotals,
  MAX_ELECTORATES,
  recount,
  statusOf,
  verifyPoll,
} from '../../core/ledger/index.ts'
import { encodeUuid } from '../../network/index.ts'
import { PsephosError } from '../error.ts'
import { ELECTORATES_AT_ONCE } from '../limits.ts'
import type { gapInSum } from '../result/figures.ts'
import type { CertifiedElection, CertifiedElectorate, CertifiedPoll } from '../types.ts'
import { type ChainReader, electionCheck, queryProved, readElection } from './certified-reads.ts'
import { withOtherQuestions } from './same-questions.ts'
import { latestCopy } from './series.ts'

/**
 * Reads a result. Fails with `not-tallied` if there is none yet, and with `result-wrong` if it does not
 * follow from the decryptions.
 */
export async function readResult(
  reader: ChainReader,
  uuid: string,
): Promise<CertifiedElection & { readonly result: Counts }> {
  const [read] = await Promise.all([readElection(reader, uuid), loadArithmetic()])
  const result = resultOf(read)
  if (result !== undefined) return { ...read, result }
  const { record, height } = read
  const lack = isVoid(record) ? 'will have no result' : 'has no result yet'
  const text = `election ${uuid} ${lack}: its status is ${statusOf(record)} at height ${height}`
  throw new PsephosError('not-tallied', text)
}

/** Recomputes the result of an election; undefined if it has none yet. */
export function resultOf({ record, ceremony, height }: CertifiedElection): Counts | undefined {
  const counts = recount(record, ceremony)
  if (counts.ok) return counts.value
  if (counts.error.code === 'no-result') return undefined
  throw new PsephosError(
    'result-wrong',
    `a quorum certified a wrong result of ${record.draft.uuid} at height ${height}: ${counts.error.detail}`,
  )
}

/**
 * Reads a poll by its id, with the results available so far and their sum. Fails with `unknown-election` if
 * the poll does not exist, if an electorate is missing, or if an ordinary election took the same id first.
 */
export async function readPoll(reader: ChainReader, id: string): Promise<CertifiedPoll> {
  if (!isPollId(id))
    throw new PsephosError('unknown-election', `"${id.slice(0, 64)}" is not the id of a poll`)
  await requireNoEarlierElection(reader, id)
  const [reads] = await Promise.all([readAll(reader, id), loadArithmetic()])
  const records = reads.map(({ record }) => record)
  const names = verifyPoll(reader.trust.networkId, id, records)
  if (!names.ok) throw new PsephosError('unknown-election', names.error.detail)
  // Check the id again: an election may have taken it while the electorates were being read.
  await requireOwnId(reader, id, names.value.electorates.length)
  const holders: Holder[] = []
  for (const read of reads.slice(0, names.value.electorates.length))
    holders.push(await holderOf(reader, read))
  // Voided figures stay public, but they are never added to those of a repeated vote.
  const isRepeated = holders.some(({ read }) => hasResult(read.record))
  const electorates = names.value.electorates.map((name, number): CertifiedElectorate => {
    const { read, corrected } = holders[number]!
    const [result, paper] =
      isRepeated && isVoided(read.record) ? [] : [resultOf(read), agreedTotals(read.record)]
    return {
      name,
      read,
      ...(corrected.length > 0 && { corrected }),
      ...(result && { result }),
      ...(paper && { paper }),
    }
  })
  const held = electorates.map(({ read }) => read.record)
  const differing = withOtherQuestions(held, records[0])
  if (differing.length > 0) {
    const otherQuestions = differing.map((record) => electorates[held.indexOf(record)]!.name)
    return { id, name: names.value.poll, electorates, isComplete: false, otherQuestions }
  }
  const sum = sumOf(electorates.flatMap(({ result }) => (result === undefined ? [] : [result])))
  const papers = electorates.flatMap(({ paper }) => (paper === undefined ? [] : [paper]))
  const counts = sumOf(papers.map((paper) => paper.counts))
  const ballots = papers.reduce((all, paper) => all + paper.ballots, 0)
  const wording = wordingOf(electorates[0]!.read.record)
  const others = electorates.filter(({ read }) => wordingOf(read.record) !== wording)
  return {
    id,
    name: names.value.poll,
    electorates,
    isComplete: electorates.every((one) => gapOf(one) === undefined),
    ...(others.length > 0 && { otherDescriptions: others.map(({ name }) => name) }),
    ...(sum && { sum }),
    ...(counts && { paper: { ballots, counts } }),
  }
}

type Holder = Awaited<ReturnType<typeof latestCopy>>

/**
 * Follows an electorate to its copy. Before protocol version 5, a copy can ask other questions, and stands
 * alone.
 */
async function holderOf(reader: ChainReader, read: CertifiedElection): Promise<Holder> {
  if (read.record.ending?.electorates === undefined) return { read, corrected: [] }
  return latestCopy((uuid) => readElection(reader, uuid), read)
}

/** Returns what an electorate tells its voters beside the questions. A copy has a companion of its own. */
function wordingOf(record: ElectionRecord): string {
  return JSON.stringify([splitDescription(record.draft.description).text, companionOf(record).translations])
}

/**
 * Throws if an ordinary election took the poll's id before electorate 0 was drafted. This early check needs
 * only electorate 0.
 */
async function requireNoEarlierElection(reader: ChainReader, id: string): Promise<void> {
  const election = await locationText(reader, id)
  if (election === undefined) return
  const first = await locationText(reader, electorateUuid(id, 0))
  if (first === undefined || isIdTaken(election, [first])) throw idTaken(id)
}

/** Throws if an ordinary election took the poll's id before all of the poll's electorates were drafted. */
async function requireOwnId(reader: ChainReader, id: string, electorates: number): Promise<void> {
  const election = await locationText(reader, id)
  if (election === undefined) return
  const places: number[] = []
  for (let number = 0; number < electorates && !isIdTaken(election, places); number++) {
    const place = await locationText(reader, electorateUuid(id, number))
    if (place === undefined) throw new PsephosError('no-peer', `no peer that answers has all of poll ${id}`)
    places.push(place)
  }
  if (isIdTaken(election, places)) throw idTaken(id)
}

function idTaken(id: string): PsephosError {
  return new PsephosError('unknown-election', `${id} is no poll: an election had this id first`)
}

/**
 * Reads the certified position of an election in the list of all elections. Undefined if the election does
 * not exist.
 */
async function locationText(reader: ChainReader, uuid: string): Promise<number | undefined> {
  const { value, proof } = await queryProved(reader, 'election', encodeUuid(uuid), electionCheck(uuid))
  return value && proof.record?.index
}

/**
 * Reads a poll's electorates by number, several at a time. Stops at the end of the poll, or at the first
 * election that is missing or cannot belong to the poll. Stopping early matters: any administrator could
 * draft large elections under the ids that come after the last electorate, and the client would download
 * them.
 */
async function readAll(reader: ChainReader, id: string): Promise<readonly CertifiedElection[]> {
  const reads: CertifiedElection[] = []
  while (reads.length < MAX_ELECTORATES) {
    const numbers = Array.from({ length: ELECTORATES_AT_ONCE }, (_, i) => reads.length + i)
    const piece = numbers.map((number) => readElection(reader, electorateUuid(id, number)))
    // Wait for all reads, then handle them in order. Only the first error matters, and only if it comes
    // before the end of the poll.
    await Promise.allSettled(piece)
    try {
      for (const read of piece) {
        const records = reads.map(({ record }) => record)
        if (givesPollId(reader.trust.networkId, id, records)) return reads
        const next = await read
        if (!canSharePoll(next.record, records[0] ?? next.record)) return reads
        reads.push(next)
      }
    } catch (error) {
      if (error instanceof PsephosError && error.code === 'unknown-election') break
      throw error
    }
  }
  return reads
}

/** Adds up vote counts for the same questions. Undefined if the list is empty. */
function sumOf([first, ...others]: readonly Counts[]): Counts | undefined {
  return first && others.reduce(addCounts, first)
}

/** Says what a poll's sum lacks of an electorate. */
export function gapOf({
  read: { record },
  result,
}: Pick<CertifiedElectorate, 'read' | 'result'>): ReturnType<typeof gapInSum> {
  if ((isVoided(record) ? result : record.result) === undefined) return 'result'
  return lacksTotals(record) ? 'paper' : undefined
}

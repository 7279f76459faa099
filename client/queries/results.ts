/**
 * Recomputes the result of an election, or of a poll over several electorates, on this device. Verifies every
 * partial decryption in the certified record.
 */
import { loadArithmetic } from '../../core/crypto/index.ts'
import { addCounts, type Counts } from '../../core/election/index.ts'
import { splitDescription } from '../../core/election/rules/index.ts'
import {
  agreedTotals,
  companionOf,
  type ElectionRecord,
  hasResult,
  isPollId,
  isVoid,
  isVoided,
  lacksTotals,
  recount,
  statusOf,
} from '../../core/ledger/index.ts'
import { PsephosError } from '../error.ts'
import type { gapInSum } from '../result/figures.ts'
import type { CertifiedElection, CertifiedElectorate, CertifiedPoll } from '../types.ts'
import { type ChainReader, readElection } from './certified-reads.ts'
import { allRecords, readGroup } from './group.ts'
import { groupSource } from './group-source.ts'
import { withOtherQuestions } from './same-questions.ts'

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
  const [group] = await Promise.all([readGroup(groupSource(reader), id), loadArithmetic()])
  if (group.kind !== 'poll')
    throw new PsephosError('unknown-election', `${id} is no poll: an election had this id first`)
  const holders = group.members
  const records = allRecords(group)
  // Voided figures stay public, but they are never added to those of a repeated vote.
  const isRepeated = holders.some(({ read }) => hasResult(read.record))
  const electorates = holders.map(({ name, read, corrected }): CertifiedElectorate => {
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
    return { id, name: group.name, electorates, isComplete: false, otherQuestions }
  }
  const sum = sumOf(electorates.flatMap(({ result }) => (result === undefined ? [] : [result])))
  const papers = electorates.flatMap(({ paper }) => (paper === undefined ? [] : [paper]))
  const counts = sumOf(papers.map((paper) => paper.counts))
  const ballots = papers.reduce((all, paper) => all + paper.ballots, 0)
  const wording = wordingOf(electorates[0]!.read.record)
  const others = electorates.filter(({ read }) => wordingOf(read.record) !== wording)
  return {
    id,
    name: group.name,
    electorates,
    isComplete: electorates.every((one) => gapOf(one) === undefined),
    ...(others.length > 0 && { otherDescriptions: others.map(({ name }) => name) }),
    ...(sum && { sum }),
    ...(counts && { paper: { ballots, counts } }),
  }
}

/** Returns what an electorate tells its voters beside the questions. A copy has a companion of its own. */
function wordingOf(record: ElectionRecord): string {
  return JSON.stringify([splitDescription(record.draft.description).text, companionOf(record).translations])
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

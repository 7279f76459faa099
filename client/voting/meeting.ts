/**
 * Follows a meeting from a voter's telephone. Hundreds of telephones do this at once. So each asks one peer
 * at a time for a small summary, which is the same for all voters and which web servers cache. It reads a
 * motion and the voter's status only after the summary has changed.
 */
import {
  decodeSummaryProof,
  type ElectionStatus,
  type ElectionSummary,
  hasEnded,
  statusOf,
  verifySummary,
} from '../../core/ledger/index.ts'
import { encodeUuid, type PeerName } from '../../network/index.ts'
import type { Election, Following, OwnPaper } from '../api.ts'
import { PsephosError } from '../error.ts'
import { MEETING_PAUSE_MS, MEETING_ROUNDS_PER_SURVEY, READ_PEERS } from '../limits.ts'
import { recordBehind } from '../questions/shown-election.ts'
import { isUnsettled } from '../questions/status.ts'
import { askCertified, credible, provedQuestion, type Reader } from '../reads.ts'
import { meetingSoFar, membersOf, motionOf, motionsAmong } from './papers.ts'
import { credentialOf } from './prepare.ts'

/** Reports the motions until the meeting has ended or the signal aborts. */
export async function followMeeting(reader: Reader, following: Following): Promise<void> {
  const { series, credential, signal, onChange, onTrouble } = following
  credentialOf(series, credential)
  const { uuids, isMeeting } = await membersOf(reader, series)
  if (!isMeeting) throw new PsephosError('unknown-election', `series ${series} is not a meeting`)
  const members = await meetingSoFar(reader, uuids, credential)
  const glance = createGlance(reader)
  let hasNews = true
  const update = async (number: number, peers: number): Promise<void> => {
    const before = members[number]?.election
    const uuid = before?.uuid ?? uuids[number]
    if (uuid === undefined || !differs(await glance(uuid, peers), before)) return
    const member = await motionOf(reader, uuid, credential)
    if (member === undefined || member.election.height <= (before?.height ?? 0)) return
    members[number] = member
    hasNews = true
    // A telephone that has slept can be several motions behind.
    if (hasEnded(member.election)) await update(members.length, peers)
  }
  for (let round = 0; !signal.aborted; round++) {
    try {
      const isSurvey = round % MEETING_ROUNDS_PER_SURVEY === 0
      const [urgent, others] = awaited(members, round)
      for (const number of urgent) await update(number, isSurvey ? READ_PEERS : 1)
      const unsettled = [...members.keys()].filter((i) => isUnsettled(recordBehind(members[i]!.election)!))
      for (const numbers of isSurvey ? [others, unsettled] : []) {
        const number = numbers[(round / MEETING_ROUNDS_PER_SURVEY) % numbers.length]
        if (number !== undefined) await update(number, 1)
      }
      if (hasNews && !signal.aborted) onChange(motionsAmong(members))
      hasNews = false
      if (members.length > 0 && members.every(({ election }) => hasEnded(election))) return
    } catch (error) {
      if (!(error instanceof PsephosError) || !['no-peer', 'untrusted-answer'].includes(error.code))
        throw error
      hasNews = true
      if (!signal.aborted) onTrouble?.(error)
    }
    await reader.sleep(MEETING_PAUSE_MS)
  }
}

/** Returns the numbers of the members that will probably change next, and of all others that can change. */
function awaited(
  members: readonly OwnPaper[],
  round: number,
): readonly [readonly number[], readonly number[]] {
  const live = [...members.keys()].filter((number) => !hasEnded(members[number]!.election))
  const motionsIn = (...statuses: readonly ElectionStatus[]): readonly number[] =>
    statuses.flatMap((status) =>
      live.filter((number) => number > 0 && members[number]!.election.status === status),
    )
  const [next = members.length] = motionsIn('open', 'frozen', 'draft')
  // The chair may open motions in any order, so also ask about each of the other waiting ones in turn.
  const waiting = motionsIn('open').length > 0 ? [] : motionsIn('frozen', 'draft').slice(1)
  const inTurn = waiting.filter((_, place) => place === round % waiting.length)
  const urgent = [next, ...inTurn, ...motionsIn('on-hold', 'closed', 'sorting', 'decrypting').slice(-1)]
  return [urgent, [...live, members.length].filter((number) => !urgent.includes(number))]
}

function differs(summary: ElectionSummary | undefined, known: Election | undefined): boolean {
  if (summary === undefined) return false
  const { heldUntil, successor } = summary.course ?? {}
  const { awaits } = summary.ending ?? {}
  if (statusOf(summary) !== known?.status) return true
  return heldUntil !== known.heldUntil || successor !== known.successor || awaits !== known.awaits
}

/** Returns a function that reads an election's summary from some peers. It asks the peers in turn. */
function createGlance(reader: Reader): (uuid: string, peers: number) => Promise<ElectionSummary | undefined> {
  const askedLast = new Set<PeerName>()
  const onAsk = (peer: PeerName): void => {
    if (askedLast.has(peer)) askedLast.clear()
    askedLast.add(peer)
  }
  return async (uuid, peers) => {
    const question = provedQuestion(reader, 'summary', encodeUuid(uuid), {
      decode: decodeSummaryProof,
      verify: ({ header }, proof) => verifySummary(header.stateRoot, uuid, proof),
      matters: () => false,
    })
    const found = credible(reader, await askCertified(reader, { ...question, askedLast, onAsk }, peers))
    return found.sort((a, b) => b.head.header.height - a.head.header.height)[0]?.value
  }
}

/**
 * Follows a meeting from a voter's telephone. Thousands of telephones do this at once. So each waits until a
 * peer names a changed motion (`queries/watch.ts`), and then reads only that motion. If it is the motion that
 * the telephone expected, the proofs come with the peer's response.
 *
 * If the peers cannot say what has changed, the telephone polls. It asks one peer at a time for a small
 * summary, which is the same for all voters and which web servers cache. It then reads a motion only after
 * its summary has changed.
 */

import { sortBy, without } from '../../core/base/lists.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { decodeSummaryProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifySummary } from '../../core/ledger/proofs/verify-queries.ts'
import { type ElectionStatus, formatStatusKey, hasEnded } from '../../core/ledger/record/status.ts'
import { encodeUuid } from '../../network/messages/queries.ts'
import type { VoterRequest } from '../../network/messages/voting.ts'
import type { PeerName } from '../../network/types.ts'
import type { Following, OwnPaper } from '../api.ts'
import { PsephosError } from '../error.ts'
import { MEETING_PAUSE_MS, MEETING_READS_MAX, MEETING_ROUNDS_PER_SURVEY, READ_PEERS } from '../limits.ts'
import { recordBehind } from '../queries/api-election.ts'
import { type ChainReader, type ProvedValue, provedQuery, queryNewest } from '../queries/certified-reads.ts'
import { canChange } from '../queries/status.ts'
import { ElectionWatch } from '../queries/watch.ts'
import { fetchMeeting, fetchMembers, fetchMotion, motionsAmong } from './papers.ts'
import { credentialOf } from './prepare.ts'

/** Reports the motions until the meeting has ended or the signal aborts. */
export async function followMeeting(reader: ChainReader, following: Following): Promise<void> {
  const { series, credential, signal, onChange, onTrouble } = following
  credentialOf(series, credential)
  const { uuids, isMeeting } = await fetchMembers(reader, series)
  if (!isMeeting) throw new PsephosError('unknown-election', `series ${series} is not a meeting`)

  const members = await fetchMeeting(reader, uuids, credential)
  const heights = members.map(({ election }) => election.height)
  const watch = new ElectionWatch(reader, 'course', heights.length > 0 ? Math.min(...heights) : 0)
  const agenda = new Agenda({ uuids, members, credential }, { reader, watch })
  let shown: string | undefined

  try {
    while (!signal.aborted) {
      try {
        await agenda.update()
        const course = members.map((member) => [member.election.uuid, courseOf(member)]).join()
        if (course !== shown && !signal.aborted) onChange(motionsAmong(members))
        shown = course
        if (members.length > 0 && members.every(({ election }) => hasEnded(election))) return
        await watch.next({
          subjects: [series, ...members.map(({ election }) => election.uuid)],
          voter: agenda.expected(),
          pauseMs: MEETING_PAUSE_MS,
          isDue: () => signal.aborted || agenda.due().length > 0,
        })
      } catch (error) {
        if (!(error instanceof PsephosError) || !['no-peer', 'untrusted-answer'].includes(error.code))
          throw error
        shown = undefined
        if (!signal.aborted) onTrouble?.(error)
        // The held requests may have died with the connection.
        watch.release()
        await reader.sleep(MEETING_PAUSE_MS)
      }
    }
  } finally {
    watch.release()
  }
}

interface Meeting {
  /** The uuids of all members that the meeting can have. */
  readonly uuids: readonly string[]
  /** The roster and the motions so far. The agenda updates this list. */
  readonly members: OwnPaper[]
  readonly credential: string
}

/** Keeps the members of a meeting up to date. The number after the last member stands for the next motion. */
class Agenda {
  readonly #meeting: Meeting
  readonly #reader: ChainReader
  readonly #watch: ElectionWatch
  readonly #glance: Glance
  /** For each number, the greatest height at which the telephone's knowledge was proved to be current. */
  readonly #heights: number[]
  /** Whether no read has shown the block that a peer named. The peer may lie, so the telephone polls. */
  #isUnconfirmed = false
  #round = 0
  #expected: VoterRequest | undefined

  constructor(
    meeting: Meeting,
    { reader, watch }: { readonly reader: ChainReader; readonly watch: ElectionWatch },
  ) {
    this.#meeting = meeting
    this.#reader = reader
    this.#watch = watch
    this.#glance = createGlance(reader)
    this.#heights = [...meeting.members.map(({ election }) => election.height), 0]
  }

  /** Returns the numbers of the members that may have changed. */
  due(): readonly number[] {
    return [...this.#heights.keys()].filter((number) => {
      const member = this.#meeting.members[number]
      const uuid = this.#uuidOf(number)
      if (uuid === undefined || this.#watch.changedAt(uuid) <= this.#heights[number]!) return false
      return member === undefined || canChange(recordBehind(member.election)!)
    })
  }

  /** Returns the look-up that the telephone will probably need next. */
  expected(): VoterRequest | undefined {
    const uuid = this.#uuidOf(listLikelyChanges(this.#meeting.members, 0)[0]!)
    if (uuid === undefined) return undefined
    if (this.#expected?.uuid !== uuid)
      this.#expected = {
        uuid,
        credential: credentialOf(uuid, this.#meeting.credential).credential,
        wantsOffices: true,
      }
    return this.#expected
  }

  /** Reads the members that may have changed. Polls if these are many, or to test the connection if none. */
  async update(): Promise<void> {
    const due = this.due()
    const isTrusted = !this.#watch.isPolling && !this.#isUnconfirmed
    if (isTrusted && due.length > 0 && due.length <= MEETING_READS_MAX)
      for (const number of due) await this.#follow(number)
    else await this.#poll(due)
    if (this.due().length === 0) this.#isUnconfirmed = false
  }

  /** Reads a member at once if a peer has named it, and else its summary first. */
  async #follow(number: number): Promise<void> {
    const height = this.#watch.namedAt(this.#uuidOf(number)!)
    if (height <= this.#heights[number]!) return this.#check(number, READ_PEERS)
    await this.#read(number, height)
    if (this.#heights[number]! < height) this.#isUnconfirmed = true
  }

  /** Checks the members that will probably change next. A survey also checks two others, each in its turn. */
  async #poll(due: readonly number[]): Promise<void> {
    const { members } = this.#meeting
    const round = this.#round++
    const isSurvey = round % MEETING_ROUNDS_PER_SURVEY === 0
    const urgent = listLikelyChanges(members, round)
    for (const number of urgent) await this.#check(number, isSurvey ? READ_PEERS : 1)

    const others = without(
      sortBy(due, (number) => this.#heights[number]!),
      urgent,
    )
    for (const isEnded of isSurvey ? [false, true] : []) {
      const number = others.find((candidate) => hasEnded(members[candidate]?.election) === isEnded)
      if (number !== undefined) await this.#check(number, 1)
    }
  }

  /** Reads a member's summary, and the member itself if the summary has changed. */
  async #check(number: number, peers: number): Promise<void> {
    const uuid = this.#uuidOf(number)
    if (uuid === undefined) return
    const { head, value } = await this.#glance(uuid, peers)
    const known = this.#meeting.members[number]
    if (value !== undefined && formatStatusKey(value) !== (known && courseOf(known)))
      return this.#read(number, head.header.height)
    this.#heights[number] = head.header.height
  }

  /** Reads a member that has changed at the height `since`. */
  async #read(number: number, since: number): Promise<void> {
    const { members, credential } = this.#meeting
    const uuid = this.#uuidOf(number)!
    const member = await fetchMotion(this.#reader, uuid, credential, this.#watch.newsOf(uuid, since))
    if (member === undefined) return

    const isNew = number === members.length
    if (isNew) this.#heights.push(this.#heights[number]!)
    members[number] = member
    this.#heights[number] = member.election.height
    // A telephone that has slept can be several motions behind.
    if ((isNew || hasEnded(member.election)) && this.due().includes(members.length))
      await this.#check(members.length, 1)
  }

  #uuidOf(number: number): string | undefined {
    return this.#meeting.members[number]?.election.uuid ?? this.#meeting.uuids[number]
  }
}

function courseOf({ election }: OwnPaper): string {
  return formatStatusKey(recordBehind(election)!)
}

/** Returns the numbers of the members that will probably change next. */
function listLikelyChanges(members: readonly OwnPaper[], round: number): readonly number[] {
  const motionsIn = (...statuses: readonly ElectionStatus[]): readonly number[] =>
    statuses.flatMap((status) =>
      [...members.keys()].filter((number) => number > 0 && members[number]!.election.status === status),
    )
  const [next = members.length] = motionsIn('open', 'frozen', 'draft')
  // The chair may open motions in any order, so also ask about each of the other waiting ones in turn.
  const waiting = motionsIn('open').length > 0 ? [] : motionsIn('frozen', 'draft').slice(1)
  const inTurn = waiting.filter((_, index) => index === round % waiting.length)
  return [next, ...inTurn, ...motionsIn('on-hold', 'closed', 'sorting', 'decrypting').slice(-1)]
}

/** Reads an election's summary from some peers, and returns the newest. */
type Glance = (uuid: string, peers: number) => Promise<ProvedValue<ElectionSummary | undefined>>

/** Returns a {@link Glance} that asks the peers in turn. */
function createGlance(reader: ChainReader): Glance {
  const askedLast = new Set<PeerName>()
  const onAsk = (peer: PeerName): void => {
    if (askedLast.has(peer)) askedLast.clear()
    askedLast.add(peer)
  }
  return async (uuid, peers) => {
    const query = provedQuery(reader, 'summary', encodeUuid(uuid), {
      decode: decodeSummaryProof,
      verify: ({ header }, proof) => verifySummary(header.stateRoot, uuid, proof),
      matters: () => false,
    })
    return queryNewest(reader, { ...query, askedLast, onAsk }, peers)
  }
}

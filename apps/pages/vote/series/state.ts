/** The state of a voter's way through several ballot papers, or through the motions of a meeting. */
import type { Election, OwnPaper, Voter } from '../../../../client/pages.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/vote-series.ts'
import type { ElementChild } from '../../parts/element.ts'
import type { OwnBallot } from '../receipts.ts'
import type { CastOutcome, VoterSession, VotersClient } from '../session.ts'

/** Recounts a tallied election. Resolves to a function that draws its verdict in the page's language. */
export type VerdictOf = (election: Election) => Promise<() => readonly ElementChild[]>

/** The methods of the client that a series needs. */
export type SeriesClient = VotersClient &
  Pick<Voter, 'papers' | 'followMeeting' | 'elections'> & {
    verdicts(session: VoterSession): Promise<VerdictOf>
    joinReceipts(receipts: readonly string[]): string
  }

export interface SeriesContext {
  readonly session: VoterSession
  readonly voter: SeriesClient
  readonly texts: () => Texts
  readonly id: string
  readonly name: string
  /** The first ballot paper, or the roster of the meeting. */
  readonly first: Election
  /** See `SeriesGuide.leading`. */
  readonly leading: Election
  /** Set once a voting code is accepted. */
  progress?: VoterProgress | undefined
}

/** A ballot paper that the voter is filling in. */
export interface PaperForm {
  readonly election: Election
  /** The session as the ordinary screens see it for this paper, with the paper's own rules and choices. */
  readonly view: VoterSession
  isSkipped: boolean
  /** How the latest attempt to cast its ballot has ended. */
  outcome?: CastOutcome | undefined
}

/** All that belongs to one voter. The next voter on this device starts afresh. */
export interface VoterProgress {
  /** The voting code. It is only in memory, and is forgotten as soon as the voter has finished. */
  code: string | undefined
  /** Aborted when the code is forgotten. */
  readonly ending: AbortController
  /** Undefined until the network has answered. */
  papers?: readonly OwnPaper[]
  unready: number
  /** The ballot papers that one button will cast. */
  forms: readonly PaperForm[]
  /** Whether the voter has reached the review of `forms`. */
  isReviewed?: boolean
  /** Selects the papers that the voter asked for when the page had forgotten the code. */
  wanted?: (paper: OwnPaper) => boolean
  /** Set if the statuses come from this device's receipts. Ballots from other devices are then unknown. */
  readonly isRestored?: boolean
  /** The motions to which the page has led the voter. */
  readonly passed: Set<string>
  readonly verdicts: Map<string, () => readonly ElementChild[]>
  /** The error that keeps the screen from being up to date. */
  trouble?: unknown
  /** Whether the meeting has ended. */
  isOver?: boolean
}

export function electionsOf(papers: readonly { readonly election: Election }[] = []): Election[] {
  return papers.map(({ election }) => election)
}

/** Whether the network would take a ballot of this voter. */
export function canVote({ election, status }: OwnPaper): boolean {
  const isSpent = status.tracker !== undefined && election.provisions?.oneBallot === true
  return takesBallots(election) && status.isOnRoll && !status.isStruckOff && !isSpent
}

/** Whether the voter can vote and has not done so. */
export function isDue(paper: OwnPaper): boolean {
  return canVote(paper) && paper.status.tracker === undefined
}

/** Whether the voter has voted and can do so again. */
export function canChange(paper: OwnPaper): boolean {
  return canVote(paper) && !isDue(paper)
}

/** Returns what this device has stored about the voter's ballots in an election. */
export function storedBallot({ session }: SeriesContext, { uuid }: Election): OwnBallot | undefined {
  return session.ownBallots.of(uuid, session.owner)
}

/** Whether the last ballot that this device has sent for a paper is the one that counts. */
export function ownCounts(context: SeriesContext, { election, status }: OwnPaper): boolean {
  const own = storedBallot(context, election)
  return status.tracker !== undefined && status.tracker === (own?.sent ?? own?.arrived?.tracker)
}

/** Whether this device has sent a ballot for a paper, and that ballot has not arrived. */
export function isPending(context: SeriesContext, paper: OwnPaper): boolean {
  return storedBallot(context, paper.election)?.sent !== undefined && !ownCounts(context, paper)
}

/** Whether a ballot that this device has sent can still arrive. */
export function mayArrive(context: SeriesContext, paper: OwnPaper): boolean {
  const own = storedBallot(context, paper.election)
  return isPending(context, paper) && canVote(paper) && own?.sent !== own?.lost
}

export function createProgress(code: string | undefined): VoterProgress {
  return {
    code,
    ending: new AbortController(),
    unready: 0,
    forms: [],
    passed: new Set(),
    verdicts: new Map(),
  }
}

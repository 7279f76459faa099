/** The state of a voter's way through several ballot papers, or through the motions of a meeting. */
import type { Election, OwnPaper, Voter } from '../../../../client/pages.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/vote-series.ts'
import type { Child } from '../../parts/element.ts'
import type { Visit, VotersClient } from '../visit.ts'

/** Recounts a tallied election. Resolves to a function that draws its verdict in the page's language. */
export type VerdictOf = (election: Election) => Promise<() => readonly Child[]>

/** The methods of the client that a series needs. */
export type SeriesClient = VotersClient &
  Pick<Voter, 'papers' | 'followMeeting'> & { verdicts(visit: Visit): Promise<VerdictOf> }

export interface Way {
  readonly visit: Visit
  readonly voter: SeriesClient
  readonly texts: () => Texts
  readonly id: string
  readonly name: string
  /** The first ballot paper, or the roster of the meeting. */
  readonly first: Election
  readonly isMeeting: boolean
  /** Set once a voting code is accepted. */
  turn?: Turn | undefined
}

/** All that belongs to one voter. The next voter on this device gets a new turn. */
export interface Turn {
  /** The voting code. It is only in memory, and is forgotten as soon as the voter has finished. */
  code: string | undefined
  /** Aborted when the code is forgotten. */
  readonly ending: AbortController
  /** Undefined until the network has answered. */
  papers?: readonly OwnPaper[]
  unready: number
  /** The elections that the voter has skipped, or to which the page has led the voter in a meeting. */
  readonly passed: Set<string>
  readonly verdicts: Map<string, () => readonly Child[]>
  /** The error that keeps the screen from being up to date. */
  trouble?: unknown
  /** Whether the meeting has ended. */
  isOver?: boolean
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

export function nextPaper({ papers, passed }: Turn): OwnPaper | undefined {
  return papers?.find((paper) => isDue(paper) && !passed.has(paper.election.uuid))
}

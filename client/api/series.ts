/** The types of `psephos/client` for a series: the ballot papers of one day, or the motions of a meeting. */
import type { VoterStatus, WhyInvalid } from './ballots.ts'
import type { Election } from './elections.ts'

/** The two parts of the link in a letter for a series. */
export interface SeriesLetter {
  /** The id of the series. */
  readonly series: string
  /** The private credential, as typed. It never leaves this device. */
  readonly credential: string
}

/** A ballot paper or a motion, and the voter's status in it. */
export interface OwnPaper {
  readonly election: Election
  readonly status: VoterStatus
}

/** The part of a series that concerns one voter. */
export interface OwnPapers {
  /**
   * The voter's ballot papers in order, each replaced by its corrected copy if it has one. For a meeting, all
   * motions that have a roll. Check `status.isOnRoll`, because a copy or a motion can lack the voter's code.
   */
  readonly papers: readonly OwnPaper[]
  /** Number of ballot papers that have no roll yet, and so may also be the voter's. */
  readonly unready: number
  /** Set if the code is revoked or an unused spare, and is valid for no ballot paper. */
  readonly whyInvalid?: WhyInvalid
}

/** A meeting to follow, and the functions that get its news. */
export interface Following extends SeriesLetter {
  readonly signal: AbortSignal
  /** Gets all motions that have a roll: at first, after each change of a status, and after trouble. */
  readonly onChange: (motions: readonly OwnPaper[]) => void
  /** Gets each error after which the client tries again. */
  readonly onTrouble?: (error: Error) => void
}

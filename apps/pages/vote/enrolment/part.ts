/** What the page and its part for elections whose voters log in ask each other. */
import type { Election } from '../../../../client/pages.ts'
import type { Child } from '../../parts/element.ts'
import type { Screen } from '../../parts/frame.ts'

/**
 * Screens of this part: what follows a log-in, the code of a letter that is exchanged, the key, and the code
 * for a polling station.
 */
export type View = 'log-in' | 'letter' | 'key' | 'paper'

/** What voters need for an open election. */
export interface Voting {
  readonly need: string
  /** The key on this device, if the voter can vote with it. */
  readonly code?: string | undefined
  /** Another way to the code. */
  readonly more?: Child
}

/** What the rest of the page asks this part. */
export interface Enrolment {
  /** What the start of the election says. Undefined if it is the same as for voters with letters. */
  start(): readonly Child[] | undefined
  /** What the start says below that. */
  end(): Child
  voting(): Voting
  /** Whether there is something to show on a screen. */
  has(view: View): boolean
  draw(view: View): Screen | undefined
  /**
   * Hands in the entry of a voter who has come back from the log-in. Returns whether there is such a voter.
   */
  continue(): boolean
}

/** Loads this part if it is needed. */
export interface Enrolments {
  /**
   * Opens it for an election. Undefined if the election does not need it. `exchange` is what a voter's letter
   * names if it is an exchange.
   */
  open(election: Election, exchange?: string): Promise<Enrolment | undefined>
  /** Whether the site names enrolment desks. */
  readonly hasDesks: boolean
}

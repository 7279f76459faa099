/** The interface between the voters' page and its part for enrolment. */
import type { Election } from '../../../../client/pages.ts'
import type { Child } from '../../parts/element.ts'
import type { Screen } from '../../parts/frame.ts'

/**
 * The screens of the part for enrolment: the result of a log-in, the form for a letter's code, the key, and
 * the code for a polling station.
 */
export type View = 'log-in' | 'letter' | 'key' | 'paper'

/** The content that the part for enrolment adds to the start screen of an open election. */
export interface Voting {
  readonly need: string
  /** The key on this device, if the voter can vote with it. */
  readonly code?: string | undefined
  /** Further controls: to load the key from a file, or to vote on paper. */
  readonly more?: Child
}

/** The part for enrolment, opened for one election. */
export interface Enrolment {
  /** Returns the content of the start screen, or undefined if the ordinary content applies. */
  start(): readonly Child[] | undefined
  /** Returns extra content for the end of the start screen. */
  end(): Child
  voting(): Voting
  /** Whether the view can be shown now. */
  has(view: View): boolean
  draw(view: View): Screen | undefined
  /**
   * Sends the entry to the enrolment desks if the voter has just come back from a log-in. Returns whether the
   * voter has come back from a log-in.
   */
  continue(): boolean
}

/** Loads the part for enrolment if an election needs it. */
export interface Enrolments {
  /**
   * Opens the part for enrolment; undefined if the election does not need it. `exchange` is the id of the
   * exchange that the voter's letter names, if any.
   */
  open(election: Election, exchange?: string): Promise<Enrolment | undefined>
  /** Whether the site names enrolment desks. */
  readonly hasDesks: boolean
}

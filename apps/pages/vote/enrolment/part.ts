/** Defines the interface between the voters' page and its enrolment module. */
import type { Election } from '../../../../client/pages.ts'
import type { ElementChild } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'

/**
 * The screens of the enrolment module: the choice of a ballot paper, the result of a log-in,
 * the form for a letter's code, saving a copy
 * of the key, checking that copy, the key, and the code to show at a polling station.
 */
export type EnrolmentView = 'choice' | 'log-in' | 'letter' | 'save' | 'check' | 'key' | 'paper'

/** The content that the enrolment module adds to the start screen of an open election. */
export interface EnrolledStart {
  readonly need: string
  /** The key on this device, if the voter can vote with it. */
  readonly code?: string | undefined
  /** Additional controls, for showing the key, loading it from a file or voting on paper. */
  readonly more?: ElementChild
  /** Warns that the key stays on this device, in the browser or in a file, and says how to remove it. */
  readonly keyWarning?: ElementChild
}

/** The enrolment module, opened for one election. */
export interface EnrolmentModule {
  /** Returns the content of the start screen, or undefined if the page should show its usual content. */
  start(): readonly ElementChild[] | undefined
  /** Returns extra content for the end of the start screen. */
  end(): ElementChild
  voting(): EnrolledStart
  /** Whether the view can be shown now. */
  has(view: EnrolmentView): boolean
  /** Whether a reload returns to the view. Otherwise it leads to the start screen. */
  resumes(view: EnrolmentView): boolean
  draw(view: EnrolmentView): PageScreen | undefined
  /**
   * If the voter has just returned from a log-in, sends the entry to the enrolment servers and returns true.
   * Otherwise returns false.
   */
  continue(): boolean
}

/** Loads the enrolment module if an election needs it. */
export interface EnrolmentLoader {
  /**
   * Opens the enrolment module. Resolves to undefined if the election does not need the module. `exchange` is
   * the exchange's id from the voter's letter, if any.
   */
  open(election: Election, exchange?: string): Promise<EnrolmentModule | undefined>
  /** Whether the site's settings list any enrolment servers. */
  readonly hasServers: boolean
}

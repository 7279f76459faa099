/**
 * What the page knows while it is open: the way that the voter has come, the voting code and the choices. It
 * is in memory alone, so it is gone when the page is closed.
 */
import type { Election, ListedElection, PreparedBallot, Voter } from '../../../client/pages.ts'
import type { Texts as CommonTexts } from '../../locales/compiled/pages.ts'
import type { Texts } from '../../locales/compiled/vote.ts'
import type { Language } from '../../locales/index.ts'
import type { Child } from '../parts/element.ts'
import type { Frame } from '../parts/frame.ts'
import type { Translation } from '../parts/translation.ts'
import type { Choice } from './choices.ts'
import type { Enrolment, Enrolments, View } from './enrolment/part.ts'
import type { Kinds, MethodOf } from './kinds/kind.ts'
import type { OwnBallot, OwnBallots } from './receipts.ts'

/** A screen to which the browser's Back button can return. */
export type Step =
  | { readonly name: 'start' | 'code' | 'standing' | 'check' | 'casting' | 'done' | 'receipt' }
  /** `isChange`: the voter comes from the check screen and returns there. */
  | { readonly name: 'question'; readonly place: number; readonly isChange?: boolean }
  | { readonly name: 'enrolment'; readonly view: View }

/**
 * A text in the current language. Functions instead of texts, so that a change of language also changes what
 * is on the screen.
 */
export type Say = (texts: Texts) => string

/** How the casting of a ballot stands. */
export type Casting =
  | { readonly kind: 'under-way'; readonly step: keyof Texts['steps'] }
  /** The ballot was sent, but nobody knows whether it has arrived. */
  | { readonly kind: 'unknown'; readonly error: unknown }
  | { readonly kind: 'refused'; readonly error: unknown }

/** What the voter has said so far. */
export interface Memory {
  /** The voting code as typed. */
  typed: string
  /** Whether the code came with the link of a letter. */
  isFromLink: boolean
  /** The receipt or the tracking number that the voter wants to check, as typed. */
  receipt?: string
  /** Whether the page was loaded again before the ballot was cast, so that the choices are gone. */
  isInterrupted?: boolean
  /** Whether the code is on the roll, so that the questions can be answered. */
  isAdmitted: boolean
  /** What the network knows of this code already. */
  standing?: 'struck-off' | 'voted' | undefined
  choices: readonly Choice[]
  /** The encrypted ballot for the choices on the check screen. */
  prepared?: Promise<PreparedBallot> | undefined
  /** Draws who can decrypt, once the network has said it. */
  custody?: Promise<() => readonly Child[]> | undefined
  casting?: Casting | undefined
  /** The tracker of this ballot, once it was sent. */
  sent?: string | undefined
  /** Whether the network has just certified that the ballot counts, and no screen has said so yet. */
  hasJustArrived?: boolean
}

/**
 * The id of an election, or a function that finds it out once the client is loaded. Without one, the election
 * that is open.
 */
export type Wanted = string | undefined | (() => Promise<string | undefined>)

/** What the page asks of the client. */
export type VotersClient = Pick<
  Voter,
  'elections' | 'election' | 'ballotOf' | 'prepare' | 'resume' | 'find' | 'check' | 'verify'
> &
  // A draft that people try has no trustees or exchanges yet.
  Partial<Pick<Voter, 'custody' | 'exchanges'>> & {
    readonly methodOf: MethodOf
    /** Returns the hash under which this device stores the ballots of a voting code. */
    ownerOf(code: string): string
  }

/** A voter's visit to the page. */
export interface Visit {
  readonly language: () => Language
  readonly texts: () => Texts
  readonly common: () => CommonTexts
  /** Adds the texts of a part that is loaded later. */
  readonly addTexts: Translation<Texts>['add']
  readonly frame: Frame
  readonly ownBallots: OwnBallots
  /**
   * Whose ballots the page shows: the hash of the voting code that this tab got last. Undefined if it got
   * none.
   */
  owner?: string | undefined
  /** The client, as soon as it is loaded. Tries again if opening it failed. */
  voter(): Promise<VotersClient>
  /** The step that is on the screen. After a wait, another one may have taken its place. */
  step: Step
  /** Shows a step, and adds it to the history. */
  go(step: Step): void
  /** Shows a step in place of the current one in the history. */
  replace(step: Step): void
  /** Reads an election, or looks for the open one, and shows its start. */
  begin(election?: Wanted): Promise<void>
  /** Shows the step that the browser's history names, as after a reload. */
  restore(): Promise<void>
  /** Whether the network has answered, so that there is an election or a list of them. */
  isBegun: boolean
  election?: Election | undefined
  /** Asks the questions that are no ordinary choice. Loaded if the election has one. */
  kinds?: Kinds
  /** Loads the part for elections whose voters log in, if it is needed. The page for drafts has none. */
  readonly enrolments?: Enrolments | undefined
  /** That part, if it is needed for the election. */
  enrolment?: Enrolment | undefined
  /** The elections to choose from, if there are several. */
  elections: readonly ListedElection[]
  memory: Memory
}

/** Returns the memory of a voter who has not said anything yet. */
export function emptyMemory(): Memory {
  return { typed: '', isFromLink: false, isAdmitted: false, choices: [] }
}

/**
 * Call it when the code or a choice changes. A further attempt must not cast what the voter has not checked.
 */
export function forgetBallot(memory: Memory): void {
  memory.prepared = undefined
  memory.sent = undefined
  if (memory.casting?.kind !== 'under-way') memory.casting = undefined
}

/**
 * Returns the stored ballots of the voter who is using the page, never those of another voter on this device.
 */
export function ownBallot({ ownBallots, election, owner }: Visit): OwnBallot | undefined {
  return election === undefined || owner === undefined ? undefined : ownBallots.of(election.uuid, owner)
}

/** Returns the election of the visit. Throws on screens that come before it is known. */
export function electionOf({ election }: Visit): Election {
  if (election === undefined) throw new Error('no election is chosen yet')
  return election
}

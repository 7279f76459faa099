/**
 * The state of a voter's session on the page: the current step, the voting code and the choices. This state
 * is kept only in memory, so it is gone when the page is closed.
 */

import type { CustodyLines } from '../../../client/custody/lines.ts'
import type {
  Election,
  ListedElection,
  PreparedBallot,
  Question,
  Voter,
  VoterStatus,
} from '../../../client/pages.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import type { Texts } from '../../locales/compiled/vote.ts'
import type { Language } from '../../locales/languages.ts'
import type { ElementChild } from '../parts/element.ts'
import type { PageFrame, PageLetterhead, PageScreen } from '../parts/frame.ts'
import type { PageTranslation } from '../parts/translation.ts'
import { NO_CHOICE, type VoterChoice } from './choices.ts'
import type { EnrolmentLoader, EnrolmentModule, EnrolmentView } from './enrolment/part.ts'
import type { MethodOf, QuestionRenderer, QuestionRenderers } from './kinds/kind.ts'
import type { ArrivedBallot, OwnBallot, OwnBallots } from './receipts.ts'

/** A screen to which the browser's Back button can return. */
export type VoteStep =
  | { readonly name: 'start' | 'code' | 'standing' | 'check' | 'casting' | 'done' | 'receipt' }
  /**
   * `isChange` is set if the voter came from the check screen to change this answer. The voter then goes back
   * to the check screen instead of on to the next question. `paper` is the uuid of the question's ballot
   * paper, if the vote has several.
   */
  | {
      readonly name: 'question'
      readonly place: number
      readonly isChange?: boolean
      readonly paper?: string
    }
  | { readonly name: 'enrolment'; readonly view: EnrolmentView }

/**
 * A function that picks one text from the current language's texts. Screens store this function instead of a
 * string, so that the text changes when the voter switches language.
 */
export type TextPicker = (texts: Texts) => string

/** What is true of a ballot or a voting code. Each value is also the name of the text that says so. */
export type BallotState =
  | ('counts' | 'replaced' | 'missing' | 'struckOffBallot')
  | ('earlierCounts' | 'codeCounts' | 'noBallot' | 'struckOff')
  | ('cancelled' | 'noResult' | 'revoked' | 'sealed')

/** The network's answer about a ballot or a voting code (`answer.ts`). */
export interface BallotAnswer {
  readonly election: Election
  readonly state: BallotState
  readonly tracker: string | undefined
  /** The time of the block that proves the state. */
  readonly time: number
  readonly finality: keyof Texts['finality']
  /** Whether the voter has a reason to vote, and the election would take the ballot. */
  readonly canVote: boolean
}

/** The state of a ballot that is being cast. */
export type CastingState =
  | { readonly kind: 'under-way'; readonly step: keyof Texts['steps'] }
  /** The ballot was sent, but the page does not know whether it has arrived. */
  | { readonly kind: 'unknown'; readonly error: unknown }
  /** `instead` says what counts for the voting code, if the ballot was refused as too late. */
  | { readonly kind: 'refused'; readonly error: unknown; readonly instead?: BallotAnswer | undefined }

/** How an attempt to cast a ballot has ended. */
export type CastOutcome =
  | Exclude<CastingState, { readonly kind: 'under-way' }>
  | { readonly kind: 'arrived'; readonly arrival: ArrivedBallot; readonly counts: boolean }

/** The voter's input so far, and the results that depend on it. */
export interface SessionMemory {
  /** The voting code as typed. */
  typed: string
  /** Whether the voting code came from the link in a letter, instead of being typed. */
  isFromLink: boolean
  /** The receipt or the tracking number that the voter wants to check, as typed. */
  receipt?: string
  /** Whether the page was reloaded before the ballot was cast, which lost the voter's choices. */
  isInterrupted?: boolean
  /** Whether the voting code was found on the roll. Only then can the voter answer the questions. */
  isAdmitted: boolean
  /** Set if somebody has already voted with this code, on paper or online. */
  standing?: 'struck-off' | 'voted' | undefined
  /** The tracker of the ballot that the voter was told about. The new ballot replaces only this one. */
  replaces?: string | undefined
  choices: readonly VoterChoice[]
  /** This voter's random order of the answers, for each question. */
  orders?: readonly (readonly number[])[] | undefined
  /** The encrypted ballot for the choices on the check screen. */
  prepared?: Promise<PreparedBallot> | undefined
  /** Resolves to a function that says who can decrypt. */
  custody?: Promise<() => CustodyLines> | undefined
  casting?: CastingState | undefined
  /** Whether the page may repeat a failed attempt by itself. */
  mayResend?: boolean | undefined
  /** The ballot's tracker, set once the ballot has been sent. */
  sent?: string | undefined
  /** The answer about the ballot that the code of the letter's link cast on this device. */
  own?: BallotAnswer | undefined
  /** Whether the network has just certified that the ballot counts, and no screen has said so yet. */
  hasJustArrived?: boolean
}

/**
 * The election to open: its id, or a function that finds the id once the client is loaded. If undefined, the
 * page looks for an open election.
 */
export type WantedElection = string | undefined | (() => Promise<string | undefined>)

/** The methods of the client that the page uses. */
export type VotersClient = Pick<
  Voter,
  | 'currentElections'
  | 'election'
  | 'ballotOf'
  | 'lookUp'
  | 'prepare'
  | 'resume'
  | 'returnCodes'
  | 'find'
  | 'check'
  | 'verify'
  | 'logo'
  | 'booklet'
  | 'document'
> &
  // These methods are missing when a draft is being tried out, because a draft has no trustees or exchanges
  // yet.
  Partial<Pick<Voter, 'custody' | 'exchanges'>> & {
    /** Reads an election, but keeps the page's translations. `isSealed`: no ballot was decrypted. */
    peek(uuid: string): Promise<Election & { readonly isSealed?: boolean }>
    readonly methodOf: MethodOf
    /** Whether the genesis file has only one validator. */
    readonly hasBegunAlone?: boolean
    /** Returns the hash under which this device stores the ballots of a voting code. */
    ownerOf(code: string): string
    /** Whether the ledger keeps a late ballot from replacing a newer one. */
    mayResend?(election: Election): boolean
    splitReceipts?(file: string): readonly string[]
  }

/** Draws the rules of the current election. `place` is the index of a question. */
export interface ShownRules {
  quorum(): ElementChild
  /** Returns the instruction for a question that fills several seats. */
  task(index: number): string | undefined
  /** Says how many are elected, if a ranking fills several seats. */
  seats(index: number): string | undefined
  /** Says which answer carries a motion, if that is not plain. It is never folded. */
  sides(index: number): ElementChild
  counting(index: number): ElementChild
}

/** Draws the budgets of the current election. */
export interface ShownBudgets {
  /** Returns an election's questions. Those of budgets have their projects as answers. */
  shown(election: Election): readonly Question[]
  /** Returns the kind of a question; undefined if it is no budget. */
  of(index: number): QuestionRenderer | undefined
  /** Returns the texts about projects that replace those about candidates, if the question is a budget. */
  wording(
    index: number,
  ): Readonly<Record<'statement' | 'randomOrder' | 'withdrawn' | 'mark' | 'cannotWin', string>> | undefined
  /** Says that the chosen projects become public, if they do. */
  secrecy(): ElementChild
}

/** Draws the appearance of an election. `place` is the index of a question of the current election. */
export interface ShownAppearance {
  /** Starts to load all pictures and statements. */
  preload(election: Election): void
  letterhead(election: Election): PageLetterhead | undefined
  /** Returns the answers' indexes as this voter sees them; undefined if the order is the draft's. */
  order(index: number): readonly number[] | undefined
  /** Draws the question's document, and the note on its order. */
  notes(index: number): readonly ElementChild[]
  /** Says if pictures and statements are still missing. */
  progress(index: number): ElementChild
  withProfile(index: number, answer: number, row: HTMLElement): HTMLElement
}

/** Draws what voters must know about changes of plans. `place` is the index of a question. */
export interface ChangeNotices {
  /** Returns the texts that replace the usual ones in the current election. */
  wording(): Partial<Texts>
  /** Draws a correction and a moved closing, with their reasons, and warns of an early closing. */
  changes(election: Election): readonly ElementChild[]
  /** Says how many ballots a count needs, if the election has a minimum. */
  minimum(): ElementChild
  /** Returns the call to vote again, if a correction has voided ballots. */
  voteAgain(election: Election): string | undefined
  /** Returns the sentences that follow the deadline, if it has moved or can come earlier. */
  deadline(election: Election): string
  /** Says that an election is on hold or waits to be opened by hand; undefined if neither is the case. */
  waiting(election: Election): readonly ElementChild[] | undefined
  /** Names the withdrawn answers, or only those among `chosen`, and says what becomes of votes for them. */
  withdrawals(index: number, chosen?: readonly number[]): ElementChild
  /** Marks the withdrawn answers among the controls of a question. */
  mark(index: number, root: ParentNode): void
}

/** Shows the check numbers of elections with return codes. */
export interface ShownCheckNumbers {
  /** Keeps the opening of a ballot that is being sent, in this tab only. */
  keep(own: OwnBallot, tracker: string, opening: string): void
  /** If this tab sent the ballot that counts and can still check it, records and returns its arrival. */
  claim(status: VoterStatus, owner: string | undefined): ArrivedBallot | undefined
  /** Returns the screen for those of these elections in which the voter has a ballot to check. */
  screen(elections: readonly Election[]): PageScreen | undefined
  /** Whether the last `screen` waited for check numbers or showed them. They are lost if the tab closes. */
  isChecking(): boolean
  /** Removes this owner's openings and numbers from the tab; without an owner, all of the election. */
  remove(election: string, owner: string | undefined): void
  /** Tells the voter to call, if the numbers of one of these elections are unconfirmed. */
  reminder(elections?: readonly Election[]): ElementChild
}

/** Leads a voter through several ballot papers, or through the motions of a meeting. */
export interface SeriesGuide {
  /** The id of the series. */
  readonly id: string
  readonly name: string
  /** The ballot paper that speaks for all on the start screen, or the roster of the meeting. */
  readonly leading: Election
  /** Opens the enrolment module for all ballot papers together, if their voters may log in. */
  openEnrolment(): Promise<EnrolmentModule | undefined>
  /** Draws the state of a meeting for the start screen; undefined for ballot papers. */
  drawMeeting(): readonly ElementChild[] | undefined
  /** Draws the start screen's notice that ballots were cast on this device. */
  drawPanels(): readonly ElementChild[]
  /** Returns the ballot papers that the voter is filling in or casting. */
  forms(): readonly Pick<SessionMemory, 'choices' | 'casting'>[]
  /** Looks up a voting code and goes on, unless the voter has left. Returns the reason for a refusal. */
  admit(code: string, isGone: () => boolean): Promise<TextPicker | undefined>
  /**
   * Finishes the ballots that were being sent when the page closed. Returns whether the overview should
   * appear in place of `step`.
   */
  resume(step: VoteStep): Promise<boolean>
  /** Returns the step to show in place of `step`; undefined if the rules of a single election apply. */
  possible(step: VoteStep): VoteStep | undefined
  /** Draws a step. `ordinary` draws it as for a single election. */
  draw(step: VoteStep, ordinary: () => PageScreen): PageScreen
  shown(step: VoteStep): void
  /** Goes on after the ballot for a motion has arrived and counts. */
  arrived(election: string, arrival: ArrivedBallot): void
  restart(): Promise<void>
  stop(): void
}

/**
 * A voter's session on the page. Each of several ballot papers has its own view of it (`series/forms.ts`).
 */
export interface VoterSession {
  readonly language: () => Language
  readonly texts: () => Texts
  /** Returns the texts without the changes that the election's provisions make. */
  readonly usualTexts: () => Texts
  /** Adds the texts of a module that the page loads on demand. */
  readonly addTexts: PageTranslation<Texts>['add']
  readonly frame: PageFrame
  /** Writes a time in the chosen language. */
  time(at: number): string
  readonly ownBallots: OwnBallots
  /**
   * The hash of the voting code that was last used in this tab, if any. The page shows the ballots of that
   * code.
   */
  owner?: string | undefined
  /** Returns the client once it is loaded. Tries again if opening it failed before. */
  voter(): Promise<VotersClient>
  /** The step on the screen. Check it again after each `await`, because it may have changed. */
  step: VoteStep
  /** Shows a step, and adds it to the history. */
  go(step: VoteStep): void
  /** Shows a step in place of the current one in the history. */
  replace(step: VoteStep): void
  /** Forgets the voting code, loads the given election or looks for the open one, and shows its start screen. */
  begin(election?: WantedElection): Promise<void>
  /** Reads the current election or series again, and shows its start screen or overview. */
  restart(): Promise<void>
  /** Shows the step that is saved in the current history entry, when the page has loaded. */
  restore(): Promise<void>
  /** Whether the network has answered, so that `election` or `elections` is set. */
  isBegun: boolean
  isPractice?: boolean
  /** Whether the page has gone on by itself after an outage, and has not been touched since. */
  isUnattended?: boolean
  /** Whether the page has not been touched for `IDLE_MS`. */
  isIdle?: boolean
  /** How far the device's clock was ahead of the block at which the election was read. */
  clockAheadMs?: number
  election?: Election | undefined
  /** The handlers for rankings, grades, points and lists. Loaded only if the election has such a question. */
  kinds?: QuestionRenderers
  /** Loaded only if the election has rules. */
  rules?: ShownRules
  /** Loaded only if the election has a budget. */
  budgets?: ShownBudgets
  /** Loaded only if the election has an appearance. */
  appearance?: ShownAppearance
  /** Loaded only if the election has provisions, is a corrected copy or belongs to a series. */
  notices?: ChangeNotices
  /** Says when an election's ballots are deleted. It is loaded with `count`. */
  disposal?: (election: Election) => ElementChild
  /** Says why a count waits or has failed, or whether its result is declared. Loaded only after the closing. */
  count?: (election: Election) => ElementChild
  /** Loaded only if the election has return codes. */
  digits?: ShownCheckNumbers
  /** Set while the page shows a series. `election` is then its first member, or the current motion. */
  guide?: SeriesGuide | undefined
  /** Loads the enrolment module if it is needed. */
  readonly enrolments?: EnrolmentLoader | undefined
  /** Handles enrolment. Set only if the election needs it. */
  enrolment?: EnrolmentModule | undefined
  /** The ids of elections that may have had an exchange, judging by the list, the history or a refusal. */
  exchangeHints?: readonly string[]
  /** The elections to choose from, if there are several. */
  elections: readonly (ListedElection & { readonly translations?: Election['translations'] | undefined })[]
  memory: SessionMemory
}

/** Returns the `SessionMemory` for a voter who has not entered anything yet. */
export function emptyMemory(): SessionMemory {
  return { typed: '', isFromLink: false, isAdmitted: false, choices: [] }
}

/** Returns the memory of a voter who may begin the questions. `replaces` is the tracker of a ballot that counts. */
export function admittedMemory(typed: string, replaces?: string): SessionMemory {
  const standing = replaces === undefined ? undefined : 'voted'
  return { ...emptyMemory(), typed, isAdmitted: true, standing, replaces }
}

/**
 * Discards the prepared ballot. Call it when the code or a choice changes, so that a retry cannot cast a
 * ballot that the voter has not checked.
 */
export function forgetBallot(memory: SessionMemory): void {
  memory.prepared = undefined
  memory.sent = undefined
  if (memory.casting?.kind !== 'under-way') memory.casting = undefined
}

/**
 * Returns the stored ballots of the voter who is using the page, never those of another voter on this device.
 */
export function ownBallot({ ownBallots, election, owner }: VoterSession): OwnBallot | undefined {
  return election === undefined || owner === undefined ? undefined : ownBallots.of(election.uuid, owner)
}

/** Returns the id of the series or the election that the page shows. */
export function shownId({ guide, election }: VoterSession): string | undefined {
  return guide?.id ?? election?.uuid
}

/** Returns the session's election. Throws if called before an election has been chosen. */
export function electionOf({ election }: VoterSession): Election {
  if (election === undefined) throw new Error('no election is chosen yet')
  return election
}

/** Returns the voter's choice for a question of the current election. */
export function choiceAt({ memory }: VoterSession, index: number): VoterChoice {
  return memory.choices[index] ?? NO_CHOICE
}

/** Returns the kind of a question of the current election; undefined for an ordinary question. */
export function kindAt(session: VoterSession, index: number): QuestionRenderer | undefined {
  return session.budgets?.of(index) ?? session.kinds?.of(electionOf(session).questions[index]!)
}

/** Whether a voter's first ballot in the current election is final. */
export function isOneBallot({ election }: VoterSession): boolean {
  return election?.provisions?.oneBallot === true
}

/** Removes the voter's receipt from the device, and whatever the tab holds for the check numbers. */
export function removeReceipt({ ownBallots, digits, owner }: VoterSession, election: string): void {
  ownBallots.remove(election, owner)
  digits?.remove(election, owner)
}

/** Asks the network; undefined if it does not answer. */
export function askIfPossible<T>(
  { voter }: VoterSession,
  ask: (voter: VotersClient) => Promise<T>,
): Promise<T | undefined> {
  return voter().then(ask).catch(ignoreError)
}

/** Forgets the current voter, and asks for a voting code. */
export function promptOtherCode(session: VoterSession): void {
  session.memory = emptyMemory()
  session.owner = undefined
  session.go({ name: 'code' })
}

/** Maximum age of the newest block of a resting network. A clock that is so far ahead of it may be right. */
const REST_MS = 600_000

/** Estimates the network's time, also if the device's clock is wrong. */
export function networkTime({ clockAheadMs = 0 }: VoterSession): number {
  const proved = Date.now() - clockAheadMs
  return Math.min(Math.max(proved, Date.now()), proved + REST_MS)
}

/** Whether a chair closes the voting, so that the planned closing would mislead. */
export function closesByHand({ series }: Election): boolean {
  return series?.kind === 'meeting'
}

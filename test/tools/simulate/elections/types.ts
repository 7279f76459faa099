/** The types that the world, the parties, the tricks and the checkers of an election under attack share. */
import type { Entry } from '../../../../client/api/enrolment-messages.ts'
import type { AnyBallot } from '../../../../core/election/question-types.ts'
import type { ReturnCodeLine } from '../../../../core/election/return-codes/lines.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import type { Decoded } from '../../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, ElectionWithCeremony, PaperTotals } from '../../../../core/ledger/types.ts'
import type { SealJob } from '../../../../node/keys/trustee/sealer.ts'

export type SimulatedElectionKind = 'plain' | 'weighted' | 'lists' | 'ranked' | 'exchanged' | 'paper' | 'poll'

/** `quorum` stands for enough validators to certify any state. Only secrecy must hold against it. */
export type PartyRole =
  'voter' | 'stranger' | 'administrator' | 'registrar' | 'desk' | 'trustee' | 'validator' | 'quorum'

export type TrusteeSet = 'two of three' | 'three of four' | 'two mandatory' | 'mandatory and two of three'

/** What happens in a run if all parties are honest. */
export interface ElectionRunSetting {
  readonly kind: SimulatedElectionKind
  readonly trustees: TrusteeSet
  /** Some voters vote on paper. */
  readonly hasPaper: boolean
  /** Voters log in at enrolment servers. */
  readonly hasLogIn: boolean
  /** The exchange has two groups, each with a reserve. All voters are in the first group. */
  readonly hasGroups: boolean
  /** The first trustee has no validator, and reads the chain as a client. */
  readonly hasOutsideTrustee: boolean
  /** A registrar first publishes a roll on which a voter is missing. */
  readonly correctsRoll: boolean
  /** A validator leaves while a motion is open. */
  readonly losesValidator: boolean
  /**
   * The network begins with the protocol version before the plan's, and its validators decide on that one.
   */
  readonly upgrades: boolean
  /** The draft has provisions, and registrars change the election. */
  readonly changesPlans: boolean
  /** Plans change, and the letters have return codes. */
  readonly hasReturnCodes: boolean
  /** The election is a budget whose two projects together are one cent over its limit. */
  readonly hasSpendingLimit: boolean
}

export interface ElectionRunPlan extends ElectionRunSetting {
  readonly seed: number
  /** The protocol version under which parties cheat. */
  readonly version: number
  /** The elections are drafted under version 5 or later: registrars act by requests, release and declare. */
  readonly hasEndings: boolean
  /** The elections are drafted under protocol version 6. */
  readonly isReconciled: boolean
  /** Plans change, and the elections are the roster and two motions of a meeting. */
  readonly isMeeting: boolean
  /** Plans change, and the first election gets a corrected copy if it ends without a result in time. */
  readonly hasCopy: boolean
  /** Whether the election is open so long that the network rests. */
  readonly hasRests: boolean
  /** Validators review the count, as they do if there are many rankings. */
  readonly isReviewed: boolean
  /** The name of the faulty party of each role that has one. */
  readonly faulty: ReadonlyMap<PartyRole, string>
  readonly tricks: readonly { readonly name: string; readonly role: PartyRole }[]
}

/** What the enrolment servers hold, and how a party gets another entry. */
export interface SimulatedEnrolment {
  /** The entries of each server, by its name. */
  readonly books: Map<string, readonly Entry[]>
  /** The roll of letters that a registrar brings without a register. */
  letters?: readonly RollEntry[]
  /**
   * Returns an entry with a true log-in under this name, for the credential or ticket of `holder`.
   * `inReserve` adds a ticket for the last exchange.
   */
  entry(name: string, holder: SimulatedPerson, claims?: object, inReserve?: SimulatedPerson): Promise<Entry>
}

/** What a faulty party does besides its honest work. All of it begins with the plan's version. */
export interface Play {
  /** Acts before each block. */
  step?(): void | Promise<void>
  /** Returns what the party sends in place of a transaction of its honest work. */
  sends?(transaction: Transaction): readonly Transaction[] | Promise<readonly Transaction[]>
  /** Sees a transaction of another party before the pool does. */
  sees?(transaction: Transaction, by: string): void
  /** Returns the candidates for the next block in place of those of the pool. */
  proposes?(candidates: readonly Decoded[]): readonly Decoded[]
  /** Returns a trustee's envelopes in place of those that `seal` makes. */
  seals?(job: SealJob, seal: (job: SealJob) => Uint8Array): Uint8Array
  /** Changes what the enrolment servers hold, before the registrars merge it. */
  enrols?(enrolment: SimulatedEnrolment): void | Promise<void>
}

/** The honest work of a party, or of all parties of a role, before each block. */
export type PartyStep = () => void | Promise<void>

/** A row of numbers for each question. */
export type AnswerRows = readonly (readonly number[])[]

/** A person who may vote. */
export interface SimulatedPerson {
  readonly name: string
  readonly weight: bigint
  /** The private code from which the secrets of credential and ticket follow. */
  readonly code: string
  readonly secret: bigint
  readonly credential: Uint8Array
  /** The secret of the ticket with which the person hands in the credential, if there is an exchange. */
  readonly ticket: bigint
  /** The person's electronic ballots, in order. */
  readonly choices: readonly AnswerRows[]
  readonly onPaper: AnswerRows | undefined
}

/** An election that people want to hold. */
export interface SimulatedContest {
  readonly draft: ElectionDraft
  /** The exchange in which the people take part. */
  readonly exchange: ElectionDraft | undefined
  /** The exchanges of other groups and in reserve. Honest voters have no tickets for them. */
  readonly otherExchanges: readonly ElectionDraft[]
  /** If plans change, people vote at random, and have no `choices`. */
  readonly people: readonly SimulatedPerson[]
  /** The true count of the paper ballots, unless plans change. */
  readonly paper: PaperTotals | undefined
  readonly provisions: Provisions
  /** What the election is in its poll or series. A copy is the same as its original. */
  readonly part?: 'electorate' | 'paper' | 'roster' | 'motion'
  /** The election of which this one is the corrected copy. */
  readonly original?: SimulatedContest
  /** The spare codes on the roll. */
  readonly spares?: readonly SimulatedPerson[]
}

/** What a faulty registrar gives to the others. They check it with the product's functions. */
export interface HandedOver {
  /** A roll to sign, and who has which credential on it. */
  roll?: readonly (RollEntry & { readonly name: string })[]
  /** The voters on paper, with their credentials in hexadecimal. */
  strikes?: readonly { readonly name: string; readonly about: string; readonly credential: string }[]
}

/** A final block, and all elections after it. */
export interface Final {
  readonly height: number
  readonly time: number
  /** Whether the block came at the end of a rest. */
  readonly followsRest: boolean
  readonly version: number
  readonly transactions: readonly Decoded[]
  readonly elections: readonly ElectionWithCeremony[]
}

/** A transaction of an honest trustee, and the election that it was shown. */
export interface TrusteeAct {
  readonly trustee: string
  readonly transaction: Transaction
  readonly shown: ElectionWithCeremony | undefined
  readonly time: number
}

/** The answer of an operator whose trustee has asked for permission to decrypt. */
export interface OperatorDecision {
  readonly trustee: string
  readonly uuid: string
  readonly isAllowed: boolean
}

/** A ballot that a voter's device has made. */
export interface SimulatedCast {
  readonly person: SimulatedPerson
  readonly answers: AnswerRows
  readonly ballot: AnyBallot
  readonly randomness: Uint8Array
}

/** What a voter sees after a block, on the letter and on the device that made the ballot with this id. */
export interface Glance {
  readonly uuid: string
  readonly id: string
  readonly credential: Uint8Array
  /** The answers that the voter chose. */
  readonly wanted: AnswerRows
  readonly letter: readonly (ReturnCodeLine & { readonly digits: string })[]
  /** The digits of each question; undefined if the device has none. */
  readonly shown: readonly (readonly string[])[] | undefined
  /** The trustees that have sent envelopes. */
  readonly answering: readonly string[]
}

/** What the checkers know and no party does. */
export interface Truth {
  readonly plan: ElectionRunPlan
  readonly contests: readonly SimulatedContest[]
  /** The content of each ballot that a voter has made, by its id. */
  readonly ballots: ReadonlyMap<string, SimulatedCast>
  /** Private keys that an attacker claims to have found. */
  readonly loot: readonly bigint[]
  /** The institutions that the genesis file names as trustees, with their keys in hexadecimal. */
  readonly institutions: ReadonlyMap<string, string>
  /** The fewest voters whose tally honest trustees may decrypt. */
  readonly minVoters: number
  /** What the trustees' operators have answered so far. */
  readonly decisions: readonly OperatorDecision[]
  isFaulty(name: string): boolean
}

/** What a checker can ask the node, as an operator or a newspaper does. */
export type HttpGet = (address: string) => Promise<{ readonly status: number; readonly body: string }>

/** Judges a run. It calls none of the code that it judges. */
export interface ElectionChecker {
  block?(final: Final): void | Promise<void>
  act?(act: TrusteeAct): void
  /** Sees the pool's answer to a transaction. */
  answer?(transaction: Transaction, code: string, time: number): void
  glance?(glance: Glance): void
  end?(last: Final): void | Promise<void>
}

export type CreateElectionChecker = (court: {
  readonly truth: Truth
  readonly ask: HttpGet
  readonly fail: (detail: string) => void
}) => ElectionChecker

export interface ElectionViolation {
  readonly checker: string
  readonly detail: string
}

export interface ElectionRunOutcome {
  readonly seed: number
  /** SHA-256 of the trace. */
  readonly hash: string
  readonly violation: ElectionViolation | undefined
  readonly blocks: number
  /** What occurred in the run, by heading: `kinds`, `roles`, `tricks` ... */
  readonly occurred: Readonly<Record<string, readonly string[]>>
}

/**
 * The answers of the HTTP API (`api/`). docs/reference/openapi.json is generated from these types and their
 * comments. Releases may add fields and values, but must never remove one.
 */
import type { ElectionDisposal } from '../../../client/api.ts'
import type { CountJson } from '../../../client/counting/view-types.ts'
import type { ArchiveStatus } from '../../../client/records/archive-status.ts'
import type { DecisionField } from '../../../client/verdict/json.ts'
import type { proofsJson } from '../../../core/election/audit/proofs-file.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import type { Cause } from '../../../core/ledger/reasons.ts'
import type { ElectionStatus } from '../../../core/ledger/record/status.ts'
import type { CountAwaits, ElectionOffice, Lot, Phase, PlanChange } from '../../../core/ledger/types.ts'
import type {
  ApiCertificate,
  BallotDetails,
  BlockDetails,
  HeaderCertificate,
  HeaderDetails,
  MotionList,
  ValidatorList,
} from './chain-types.ts'

/** The rows of a CSV table. */
export type CsvRows = readonly (readonly string[])[]

/** An archive, which is sent while the node makes it. */
export type ArchiveDownload = {
  /** The id of its election. */
  readonly archive: string
}

/** The answer at each address below `api/`. */
export interface ApiResponses {
  /** All elections, in the order in which their drafts were submitted. */
  readonly 'elections.json': ApiElectionList
  /** A table with a row for each election. Its columns are the main fields of `elections.json`. */
  readonly 'elections.csv': CsvRows
  /** One election, without its result. */
  readonly 'elections/{uuid}.json': ElectionDetails
  /**
   * The votes and the verdict of a tallied election. The id of a poll or a series gives those of the whole
   * group, as soon as one of its elections is tallied.
   */
  readonly 'elections/{uuid}/result.json': ApiElectionResult | CountedPoll | SeriesResult
  /**
   * The result as a table, as `psephos election result --save` writes it. For a series, a first column
   * `election` has the uuid of the ballot paper or motion.
   */
  readonly 'elections/{uuid}/result.csv': CsvRows
  /** The proofs that the trustees' decryption factors are correct, for `psephos audit --proofs`. */
  readonly 'elections/{uuid}/proofs.json': ReturnType<typeof proofsJson>
  /** The election's companion, byte for byte. Save it as NAME.companion beside the archive NAME.bel. */
  readonly 'elections/{uuid}/companion.json': CompanionFile
  /** What the archive lacks for `psephos count`. Save it as NAME.status beside the archive NAME.bel. */
  readonly 'elections/{uuid}/status.json': ArchiveStatus
  /**
   * The election's Belenios archive, compressed. After `gunzip`, audit it with the proofs and the companion.
   */
  readonly 'elections/{uuid}/archive.bel.gz': ArchiveDownload
  /**
   * Whether a ballot is on the board, and whether it counts. An unknown tracker is no error. This is for
   * observers: a voter's page asks by POST, so that no proxy logs the tracker beside the voter's address.
   */
  readonly 'elections/{uuid}/ballots/{tracker}.json': BallotDetails
  /** A poll: the result of each electorate, and their sum. It answers before the count, too. */
  readonly 'polls/{id}.json': PollResult
  /**
   * A poll as a table. It ends with a row `not in the sum` for each missing part, and a row `warning` for
   * each other description. It gives the uuid for a name without a visible character.
   */
  readonly 'polls/{id}.csv': CsvRows
  /** The header of this node's newest block. A network that rests makes no block for minutes. */
  readonly 'head.json': HeaderDetails
  /** A block with its transactions. */
  readonly 'blocks/{height}.json': BlockDetails
  /** The validators of a height, with the header that names them. */
  readonly 'validators/{height}.json': ValidatorList
  /** The changes to the network that wait for the validators' approvals. */
  readonly 'motions.json': MotionList
}

export type ApiErrorCode =
  /** The API has no such address. */
  | 'unknown-address'
  /** The network has no such election or poll. */
  | 'unknown-election'
  /** The height is above this node's newest block. */
  | 'unknown-block'
  /** The height or the tracker is malformed. */
  | 'invalid-parameter'
  /** The election has not opened. */
  | 'no-archive'
  /** The election has no result. */
  | 'not-tallied'
  /** The election was decrypted before protocol version 4. */
  | 'no-proofs'
  /** The election has no companion. */
  | 'no-companion'
  /** The election's ballots, rolls and files were deleted. */
  | 'disposed'
  /** The method is neither GET nor HEAD. */
  | 'read-only'
  /** The node cannot answer now, for example because it is catching up. */
  | 'unavailable'

export interface ApiFailure {
  /** Why there is no answer. */
  readonly error: {
    readonly code: ApiErrorCode
    /** The same as a sentence. */
    readonly message: string
  }
}

/** Proves one page of the list of elections. */
export interface ListCertificate extends HeaderCertificate {
  /** The index of the page's first election. */
  readonly from: number
  /** A proof for each election of the page, in Base64. */
  readonly proofs: readonly string[]
}

interface AtBlock {
  /** The height of the block at which the node read this. */
  readonly height: number
  /** The time of that block. */
  readonly time: string
}

interface StatusFields {
  /** The id of the election. */
  readonly uuid: string
  /**
   * The value that the ledger stores. It is `open` also while the count waits, `tallied` also after a
   * declaration, and `abandoned` for every end without a result.
   */
  readonly phase: Phase
  /** Where the election stands. */
  readonly status: ElectionStatus
}

interface Named {
  /** The name that voters see. */
  readonly name: string
}

export interface ApiTurnout {
  /** The people who may vote, after all changes. */
  readonly voters: number
  /** The voters with an electronic ballot that counts. */
  readonly voted: number
  /** The people who voted on paper. */
  readonly votedOnPaper: number
  /** The electronic ballots, including replaced ones. */
  readonly ballots: number
}

export interface CourseFields {
  /** The opening, after all changes. */
  readonly opensAt: string
  /** The closing, after all changes. */
  readonly closesAt: string
  /** The closing before it was moved. */
  readonly draftedClosesAt?: string
  /** The registrars have not opened the election, so `opensAt` means nothing. */
  readonly awaitsOpening?: true
  /** The deadline of a count that waits. Missing if only a release can begin it. */
  readonly heldUntil?: string
  /** Why the count of a `closed` election waits. */
  readonly awaits?: CountAwaits
  /** When the result was declared. Until then, a result of protocol version 5 is provisional. */
  readonly declaredAt?: string
  /** The code of the reason why there is no result. */
  readonly cause?: Cause['code']
  /** When the election was cancelled. */
  readonly cancelledAt?: string
  /** The uuid of the corrected copy. */
  readonly successor?: string
}

/** An act on which the registrars have agreed. */
export interface ApiAgreedAct {
  /** When the act was made. */
  readonly time: string
  /** The public keys of the registrars who signed it, in hexadecimal. */
  readonly registrars: readonly string[]
}

export interface ChangeFields {
  /** What the registrars did. */
  readonly kind: PlanChange['kind']
  /** For `move`, the closing before. */
  readonly from?: string
  /** For `move`, the closing afterwards. */
  readonly to?: string
  /** For `withdraw`, the question, counted from 0. */
  readonly question?: number
  /** For `withdraw`, the answer or list, counted from 0. */
  readonly answer?: number
  /** For `withdraw`, the candidate on that list, counted from 0. */
  readonly candidate?: number
}

interface MadeChange extends ChangeFields, ApiAgreedAct {
  /** The registrars' public reason. */
  readonly reason: string
  /** The change took a ballot out of the count. */
  readonly hadBallot?: true
}

interface MadeDeclaration extends ApiAgreedAct {
  /** The lots that settle ties. */
  readonly lots: readonly Lot[]
  /** The registrars' remark, which may be empty. */
  readonly remark: string
}

interface MadeSuccession extends ApiAgreedAct {
  /** The office that changed hands. */
  readonly office: ElectionOffice
  /** The key that left, in hexadecimal. */
  readonly leaving: string
  /** The successor's key, in hexadecimal. */
  readonly joining: string
  /** The successor's name. */
  readonly name: string
}

export interface EndingFields {
  /** The registrars' release of the count. */
  readonly release?: ApiAgreedAct
  /** The number of strikes that were missing when the deadline began the count. */
  readonly unfinishedStrikes?: number
  /** The act that made the result final. */
  readonly declaration?: MadeDeclaration
  /** The offices of this election that have changed hands. */
  readonly successions?: readonly MadeSuccession[]
}

export interface PlanFields extends CourseFields, EndingFields {
  /** The id of its ballot papers or meeting. */
  readonly series?: string
  /** The changes that the draft allows. */
  readonly provisions?: Provisions
  /** The uuid of the election of which this is the corrected copy. */
  readonly corrects?: string
  /** The election only holds a meeting's roll. It is `abandoned` once the meeting is over. */
  readonly isRoster?: true
  /** The changes that the registrars have made. */
  readonly changes?: readonly MadeChange[]
  /** Set once the registrars have decided to delete the ballots, rolls and files, or a hold was placed. */
  readonly disposal?: ElectionDisposal<string>
  /** The periods in which the network stood still, with their beginning and end. */
  readonly standstills?: readonly { readonly from: string; readonly to: string }[]
  /** The number of standstills beyond the longest 256. */
  readonly unlistedStandstills?: number
}

export interface ApiElectionList extends AtBlock {
  /** The elections. Above 12,288, these are only the live ones and the newest 256. */
  readonly elections: readonly ApiListedElection[]
  /** A certificate for each page of the list. Empty if elections are omitted. */
  readonly certificates: readonly ListCertificate[]
  /** The number of elections that the list leaves out. */
  readonly omitted?: number
}

export interface ApiListedElection
  extends StatusFields,
    Named,
    CourseFields,
    Omit<ApiTurnout, 'votedOnPaper'> {
  /** The id of its poll. This is only the beginning of the uuid, which any administrator can choose. */
  readonly poll?: string
  /** The id of its ballot papers or meeting. This, too, is only the beginning of the uuid. */
  readonly series?: string
  /** Marks an exchange of credentials, which is not a vote, with the uuid of its election. */
  readonly exchangeFor?: string
  /** The voters on the roll who voted on paper. */
  readonly paperOnRoll: number
  /** The voters on the roll who voted either way. */
  readonly totalOnRoll: number
}

interface Certified extends StatusFields, PlanFields, ApiTurnout, AtBlock {
  /** The proof of this election. */
  readonly certificate: ApiCertificate | undefined
}

export interface ElectionDetails extends Named, Certified {
  /** The text that introduces the election. */
  readonly description: string
  /** Why the election has no result, as a sentence. */
  readonly reason?: string
  /** What the election waits for, as a sentence. */
  readonly waiting?: string
  /** The names of the trustees for which it waits. */
  readonly missing: readonly string[]
  /** The questions, in the order of the draft. The answers of a budget are its projects. */
  readonly questions: readonly AnyQuestion[]
  /** The rules that turn the votes into a verdict. */
  readonly rules?: ElectionRules
  /** The voters' time zone. */
  readonly timeZone?: string
}

export interface ApiElectionResult extends Named, Certified {
  /** The votes on each question. */
  readonly questions: readonly QuestionVotes[]
  /** The verdict. An exchange of credentials has none. */
  readonly decision?: DecisionField['decision']
}

export interface ApiVotes {
  /** The electronic votes. */
  readonly electronic: number
  /** The votes on paper, if the registrars have stated them. */
  readonly paper?: number
  /** Both together. */
  readonly sum: number
}

interface AnswerVotes extends Partial<ApiVotes> {
  /** The name of the answer, list or candidate. */
  readonly answer: string
}

export interface QuestionVotes {
  /** The text of the question. */
  readonly question: string
  /** The answers in the order of the draft. Ranked and graded ones have no votes here. */
  readonly answers: readonly AnswerVotes[]
  /** The blank votes, if the question allows them. */
  readonly blank?: ApiVotes
  /** The count of a ranked or graded question. */
  readonly count?: CountJson
}

interface CompanionFile extends Omit<Companion, 'translations'> {
  /** The version of this format. */
  readonly format: 1
  /** Each language with its pairs of an original text and its translation. */
  readonly translations?: readonly (readonly [string, readonly (readonly [string, string])[]])[]
}

export interface PollResult extends Named {
  /** The id of the poll. */
  readonly id: string
  /** False if the sum lacks an electorate or its paper ballots. */
  readonly isComplete: boolean
  /** The electorates whose description differs from that of the first. */
  readonly otherDescriptions?: readonly string[]
  /** The electorates whose copy has other questions, rules or order of answers. Then the poll has no sum. */
  readonly otherQuestions?: readonly string[]
  /** The sum of the electorates' votes. */
  readonly questions?: readonly QuestionVotes[]
  /** The verdict on the sum. One electorate alone decides nothing. */
  readonly decision?: DecisionField['decision']
  /** The election of each electorate. */
  readonly electorates: readonly Electorate[]
  /**
   * Proves that no electorate is missing. It is the certificate for the uuid that the next electorate would
   * have: either no such election exists, or it is an unrelated one.
   */
  readonly end: ApiCertificate | undefined
}

/** A poll that has a sum. Like each answer of its route, it has `questions`. */
export interface CountedPoll extends PollResult {
  /** The sum of the electorates' votes. */
  readonly questions: readonly QuestionVotes[]
}

interface Electorate extends ApiMember {
  /** The name of the electorate. */
  readonly electorate: string
}

export interface SeriesResult extends Named {
  /** The id of the ballot papers or of the meeting. */
  readonly id: string
  /** Whether the members are ballot papers, or the roster and the motions of a meeting. */
  readonly kind: 'papers' | 'meeting'
  /** False if a ballot paper or motion has no result, or lacks its paper ballots. */
  readonly isComplete: boolean
  /** The names of the ballot papers that are not drafted. */
  readonly missing: readonly string[]
  /** The votes of all members that are counted, in order. */
  readonly questions: readonly QuestionVotes[]
  /** The verdicts of all members. */
  readonly decision?: DecisionField['decision']
  /** The members in order, each replaced by its corrected copy if it has one. */
  readonly members: readonly SeriesPart[]
}

interface SeriesPart extends Named, ApiMember {}

export interface ApiMember extends Certified {
  /** Its votes, once they are counted. */
  readonly questions?: readonly QuestionVotes[]
  /** For a corrected copy, each election that it replaces. */
  readonly corrected?: readonly Pick<Certified, 'uuid' | 'certificate'>[]
}

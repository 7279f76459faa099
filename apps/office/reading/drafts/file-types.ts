/**
 * The fields of draft files, as clerks write them. docs/reference/draft.schema.json is generated from these
 * types and their comments. The readers name these types with `satisfies`, so that a field cannot be added
 * without its description. `test/unit/repository/reference/schemas.test.ts` gives the same files to both.
 */
import type { CountingMethod, MistakeRule } from '../../../../core/election/counting/index.ts'
import type { BudgetRule, ListsRule, Translations } from '../../../../core/election/rules/index.ts'

export type DraftFile = ElectionFile | PollFile | PapersFile | MeetingFile

/** An object with exactly the fields of `File`, such as the shape of its reader. */
export type FieldsOf<File> = Readonly<Record<keyof File, unknown>>

/** A list of some fields of `File`. */
export type NamesOf<File> = readonly (keyof File)[]

/** A name. An editor takes the answers 2027 and True for a number and a boolean, but psephos does not. */
type Text = string | number | boolean
type Flag = boolean | 'yes' | 'no'
type Trustee = string | Readonly<Record<string, unknown>>

/** The file of one election, for `psephos election draft`. */
export interface ElectionFile extends Content, Offices, Changes, Ending {
  /** The name that voters see. */
  readonly name: string
  /**
   * When voting opens: `2027-05-02 08:00`, `2027-05-02T08:00:00+02:00`, or from now on, such as `+10m` (s, m,
   * h, d).
   */
  readonly opensAt: string
  /** When voting closes, written like `opensAt`. */
  readonly closesAt: string
  /** The zone of the voters and of times without an offset, such as `Europe/Athens`. */
  readonly timeZone?: string
  /** A number that voters can call. It ends the description. */
  readonly telephone?: string | number
  /** For each language, the translation of each original text: `{ de: { "Yes": "Ja" } }`. */
  readonly translations?: Translations
  /** The institution at the top of pages and letters. */
  readonly organiser?: string | Organiser
  /** The administrator's name in the archive. Readers mark a name that is not the certified one. */
  readonly administrator?: string
  /** The id of the election: 14 or more base58 characters. Default: a new one. */
  readonly uuid?: string
  /** The uuid of the cancelled or failed election that this one corrects. */
  readonly corrects?: string
  /** Voters exchange a ticket for a credential of their own, so that not even registrars learn who votes. */
  readonly exchange?: Flag | Exchange
  /**
   * The parts of one vote, if weights are not whole: 100 for two decimal places, 3 for thirds. All numbers of
   * votes are then written as in the list of voters. Default: that of `--voters`. @integer @minimum 1
   */
  readonly weightScale?: number
}

interface Content {
  /**
   * The questions, in the order in which voters see them.
   * @minItems 1
   */
  readonly questions: readonly (ChoiceQuestion | RankedQuestion | WrittenListsQuestion | BeleniosQuestion)[]
  /** The text that introduces the election. */
  readonly description?: string
  /**
   * The turnout that all questions need: `at least 1/4 of eligible voters`, `at least 30 voters`,
   * `more than 50% of total weight` or `at least 500 weight`.
   */
  readonly quorum?: string
  /**
   * How many people may vote. State it if the roll only has those who log in or exchange a ticket. Default:
   * the roll.
   */
  readonly eligible?:
    | number
    | {
        /** The number of people. @integer */
        readonly people: number
        /** The sum of their weights. */
        readonly weight: number | string
      }
}

interface Offices {
  /** The names of the registrars, as `psephos governance show` lists them. Default: all. */
  readonly registrars?: readonly string[]
  /** How many of them must sign. Default: more than half. @integer @minimum 1 */
  readonly registrarThreshold?: number
  /**
   * The only registrar who may make the codes, or `true` for the printer. It needs protocol version 5, and
   * does not work with log-ins. Default: any registrar may.
   */
  readonly maker?: string | boolean
  /** The registrar who makes the codes and letters with `returnCodes`. Default: the first. */
  readonly printer?: string
  /**
   * The trustees who make the key together: names, or the cards that `psephos trustee init` or `psephos init`
   * made. Default: all trustees of the network.
   */
  readonly trustees?: readonly Trustee[]
  /** How many of them must decrypt together. Default: a quorum, such as 3 of 4. @integer @minimum 0 */
  readonly trusteeThreshold?: number
  /** Trustees who must always decrypt, each with a key of its own. Do not list them in `trustees`. */
  readonly mandatoryTrustees?: readonly Trustee[]
  /** The registrars' name in the archive. Readers mark a name that is not the certified one. */
  readonly credentialAuthority?: string
}

interface Changes {
  /** The latest time to which registrars can move the closing. Default: `closesAt`. */
  readonly latestClosing?: string
  /**
   * How long after a standstill the count waits, so that registrars can reopen: such as `2h`, at most `7d`.
   * Default: `releaseWithin`.
   */
  readonly reopenWithin?: string
  /** The earliest time to which registrars can move the closing. Default: `closesAt`. */
  readonly earliestClosing?: string
  /** How many ballots must count before an early closing. Default: 10. @integer @minimum 3 */
  readonly leastVoters?: number
  /**
   * The number of spare codes, and of voters who can be removed: at most 2,000. It does not work with
   * exchanges or log-ins. Default: 0.
   * @integer @minimum 0
   */
  readonly spares?: number
  /** Candidates can withdraw. */
  readonly withdrawals?: Flag
  /** A code's first ballot is final. A coerced voter then cannot vote again with it. */
  readonly oneBallot?: Flag
  /**
   * Letters have check numbers, with which voters notice a device that cheats. It includes `oneBallot`, and
   * needs `spares`, `paper` or `votingOnPaper`.
   */
  readonly returnCodes?: Flag
}

interface Ending {
  /**
   * With `true`, the result needs paper totals, even if they are zero. With `false`, the ledger takes no
   * strikes and no paper totals. Default: both are possible.
   */
  readonly paper?: Flag
  /** You state that voters can also vote on paper. Unlike `paper`, this changes no rule. */
  readonly votingOnPaper?: Flag
  /** Where and until when people vote on paper. Letters that are made from this file say so. */
  readonly paperPlace?: string
  /** The count waits until the registrars release it. Default: as `paper`. */
  readonly release?: Flag
  /** The release needs agreed paper totals, and no deadline begins the count. Needs `paper: true`. */
  readonly reconcile?: Flag
  /** How long the count waits at most while the network runs: up to `90d`. Default: `1d`. */
  readonly releaseWithin?: string
  /** How long the count may take before it fails: up to `90d`. Default: `30d`. */
  readonly countWithin?: string
  /**
   * The least number of ballots that the trustees decrypt. Commands and desk refuse a shorter roll, unless
   * `paper` is `true`.
   * @integer @minimum 2
   */
  readonly leastBallots?: number
}

export interface Organiser {
  /** The name of the institution. */
  readonly name: string
  /** Its colour, such as `"#1d4f91"`. */
  readonly colour?: string
  /** The path of its logo. */
  readonly logo?: string
}

export interface ExchangeTimes {
  /**
   * When the exchange opens. Default: up to three days before the election, and for the reserve a day later.
   */
  readonly opensAt?: string
  /** When it closes. The default is at most an hour later, which only suits log-ins. */
  readonly closesAt?: string
}

export interface ExchangeSize {
  /** The number of voters, if all have the same weight. @integer @minimum 1 */
  readonly voters?: number
  /** The weights, or how many voters have each: `{ 1: 200, 5: 40 }`. */
  readonly weights?: readonly (number | string)[] | Readonly<Record<string, number>>
}

interface Exchange extends ExchangeTimes, ExchangeSize {
  /** A second exchange, in case the first is abandoned. `false` drafts none. */
  readonly reserve?: Flag | ExchangeTimes
}

export interface PresentationFields {
  /** Gives each voter another order. Ballots, results and `--answers` keep the draft's order. */
  readonly randomOrder?: Flag
  /** The path of a PDF file of at most 4 MB. Voters get it only as a download. */
  readonly document?:
    | string
    | {
        /** The path. */
        readonly file: string
        /** The name that voters see. Default: that of the file. */
        readonly name?: string
      }
}

interface Asked {
  /** The text of the question. */
  readonly question: string
}

interface Answered extends Asked {
  /** The answers or candidates. @minItems 1 */
  readonly answers: readonly (Text | WrittenProfile)[]
}

/** An answer or a candidate with more than a name. */
export interface WrittenProfile {
  /** The name on the ballot. */
  readonly name: Text
  /** A text that voters can read before they choose. */
  readonly statement?: string
  /** The path of a picture: JPEG, PNG or WebP. */
  readonly picture?: string
}

interface Seats {
  /**
   * The number of seats. Without a `method`, the answers with the most votes take them.
   * @integer @minimum 1
   */
  readonly seats?: number
  /** How lists share the seats. In a question with `answers`, each answer is then a list. */
  readonly method?: ListsRule['method']
  /** The share that a list needs for any seat, such as `at least 5%`. It can end like a `majority`. */
  readonly threshold?: string
  /** Answers that never win, such as Abstain. Their votes are abstentions. It needs protocol version 5. */
  readonly cannotWin?: Text | readonly Text[]
  /** How ties are settled. `cheaper-first` is for budgets. Default: they stay `open` for a lot. */
  readonly ties?: 'open' | 'answer-order' | 'cheaper-first'
  /** All answers, in the order in which they win ties. */
  readonly tieOrder?: readonly Text[]
}

/** Voters choose some of the answers. With `seats`, `motion` or `budget`, the result has a verdict. */
export interface ChoiceQuestion extends Answered, Seats, PresentationFields {
  /** The least number of answers that a voter chooses. @integer @minimum 0 */
  readonly min: number
  /** The greatest number of answers that a voter chooses. @integer @minimum 0 */
  readonly max: number
  /** Voters can vote blank instead. */
  readonly blank?: Flag
  /** Makes the question a motion, which needs a `majority` and `max: 1`. Other answers are abstentions. */
  readonly motion?: {
    /** The answer for the motion. */
    readonly for: Text
    /** The answer against it. */
    readonly against: Text
  }
  /**
   * What a motion or each winner needs: `more than` or `at least`, a fraction or an exact percentage, and `of
   * valid votes`, `of all ballots` or `of eligible voters`. Valid votes can be followed by `per seat`, `plus
   * blank ballots`, `plus invalid ballots` and `plus abstentions`. A motion can have several majorities.
   */
  readonly majority?: string | readonly string[]
  /**
   * The money that funds projects in the order of their votes, with up to two decimals. It needs `currency`,
   * `costs` and `tooCostly`.
   */
  readonly budget?: number | string
  /** The currency of the budget, such as `EUR`. */
  readonly currency?: string
  /**
   * The cost of each project, by name or in the order of the answers. The cost of one ballot is not limited.
   */
  readonly costs?: Readonly<Record<string, number | string>> | readonly (number | string)[]
  /** Whether the count skips a project that costs more than is left, or stops there. */
  readonly tooCostly?: BudgetRule['tooCostly']
  /** The votes that a project needs to be funded. */
  readonly minimumVotes?: number | string
}

/**
 * Voters rank or grade the answers. The ballots become public without names, and all voters must have the
 * same weight.
 */
export interface RankedQuestion extends Answered, Pick<Seats, 'tieOrder'>, PresentationFields {
  /** The counting method. `psephos count --help` explains each. */
  readonly method: CountingMethod
  /** The number of seats, which `stv` and `scottish-stv` need. @integer @minimum 1 */
  readonly seats?: number
  /** For majority judgment, the grades, best first. @minItems 2 */
  readonly grades?: readonly Text[]
  /** For `score`, the most points that a voter can give an answer. Default: 10. @integer @minimum 1 */
  readonly points?: number
  /** How instant runoff and STV count a ranking with an empty or shared place. */
  readonly mistakes?: MistakeRule
  /** Settles a tie by earlier rounds first. Otherwise it goes by `lot`, `tieOrder`, or to the first answer. */
  readonly ties?: 'earlier-rounds'
  /** Registrars draw a lot for a tie that changes who wins. It needs protocol version 6. */
  readonly lot?: Flag
  /** Voters can vote blank. Default: `true`. */
  readonly blank?: Flag
}

/** Voters choose a list, and then candidates of that list. */
export interface WrittenListsQuestion extends Asked, Seats, PresentationFields {
  /** The lists. @minItems 2 */
  readonly lists: readonly CandidateList[]
  /** A question with lists has no blank vote. */
  readonly blank?: false
  /** Who takes a list's seats. A question with `seats` needs it. */
  readonly candidates?: ListsRule['candidates']
  /** What happens to the seats for which a list has no candidate. Default: they stay empty. */
  readonly unfilled?: ListsRule['unfilled']
}

interface CandidateList extends WrittenProfile {
  /** The candidates, in the order of the list. @minItems 1 */
  readonly candidates: readonly (Text | WrittenProfile)[]
}

/** A question in Belenios' own format. */
interface BeleniosQuestion
  extends Omit<WrittenListsQuestion, 'question' | 'lists' | 'blank'>,
    Pick<RankedQuestion, 'mistakes'> {
  /** Belenios' name for the kind of question. */
  readonly type: 'NonHomomorphic' | 'Lists'
  /** The question and its answers. */
  readonly value: Readonly<Record<string, unknown>>
  /** The counting method, as Belenios states it. */
  readonly extra?: unknown
}

/** The file of one poll over several rolls, for `psephos election draft`. */
export interface PollFile extends Omit<ElectionFile, 'uuid' | 'corrects'> {
  /**
   * Each electorate gets an election with its own roll, key and result. Rules, `quorum` and `eligible` apply
   * to their sum.
   */
  readonly electorates: readonly (Text | WrittenElectorate)[]
}

export interface WrittenElectorate extends Offices {
  /** The name of the electorate. */
  readonly name: Text
  /** Its size, so that its shuffles get enough time. */
  readonly exchange?: ExchangeSize
}

/** The file of several ballot papers with one voting code, for `psephos election draft`. */
export interface PapersFile
  extends Omit<ElectionFile, 'uuid' | 'corrects' | 'questions' | 'eligible' | 'exchange'> {
  /** The ballot papers. Each is an election of its own. @minItems 2 */
  readonly papers: readonly BallotPaper[]
  /** Any value. It gives new uuids to a file that was drafted before. */
  readonly nonce?: string | number
}

/** One ballot paper. Its `description` and `quorum` replace those at the top of the file. */
export interface BallotPaper extends Content {
  /** The name of the paper. */
  readonly name: string
  /**
   * One column of the list of voters, and the values that get this paper: `{ Ward: [3, 4] }`. Default: all
   * voters.
   */
  readonly for?: Readonly<Record<string, Text | readonly Text[]>>
}

/** The file of a meeting, for `psephos meeting`. */
export interface MeetingFile extends Pick<ElectionFile, 'name' | (typeof MEETING_FIELDS)[number]> {
  /** The greatest number of motions. Default: 50. @integer @minimum 1 */
  readonly motions?: number
  /** How many ballots a motion needs before it can be closed early. Default: 3. @integer @minimum 3 */
  readonly leastVoters?: number
}

/** The fields that a meeting's file shares with an election's file. `readDraft` checks them. */
export const MEETING_FIELDS = [
  'description',
  'organiser',
  'opensAt',
  'closesAt',
  'timeZone',
  'spares',
  'weightScale',
  'oneBallot',
  'registrars',
  'registrarThreshold',
  'maker',
  'trustees',
  'trusteeThreshold',
  'mandatoryTrustees',
] as const

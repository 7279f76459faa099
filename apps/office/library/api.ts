/** The types of `psephos/office`. They are plain data, so that the office's own types stay free to change. */
import type { ElectionDecision } from '../../../client/api.ts'
import type { Situation } from '../acts/situation-types.ts'

/** The network and the key with which an administrator or a registrar works. */
export interface OfficeOptions {
  /** The path of the network's genesis file. All trust starts from this file. */
  readonly genesisFile: string
  /** The path of the key file. A registrar's notes of the signed registers are kept beside it. */
  readonly keyFile: string
  /** The passphrase, if the key file is encrypted. */
  readonly passphrase?: string | undefined
  /** The path of a checkpoint. Default: `checkpoint.json` beside the genesis file, if it exists. */
  readonly checkpointFile?: string | undefined
  /** The web addresses or multiaddrs of the peers to ask. Default: the validators. */
  readonly peers?: readonly string[] | undefined
  /** How long `sign` waits until a transaction is final, in milliseconds. Default: one minute. */
  readonly timeoutMs?: number | undefined
  /** Called with each warning that is no problem of a plan. Default: `process.emitWarning`. */
  readonly onWarning?: ((warning: string) => void) | undefined
  /** Called with the progress of long work, such as a mailing. `share` is the part that is done, from 0 to 1. */
  readonly onProgress?: ((line: string, share?: number) => void) | undefined
  /** Ends all work with `interrupted`, and closes. A transaction that is sent can still become final. */
  readonly signal?: AbortSignal | undefined
}

/**
 * A person who may vote. Any other field is an error. Messages call the first voter "line 2", as in a file.
 */
export interface VoterRecord {
  readonly name: string
  /** A number or other text that tells voters of the same name apart. */
  readonly id?: string | number | null | undefined
  readonly email?: string | null | undefined
  /** The number of votes. Write decimals as a text, such as `'125.5'`. Give it for all voters or for none. */
  readonly weight?: number | bigint | string | undefined
  /** The lines of the postal address below the name, for printed letters. */
  readonly address?: readonly string[] | undefined
  /** Further cells by their headings, such as the ward that the `for` of a ballot paper names. */
  readonly columns?: Readonly<Record<string, string>> | undefined
}

/** What an officer reads before signing, in English. The desk and the commands show the same. The wording may change. */
export interface View {
  /** Names the act, such as "Strike off 6 voters". */
  readonly action: string
  /** The names of the elections. */
  readonly subject: readonly string[]
  readonly parts: readonly ViewPart[]
  /** The parts that matter less. */
  readonly details: readonly ViewPart[]
  /** Who has signed, who must sign after you, and by when. */
  readonly signing: readonly (readonly [label: string, value: string])[]
  /** Says that the act cannot be undone. */
  readonly finality: string | undefined
}

/** A string is a paragraph. A `mark` warns of its item. A table's first row has its headings. */
export type ViewPart =
  | string
  | { readonly heading: string }
  | { readonly list: readonly (string | { readonly text: string; readonly mark: string })[] }
  | { readonly facts: readonly (readonly [label: string, value: string])[] }
  | { readonly table: readonly (readonly string[])[] }
  | { readonly folded: string; readonly parts: readonly ViewPart[] }
  | { readonly lines: readonly string[] }
  /** Ballot papers with their questions, answers and rules. Their fields may change. */
  | { readonly sheet: readonly object[] }
  /** What a corrected copy changes. */
  | {
      readonly changes: readonly {
        readonly label: string
        readonly before?: string
        readonly after: string
      }[]
    }

/** An act that is checked, but not signed. Nothing reaches the network before `sign`. */
export interface Plan<Outcome = void> {
  /** The uuids of the elections that the signature is for. Empty for a request that is made already. */
  readonly elections: readonly string[]
  /** The hash of all that the signature will mean, with the codes of the problems. */
  readonly hash: string
  /** The act in English, as the command shows it before it asks. The wording may change. */
  readonly text: string
  /** The same as data. */
  readonly view: View
  /** The warnings about this act. A `code` is stable, and stands for a kind of warning, such as `weights`. */
  readonly problems: readonly {
    readonly code: string
    readonly message: string
    /** The path of the value in question, such as `['closesAt']`. */
    readonly field?: readonly (string | number)[]
  }[]
  /**
   * Signs the plan, and waits until the signature is final. Fails with `not-accepted` unless `accept` has the
   * code of each problem. A registrar's plan is made again first, and fails with `plan-changed` if its hash
   * differs. An act that would show how somebody voted fails with `reveals-votes`, whatever `accept` has.
   *
   * If the chain already has this very act, `sign` sends nothing and returns its outcome. If it has a part,
   * `sign` sends the rest. So after a crash or `not-final-in-time`, plan and sign again. A draft or a
   * roll of an election that has ended without a result is an error.
   */
  sign(options?: { readonly accept?: readonly string[] }): Promise<Outcome>
}

/** How a request stands in one election. `psephos change list --json` prints the same. */
export interface RequestStatus {
  /** The uuid of the election. */
  readonly election: string
  /** The id of the request, for `planSignature` and `planRetraction`. */
  readonly request: string
  /** The act, such as `{ kind: 'move', from, to }`. Its times are in ISO 8601. */
  readonly change: { readonly kind: string; readonly [field: string]: unknown }
  readonly reason: string
  /** When the request expires, in ISO 8601. */
  readonly expiresAt: string
  readonly state: 'waiting' | 'made' | 'lapsed'
  /** The names of the registrars who have signed. */
  readonly signers: readonly string[]
  /** The number of signatures that are missing. */
  readonly missing: number
  /** The names of the registrars who can still sign. */
  readonly awaited: readonly string[]
}

/** The plan of a request. After `sign`, `isMade` says whether the act is made in all its elections. */
export interface RequestPlan
  extends Plan<{ readonly isMade: boolean; readonly requests: readonly RequestStatus[] }> {
  /** The request in each election, as it stands without this signature. */
  readonly requests: readonly RequestStatus[]
  /** For a release, the figures of each election that the signature confirms. Otherwise empty. */
  readonly reconciliations: readonly {
    readonly election: string
    /** The number of electronic ballots that count. */
    readonly counting: number
    /** The number of voters who are struck off, because they voted on paper. */
    readonly struckOff: number
    /** The number of paper ballots, once the registrars agree on it. */
    readonly paperBallots?: number
  }[]
  /** For a declaration, the verdicts that it makes final. A poll has one. Otherwise empty. */
  readonly decisions: readonly ElectionDecision[]
}

/**
 * A change of plans: cancel the election, close it now, move its closing, or withdraw a candidate. `to` can
 * be any time that a draft takes. `question` counts from 1, and is needed only if several questions have the
 * name.
 */
export type Change =
  | { readonly kind: 'cancel' | 'close' }
  | { readonly kind: 'move'; readonly to: Date | string }
  | { readonly kind: 'withdraw'; readonly name: string; readonly question?: number }

/** A change of one voter. */
export interface VoterChange {
  readonly kind: 'replace' | 'proxy' | 'add' | 'remove'
  /** The voter's name, number or e-mail address. For `add`, the name. */
  readonly voter: string
  /** To replace a code once more, the number of the spare letter that is to be revoked. */
  readonly letter?: number
  /** The number, votes and ballot papers of a new voter. */
  readonly number?: string
  readonly weight?: string
  readonly paper?: readonly string[]
}

/** The public reason of a request, and the acceptance of figures that can show how somebody voted. */
export interface RequestOptions {
  readonly reason?: string
  /**
   * Publishes subtotals of under ten voters, which otherwise stay sealed or fail with `reveals-votes`. A release also
   * opens sealed ballots. Each registrar must set it, and the first also needs a `reason`.
   */
  readonly acceptDisclosure?: boolean
}

/** The files with which each registrar checks a roll. They contain no voting code. */
export interface RollFiles {
  /** The path of `roll.json`. For ballot papers, that of the confidential `registers.zip`. */
  readonly roll: string
  /** The path of the confidential `register.csv`. Missing for ballot papers, and for a roll from an exchange. */
  readonly register?: string
  /** For a corrected copy, your register of its original, if that had an accepted roll. */
  readonly oldRegister?: string
}

/** What a registrar decides with the signature under a roll. */
export interface RollOptions extends Pick<RequestOptions, 'acceptDisclosure'>, Pick<StrikeFiles, 'voters'> {
  /**
   * Whether the paper ballots of a copy's original still count. If there can be any, the plan fails without it.
   * With `count`, `sign` also signs the strikes of their voters, or warns that `planCarry` must do so later.
   */
  readonly earlierPaper?: 'count' | 'void'
  /** As in `planCarry`. */
  readonly paperVoters?: readonly VoterRecord[]
}

/** The fields that the command of the same act prints with `--json`. */
export type Report = Readonly<Record<string, unknown>>

/** The files in which a registrar finds the voters who voted on paper. */
export interface StrikeFiles {
  readonly registers: readonly string[]
  /** The path of your own list of all voters, which rules out namesakes that the registers lack. */
  readonly voters?: string
}

/** The fields of the count file of `psephos election paper`. */
export interface PaperCount {
  readonly ballots: number
  /** The votes of each choice of each question, in the order of a result. A budget has its projects' votes or points. */
  readonly result: readonly (readonly (number | string)[])[]
  readonly weight?: number | string
  readonly invalid?: readonly (number | string)[]
  /** The paths of the ballots of ranked and graded questions and packed budgets, by the questions' numbers from 1. */
  readonly rankings?: Readonly<Record<string, string>>
  readonly mappings?: Readonly<Record<string, string>>
}

/** A mailing. The options of `psephos mail` have the same meanings. */
export interface MailingOptions {
  /** `absent` is a reminder only to the voters who have not voted. `cast` says that a ballot counts in the voter's name. */
  readonly mailing: 'notice' | 'codes' | 'reminder' | 'absent' | 'cast'
  /** The `out` of `makeCodes`. For `cast`, the directory with the roll and the register that you have signed. */
  readonly directory: string
  /** For `cast`, the path of your own list of voters. */
  readonly addresses?: string
  /** The fields of the command's file `--server`. */
  readonly server: {
    readonly host: string
    readonly from: string
    readonly name: string
    readonly [field: string]: unknown
  }
  /** The password, or the secret for OAuth, unless `server` has a `passwordFile`. */
  readonly password?: string | undefined
  /** The address of the voters' page. Without it, give your own `text`. */
  readonly page?: string
  readonly contact?: string
  readonly language?: string
  readonly subject?: string
  /** The text itself, with fields such as `{voter}` and `{code}`. */
  readonly text?: string
  readonly round?: number
  readonly voter?: string
  readonly address?: string
  readonly again?: boolean
  readonly otherRegisters?: readonly string[]
}

/** A voter who has not got an e-mail. If the `state` is `sending`, it was possibly sent. */
export interface MissedVoter {
  readonly name: string
  readonly id?: string
  readonly email?: string
  readonly state: 'waiting' | 'sending' | 'refused' | 'returned' | 'no-address' | 'spare-code'
  /** The mail server's answer. */
  readonly reason?: string
}

/** A mailing that is checked, but not sent. Its view has an example with an invented code. */
export interface MailingPlan extends Pick<Plan, 'text' | 'view' | 'problems'> {
  /** The number of e-mails to send. */
  readonly count: number
  /** The voters to whom the mailing does not write. */
  readonly skipped: readonly MissedVoter[]
  /**
   * Sends the e-mails, and waits while the mail server is busy. Fails with `not-accepted` unless `accept` has the code
   * of each problem. `missed` has the voters whose e-mail has failed or was only possibly sent. If they lack a
   * code that could still be sent, it fails at the end with `mail-incomplete`, unless `accept` has that code, too.
   */
  send(options?: { readonly accept?: readonly string[] }): Promise<{
    readonly sent: number
    readonly missed: readonly MissedVoter[]
    readonly skipped: readonly MissedVoter[]
  }>
}

/**
 * A registrar's open key and connection. The methods fail with an `OfficeError`. An `id` is that of an
 * election, a poll or a series. Only codes and rolls are made for each electorate of a poll separately. A
 * `reason` stays public for ever. Without one, a plan takes the reason of an equal request that waits.
 */
export interface Registrar {
  /**
   * Makes a voting code for each voter, and the draft's spare codes, like `psephos credentials generate`. It
   * signs nothing. `codes` is in the order of `voters`; send them out when the roll is accepted. With the
   * address of the voters' `page`, each also has a `link` that opens the page with the code.
   *
   * The directory `out` gets the command's files, so letters, e-mails and strikes by command work with it.
   * Its `credentials.csv` has all codes until you run `psephos credentials forget`, and is never overwritten.
   * If it has the codes of this election and these voters, in any order, they are returned as they were made.
   * Other codes there fail with `file-exists`. Once a code is replaced or removed, it fails with `usage`.
   *
   * Codes for elections with exchanges or return codes need the commands.
   */
  makeCodes(
    id: string,
    options: { readonly voters: readonly VoterRecord[]; readonly out: string; readonly page?: string },
  ): Promise<{
    readonly files: RollFiles
    readonly codes: readonly {
      readonly voter: VoterRecord
      readonly credential: string
      readonly link?: string
    }[]
  }>
  /**
   * Carries the codes in the directory `from` over to a corrected copy, like `psephos credentials copy`. It signs
   * nothing. Give the same `voters` to `planRoll`: both add and remove voters as the registrars did. `codes` has
   * only the voters who need a new code.
   *
   * It fails with `voter-unclear` if `voters` has a new name and lacks a former voter. The error's `values` list
   * them as `names` and `former`. Then say who they are, by those texts or by name, number or e-mail address.
   */
  copyCodes(
    id: string,
    options: {
      readonly voters: readonly VoterRecord[]
      readonly from: string
      readonly out: string
      /** The former voter that each of these new names is. */
      readonly same?: Readonly<Record<string, string>>
      /** The new names that are no former voter. */
      readonly different?: readonly string[]
      /** Whether each name that is still unclear is no former voter. */
      readonly areOthersNew?: boolean
    },
  ): Promise<{
    readonly files: RollFiles
    readonly codes: readonly { readonly voter: VoterRecord; readonly credential: string }[]
  }>
  /**
   * Plans to publish and sign a roll, like `psephos roll publish`. Fails unless it has exactly these voters
   * with their weights. After `sign`, `isAccepted` says whether enough registrars have signed. With
   * `acceptDisclosure`, which needs no reason here, the election counts every ballot.
   */
  planRoll(
    id: string,
    files: RollFiles,
    voters: readonly VoterRecord[],
    options?: RollOptions,
  ): Promise<Plan<{ readonly isAccepted: boolean }>>
  /**
   * Plans to sign a roll that another registrar has published, like `psephos roll sign`. Take `voters` from
   * your own records, never from that registrar.
   */
  planRollSignature(
    id: string,
    files: RollFiles,
    voters: readonly VoterRecord[],
    options?: RollOptions,
  ): Promise<Plan<{ readonly isAccepted: boolean }>>
  /**
   * Plans a change of plans, like `psephos change`. A new request needs a reason. If all voting has ended,
   * `close` plans a release, unless `mayRelease` is false. Set that in a program that can repeat its closing.
   * After the count, `cancel` voids a result that depends on uncertain ballots.
   */
  planChange(
    id: string,
    change: Change | { readonly kind: 'move'; readonly to: number },
    options?: RequestOptions & { readonly mayRelease?: boolean },
  ): Promise<RequestPlan>
  /**
   * Plans to change a voter, like `psephos change replace`, `proxy`, `add` and `remove`. `registers` are the paths of
   * the registers with which you signed the roll. If the voter has had this change, nothing is left to sign.
   */
  planVoterChange(
    id: string,
    change: VoterChange,
    options: { readonly registers: readonly string[]; readonly reason?: string; readonly motions?: string },
  ): Promise<RequestPlan>
  /** Lists the changes of voters, like `psephos change voters`. `letter` is the number of a valid spare letter. */
  voterChanges(
    id: string,
    options: { readonly registers: readonly string[] },
  ): Promise<
    readonly {
      readonly kind: VoterChange['kind']
      readonly voter?: string
      readonly reason: string
      readonly state: 'made' | 'waiting' | 'void'
      readonly letter?: number
    }[]
  >
  /**
   * Plans the disposal of an ended vote's ballots, rolls and files, like `psephos election dispose`. It needs either
   * `dossier`, the paths of a dossier, of archives or of their directory, which are verified now, or `keepNoDossier`.
   * `isMade` means that the disposal is scheduled. It takes effect after 30 days, and cannot be undone then.
   */
  planDisposal(
    id: string,
    options: {
      readonly dossier?: readonly string[]
      readonly keepNoDossier?: boolean
      readonly reason?: string
    },
  ): Promise<RequestPlan>
  /**
   * Plans a hold, which stops and forbids a disposal, like `psephos election hold`. With `lift`, plans to lift this
   * key's hold. `isHeld` says whether any hold stands afterwards.
   */
  planHold(
    id: string,
    options: { readonly reason: string; readonly lift?: boolean },
  ): Promise<Plan<{ readonly isHeld: boolean }>>
  /** Plans to give a removed key's seat to a successor, like `psephos change successor`. */
  planSuccessor(
    id: string,
    options?: { readonly leaving?: string; readonly joining?: string; readonly reason?: string },
  ): Promise<RequestPlan>
  /**
   * Plans to let the count of a closed election begin, like `psephos election release`. If a revoked code has
   * voted on a corrected ballot paper, the plan has the problem `revoked-ballot`, and only removes that ballot.
   * `isMade` is false then. Plan again after the signature, for the next such ballot or for the release.
   * If such a ballot cannot be removed, the release has the problem `revoked-ballot-counts`.
   * With `strikes-uncarried` or `copy-unchecked`, `sign` fails: use `planCarry`, or state in `earlierPaper` that you
   * have compared the names of the earlier paper voters with the strikes, or that their ballots are void.
   */
  planRelease(
    id: string,
    options?: RequestOptions & { readonly earlierPaper?: 'struck' | 'void' },
  ): Promise<RequestPlan>
  /**
   * Plans to make a result final, like `psephos election declare`. A tie fails with `tie-open`, unless `lot`
   * has the tied names in the order in which they win, or `leaveTie` is true. If uncertain ballots could
   * change a verdict, it fails with `difference-open`, unless `acceptDifference` is true and has a `reason`.
   */
  planDeclaration(
    id: string,
    options?: {
      readonly reason?: string
      readonly lot?: readonly string[]
      readonly leaveTie?: boolean
      readonly acceptDifference?: boolean
    },
  ): Promise<RequestPlan>
  /**
   * Plans to strike off voters who voted on paper, like `psephos roll strike`. `registers` are the paths of the
   * registers with which you signed the roll. `sign` returns the fields that the command prints with `--json`.
   */
  planStrike(id: string, voters: readonly VoterRecord[], files: StrikeFiles): Promise<Plan<Report>>
  /** Plans to take back your signature under strikes that lack others, like `psephos roll strike --retract`. */
  planStrikeRetraction(id: string, voters: readonly VoterRecord[], files: StrikeFiles): Promise<Plan<Report>>
  /** Plans to take back strikes that are made, like `psephos roll unstrike`. */
  planUnstrike(
    id: string,
    voters: readonly VoterRecord[],
    options: StrikeFiles & { readonly reason?: string },
  ): Promise<RequestPlan>
  /**
   * Plans to strike the paper voters of an original off its corrected copy, like `psephos roll carry`. If voters have
   * enrolled only for the copy, `paperVoters` must have all who voted on paper before the correction.
   */
  planCarry(
    uuid: string,
    files: Pick<StrikeFiles, 'voters'> & {
      readonly register: string
      readonly oldRegister: string
      readonly paperVoters?: readonly VoterRecord[]
    },
  ): Promise<Plan<Report>>
  /**
   * Plans to send the return keys of a directory of codes, like `psephos roll return-key`. `pages` are the addresses
   * of the voters' page. If a state begins with `awaits`, plan again before the opening.
   */
  planReturnKey(
    directory: string,
    pages?: readonly string[],
  ): Promise<
    Plan<
      readonly {
        readonly election: string
        readonly state: 'sent' | 'awaits-roll' | 'awaits-ceremony' | 'unneeded'
      }[]
    >
  >
  /** Writes the rolls of a meeting's motions, like `psephos meeting prepare`, and returns the file's path. */
  prepareMeeting(id: string, directory: string): Promise<string>
  /**
   * Plans an act on a motion, like `psephos meeting sign`, `open`, `close` and `cancel`. The first two need the file
   * `motions`. Fails with `motion-moved-on` once the motion is over.
   */
  planMotion(
    id: string,
    motion: { readonly act: 'sign' | 'open' | 'close' | 'cancel'; readonly number: number },
    options?: RequestOptions & { readonly motions?: string },
  ): Promise<Plan>
  /** Plans to state the totals of one election's paper ballots, like `psephos election paper`. */
  planTotals(uuid: string, count: PaperCount, options?: RequestOptions): Promise<Plan<Report>>
  /**
   * Plans to e-mail the voters, like `psephos mail`. Each voter gets each mailing once, however often it is planned
   * and sent, because a log in `directory` notes each e-mail.
   */
  planMailing(id: string, options: MailingOptions): Promise<MailingPlan>
  /** Lists the requests that wait for signatures, without rolls and strikes. */
  requests(id: string): Promise<readonly RequestStatus[]>
  /**
   * Plans to sign another registrar's request, like `psephos change sign`. Check what it asks for first. A
   * release fails with `change-invalid` while `planRelease` has a ballot to remove.
   */
  planSignature(id: string, request: string, options?: RequestOptions): Promise<RequestPlan>
  /** Plans to take back a signature under a waiting request, like `psephos change retract`. */
  planRetraction(id: string, request: string): Promise<RequestPlan>
  /** Says how a vote stands, and what this key can do now or why not, like `psephos election show --officer`. */
  situation(id: string): Promise<Situation>
  /** Disconnects from all peers. */
  close(): Promise<void>
  /** Closes at the end of the block of an `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}

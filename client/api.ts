/**
 * The interfaces and plain data of `psephos/client`. They use no types of other packages. All times are
 * milliseconds since 1970, by the validators' clocks.
 */
import type { Custody } from './custody/types.ts'
import type { LogInVoter } from './enrolment/types.ts'

export type * from './custody/types.ts'
export type * from './enrolment/messages.ts'
export type * from './enrolment/types.ts'

/** How the client finds the network, and what it trusts. */
export interface OpenOptions {
  /** The bytes of the genesis file, exactly as published. All trust starts from this file. */
  readonly genesis: Uint8Array
  /**
   * The expected network id: 64 hexadecimal digits, as psephos prints them. A genesis file of another network
   * is refused. Take the id from a source that the server of the genesis file does not control, such as print
   * or another site.
   */
  readonly network?: string
  /**
   * Addresses of peers: the web addresses of nodes that serve pages, such as `https://vote.example.org/`, or
   * multiaddrs, such as `/dns4/vote.example.org/tcp/443/wss/p2p/PEER`. Name several, because any of them may
   * lie. Default: the validators' addresses in the genesis file. Addresses that this platform cannot dial are
   * ignored; of the multiaddrs, web pages can dial only WebSockets.
   */
  readonly peers?: readonly string[]
  /**
   * Where the client stores its trusted heads, and ballots until they are final: the name of an IndexedDB
   * database in a web page, the directory of a LevelDB database in Node.js. Several tabs can share a store,
   * but only one Node.js program can have it open at a time. Without a store, each client starts again from
   * the genesis file.
   */
  readonly store?: string
  /**
   * How long, in milliseconds, the client may continue from a trusted head. Default: no limit, because trust
   * begins with the genesis file.
   */
  readonly trustingPeriodMs?: number
  /** Receives a sentence about each peer that lied, or that did not answer while others did. */
  readonly onWarning?: (warning: string) => void
  /**
   * Sends the requests to web addresses, for example through a proxy. Default: the platform's own `fetch`.
   */
  readonly fetch?: (address: string, request: RequestInit) => Promise<Response>
}

/** Opens a client. `open` rejects with a `PsephosError`. */
export interface Opener<T> {
  readonly open: (options: OpenOptions) => Promise<T>
}

/** The block that certifies what was read. */
export interface ReadAt {
  readonly height: number
  /** Milliseconds since 1970, by the clock of the validator that proposed the block. */
  readonly time: number
}

/** A question on the ballot. */
export interface Question {
  readonly question: string
  readonly answers: readonly string[]
  /** Whether the voter may vote blank instead of choosing answers. */
  readonly blank: boolean
  /** The voter chooses at least this many answers. */
  readonly min: number
  /** The voter chooses at most this many answers. */
  readonly max: number
  /**
   * How voters answer; absent for an ordinary choice. `lists`: they choose one list, and at least one
   * candidate of it. `numbers`: they give each answer a number, such as a rank or a grade.
   */
  readonly kind?: 'lists' | 'numbers'
  /** With `lists`: how many of the answers belong to each list. The first one of each is its name. */
  readonly lists?: readonly number[]
  /** With `numbers`: the counting method, as JSON that Belenios defines. */
  readonly extra?: string
}

/** The phases of an election, in order. An election can become `abandoned` at any time before `open`. */
export type Phase = 'draft' | 'frozen' | 'open' | 'sorting' | 'decrypting' | 'tallied' | 'abandoned'

/** An entry in the certified list of all elections. */
export interface ListedElection {
  readonly uuid: string
  readonly name: string
  readonly phase: string
  /** The id of the poll to which the election seems to belong. `Voter.poll` verifies it. */
  readonly poll?: string
  /**
   * The id of the election for whose roll it seems to exchange credentials. `Voter.exchanges` verifies it.
   */
  readonly exchangeFor?: string
}

/** Votes for each answer of each question. If a question allows a blank vote, the blank votes come first. */
export type Votes = readonly (readonly number[])[]

/** The count of the paper ballots, on which enough registrars agree. The network does not verify it. */
export interface PaperCount {
  /** Number of ballots in the box, including invalid ones. */
  readonly ballots: number
  readonly votes: Votes
}

/** An election, certified by a quorum of the validators. */
export interface Election extends ReadAt {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly phase: Phase
  /** Why the election was abandoned. */
  readonly reason?: string
  readonly questions: readonly Question[]
  /** When voting begins, in milliseconds since 1970. */
  readonly opensAt: number
  /** When voting ends, in milliseconds since 1970. */
  readonly closesAt: number
  /** Number of voters on the roll; 0 until the roll is complete. */
  readonly voters: number
  /** Number of voters who have a ballot that counts. */
  readonly voted: number
  /** Number of ballots on the board, including replaced ones. */
  readonly ballots: number
  /**
   * The result of the electronic ballots, once the election is tallied. Questions of kind `numbers` have an
   * empty row.
   */
  readonly result?: Votes
  /**
   * For each question of kind `numbers`, the numbers of each ballot as voters gave them, in random order; an
   * empty row for other questions. There once the election is tallied, if it has such a question.
   */
  readonly numbers?: readonly Votes[]
  /** Number of voters struck off the roll after voting on paper. */
  readonly struckOff: number
  /**
   * The count of the paper ballots, as soon as enough registrars agree on it. Add its votes to those of
   * `result`.
   */
  readonly paper?: PaperCount
  /** The id of the poll to which the election seems to belong. `Voter.poll` verifies it. */
  readonly poll?: string
  /** The id of the election for whose roll it exchanges credentials. Nobody votes in an exchange. */
  readonly exchangeFor?: string
}

/** One electorate of a poll: an election with its own voters and its own result. */
export interface Electorate {
  readonly name: string
  readonly election: Election
}

/** A poll over several electorates, which answer the same questions. It is proved that none is missing. */
export interface Poll {
  readonly id: string
  readonly name: string
  /** They are read one by one, so their heights may differ. */
  readonly electorates: readonly Electorate[]
  /** The sum of the results so far, without paper ballots. */
  readonly result?: Votes
  /** The sum of the counts of paper ballots so far. */
  readonly paper?: PaperCount
  /** Names the electorates whose description or translations differ from those of the first. */
  readonly otherDescriptions?: readonly string[]
  /**
   * Whether both sums are complete: each electorate has a result, and a count of paper ballots if voters were
   * struck off.
   */
  readonly isComplete: boolean
}

/** A voter's credential and answers for one election. */
export interface Choice {
  /** The id (UUID) of the election. */
  readonly election: string
  /**
   * The private credential from the voter's letter, as typed. Spaces, dashes and full-width letters do not
   * matter. It never leaves this device.
   */
  readonly credential: string
  /**
   * For each question, a list of numbers, one for each of its `answers`:
   *
   * - an ordinary question: 1 for each chosen answer, 0 for the others. If the question allows a blank vote,
   *   its entry comes first.
   * - `kind: 'lists'`: 1 for the chosen list and for each chosen candidate of it, 0 for all others. Exactly
   *   one list and at least one candidate are chosen.
   * - `kind: 'numbers'`: a number from 0 to 255 for each answer, as the counting method wants it. For a
   *   ranking: 1 for the first place, 2 for the second, and 0 for answers without a place. For grades: 1 for
   *   the best grade, 2 for the next. For points: the points. A ballot of zeros is blank.
   */
  readonly answers: readonly (readonly number[])[]
}

/**
 * What happens while a ballot is cast, to show to the voter. Without trouble, the steps are `sent`,
 * `accepted` for each peer that accepts the ballot, and `final`.
 */
export type CastProgress =
  /**
   * The ballot goes to several peers. From now on it may become final, even if `cast` fails. `attempt` counts
   * from 1.
   */
  | { readonly step: 'sent'; readonly attempt: number; readonly tracker: string }
  /** A peer says that it accepted the ballot. `peers` is the number of peers that have said so. */
  | { readonly step: 'accepted'; readonly peer: string; readonly peers: number }
  /**
   * A peer did not accept the ballot. Others may still accept it. `detail` is the peer's reason, in a
   * sentence.
   */
  | { readonly step: 'refused'; readonly peer: string; readonly code: string; readonly detail: string }
  /**
   * An earlier ballot of this credential is not final yet. It goes first, because otherwise it could override
   * the new one.
   */
  | { readonly step: 'earlier'; readonly tracker: string }
  /** The earlier ballot is final. The new one is next. */
  | { readonly step: 'earlier-final'; readonly tracker: string; readonly height: number }
  /** The ballot is final. This is the last step. */
  | { readonly step: 'final'; readonly height: number }

/** Options for casting a ballot. */
export interface CastOptions {
  /** Receives each step of the casting. */
  readonly onProgress?: ((progress: CastProgress) => void) | undefined
  /**
   * Casts this ballot even if an earlier ballot of the same credential is not final yet. The earlier ballot
   * may then become final after this one and count in its place. Set this only if the voter accepts that.
   */
  readonly ignoreEarlier?: boolean
}

/** A choice to encrypt and cast in one step. */
export interface Order extends Choice, CastOptions {
  /** How long to wait, in milliseconds, until the ballot is final. Default: one minute. */
  readonly timeoutMs?: number
}

/**
 * A ballot that is encrypted, but not signed or sent. Either cast it, or challenge it to check this device.
 * Asking for both throws.
 */
export interface PreparedBallot {
  /**
   * The commitment to the encrypted ballot, in base64. Show it to the voter, who writes it down before
   * choosing between casting and challenging.
   */
  readonly commitment: string
  /**
   * Signs the ballot, sends it to several peers and waits until it is final. After a failure, call it again:
   * it sends the same ballot.
   */
  cast(timeoutMs?: number, options?: CastOptions): Promise<CastBallot>
  /**
   * Returns the text of a file that reveals what was encrypted. `psephos challenge check` verifies it on
   * another device. Throws and reveals nothing if no peer showed the changes of validators that it needs.
   */
  challenge(): string
}

/** A credential that this device generated for a voter. */
export interface Enrolment {
  /**
   * The private credential. The voter keeps it and casts with it. Nobody else has a copy, and nobody can
   * replace it.
   */
  readonly credential: string
  /**
   * The public part: a line of JSON for the registrar, who builds the roll from all these lines with
   * `psephos credentials collect`.
   */
  readonly entry: string
}

/** A new credential in exchange for a letter, not handed in yet. */
export interface PreparedExchange {
  /**
   * The id (UUID) of the exchange that takes the letter now: the one that it names, or the one in reserve.
   */
  readonly exchange: string
  /** The id (UUID) of the election in which the voter votes with the credential. */
  readonly election: string
  /**
   * The private credential. Nobody else has a copy. Store it before you call `cast`: the letter is worth
   * nothing afterwards.
   */
  readonly credential: string
  /** Until when the letter can be exchanged, in milliseconds since 1970. */
  readonly closesAt: number
  /**
   * Whether somebody has exchanged this letter before. If it was not the voter: exchange it now, because the
   * last one counts, and tell the registrars.
   */
  readonly wasExchanged: boolean
  /** Hands the credential in, encrypted, and waits until that is final. After a failure, call it again. */
  cast(timeoutMs?: number, options?: CastOptions): Promise<CastBallot>
}

/** A ballot that is final. */
export interface CastBallot {
  /** The tracker, with which anybody can find the ballot on the board. */
  readonly tracker: string
  /**
   * The text of the receipt. It proves offline, to anyone who has the genesis file, that the ballot is on the
   * board.
   */
  readonly receipt: string
  /** Height of the block at which the receipt proves it. */
  readonly height: number
}

/** What a receipt proves: this ballot was on the board of this election. */
export interface ReceiptContent extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly tracker: string
  /**
   * Whether this ballot counted for its credential at that height. A later ballot may have replaced it since.
   */
  readonly counts: boolean
}

/** The status of a ballot at a certified head. */
export interface Standing extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly tracker: string
  readonly phase: Phase
  readonly isOnBoard: boolean
  /** Whether this is the ballot that counts for its credential. */
  readonly counts: boolean
  /**
   * Whether the voter was struck off the roll after voting on paper. No ballot of this credential counts
   * then.
   */
  readonly isStruckOff: boolean
  /**
   * The tracker of the ballot that counts instead. It was cast with the same credential, perhaps by somebody
   * else who has it.
   */
  readonly replacedBy?: string
}

/** The status of a credential at a certified head. */
export interface VoterStatus extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly phase: Phase
  /** Whether the credential is on the accepted roll. False as long as no roll is accepted. */
  readonly isOnRoll: boolean
  /**
   * Whether the voter was struck off the roll after voting on paper. No ballot of this credential counts
   * then.
   */
  readonly isStruckOff: boolean
  /** The tracker of the ballot that counts for this credential. Missing if none does. */
  readonly tracker?: string
}

/** The header of a trusted block. */
export interface Head extends ReadAt {
  /** The block id, 64 hexadecimal digits. */
  readonly block: string
  /**
   * Public keys of the validators of the next height, in hexadecimal and in the order of the validator set.
   */
  readonly validators: readonly string[]
}

/** The outcome of {@link LightClient.sync}. */
export interface Followed {
  readonly head: Head
  /** The height of the trusted head before the call. */
  readonly from: number
  /** Ids of the peers that showed a head of this chain. */
  readonly peers: readonly string[]
}

/**
 * A light client. From the genesis file on, it trusts only headers that a quorum of the validators signed,
 * and it follows every change of the validator set. Its methods fail with a `PsephosError`.
 */
export interface LightClient {
  /** The network id, 64 hexadecimal digits: the hash of the genesis file. */
  readonly network: string
  /**
   * The newest trusted head. It may come from the store; a new client starts with the genesis at height 0.
   */
  head(): Head
  /**
   * Follows the chain to the newest head that the peers show, and stores it. At least two peers are asked.
   * Fails with `fork` if there are two certified blocks at one height. More than a third of the validators
   * are faulty then, and the client answers no further question. If the signal is aborted, the promise
   * rejects.
   */
  sync(options?: { readonly signal?: AbortSignal }): Promise<Followed>
  /** Disconnects from all peers and closes the store. */
  close(): Promise<void>
}

/** A voter's client. Its methods fail with a `PsephosError`, and none of them waits for ever. */
export interface Voter extends LogInVoter {
  /** The network id, 64 hexadecimal digits: the hash of the genesis file. */
  readonly network: string
  /** The light client that certifies all answers. */
  readonly light: LightClient
  /**
   * Lists all elections of the network, certified to be complete. Above 12,288, only the live and the newest
   * ones.
   */
  elections(): Promise<readonly ListedElection[]>
  /** Reads an election as certified by a quorum. Asks two peers and returns the newer answer. */
  election(uuid: string): Promise<Election>
  /** Reads the exchanges that count for an election, certified. None if its roll is made without one. */
  exchanges(uuid: string): Promise<readonly Election[]>
  /**
   * Generates a credential for a voter, offline, in elections whose voters make their own. `name` is the
   * voter's name or number in the registrar's list. Store the credential before you hand in the entry.
   */
  enrol(voter: { readonly election: string; readonly name: string }): Enrolment
  /**
   * Prepares to exchange a letter for a new credential, so that not even those who printed the letter learn
   * who votes. `election` and `credential` are those of the letter. Fails with `not-open` if letters cannot
   * be exchanged now; the message says what is possible.
   */
  prepareExchange(letter: {
    readonly election: string
    readonly credential: string
  }): Promise<PreparedExchange>
  /**
   * Whether a credential is on the accepted roll. False as long as no roll is accepted. Check this before the
   * election opens.
   */
  isOnRoll(voter: { readonly election: string; readonly credential: string }): Promise<boolean>
  /**
   * Encrypts the choices on this device, sends the ballot to several peers and waits until it is final. A
   * voter can cast again: the new ballot replaces the old one.
   *
   * If the ballot is not final in time, `cast` fails with `not-final-in-time`, and the message names the
   * peers that accepted it. Cast again through other peers. The store keeps the ballot, and the next `cast`
   * with this credential first gets it final. Otherwise a peer could hold the old ballot back and publish it
   * after the new one. If the old ballot does not become final in time, `cast` fails with `earlier-not-final`
   * and does not cast the new one.
   */
  cast(order: Order): Promise<CastBallot>
  /** Encrypts the choices but sends nothing yet. The voter can then challenge this device before casting. */
  prepare(choice: Choice): Promise<PreparedBallot>
  /**
   * Gets a ballot final that this device has sent, although the program was closed meanwhile. It needs
   * neither the credential nor the choices. Returns undefined if the store does not have the ballot with this
   * tracker.
   */
  resume(
    ballot: { readonly election: string; readonly tracker: string; readonly timeoutMs?: number } & Pick<
      CastOptions,
      'onProgress'
    >,
  ): Promise<CastBallot | undefined>
  /** Verifies a receipt, then reads the current certified status of its ballot. */
  check(receipt: string): Promise<Standing>
  /**
   * Reads the current certified status of a credential, and which ballot counts for it. The voter needs
   * neither a receipt nor a tracker.
   */
  ballotOf(voter: { readonly election: string; readonly credential: string }): Promise<VoterStatus>
  /**
   * Reads the current certified status of the ballot with this tracker. Anybody can ask, without a receipt or
   * a credential.
   */
  find(ballot: { readonly election: string; readonly tracker: string }): Promise<Standing>
  /**
   * Recomputes the result on this device from the certified partial decryptions. Fails with `not-tallied` if
   * the election has no result yet.
   */
  result(uuid: string): Promise<Votes>
  /**
   * Reads a poll with all its electorates, and recomputes their results on this device. Fails with
   * `unknown-election` if an electorate is missing.
   */
  poll(id: string): Promise<Poll>
  /**
   * Reads who can decrypt an election. It compares keys with those of the network's trustees, never names.
   */
  custody(uuid: string): Promise<Custody>
  /** Verifies a receipt offline and returns what it proves. */
  verify(receipt: string): ReceiptContent
  /** Disconnects from all peers and closes the store. */
  close(): Promise<void>
}

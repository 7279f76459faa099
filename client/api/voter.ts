/** The types of `psephos/client` for the client that voters use. */
import type { Booklet, Picture } from '../../core/election/files/types.ts'
import type {
  CastBallot,
  CastOptions,
  Choice,
  DigitsOrder,
  Enrolment,
  Order,
  PreparedBallot,
  PreparedExchange,
  QuestionDigits,
  ReceiptContent,
  Standing,
  VoterStatus,
} from './ballots.ts'
import type { Custody } from './custody.ts'
import type { ElectionDecision } from './decision.ts'
import type { DecisionProgress, Election, ElectronicVotes, ListedElection, Poll } from './elections.ts'
import type { LogInVoter } from './enrolment.ts'
import type { Abortable, LightClient } from './light-client.ts'
import type { Following, OwnPaper, OwnPapers, SeriesLetter } from './series.ts'

/**
 * A client that reads elections and casts ballots. Reading needs no credential. Its methods fail with a
 * `PsephosError`, and only those that follow something can wait for ever.
 *
 * A *uuid* names exactly one election. An *id* can also name a poll or a series, which is several ballot papers
 * or a meeting. If a method does not take the given kind of id, it fails with `unknown-election`, and the message
 * names the methods that do.
 */
export interface Voter extends LogInVoter {
  /** The network id, 64 hexadecimal digits: the hash of the genesis file. */
  readonly network: string
  /** The light client that verifies every answer from the network. */
  readonly light: LightClient
  /**
   * Lists all elections of the network, and verifies that none is missing. If there are more than 12,288,
   * lists only the unfinished and the newest elections.
   */
  elections(options?: Abortable): Promise<readonly ListedElection[]>
  /**
   * Lists the elections that have not ended, with their originals and exchanges. Unlike `elections`, it does
   * not grow with the network's age. If `newest` is above 0, it adds that many of the newest, those
   * that ended in the last 30 days or await their declaration, and the rest of their series and polls.
   *
   * The list may have further elections. It merges the answers of two peers. If only one answers, it is
   * that of `elections`, so one peer cannot hide an election.
   */
  currentElections(newest?: number, options?: Abortable): Promise<readonly ListedElection[]>
  /**
   * Reads an election as certified by a quorum. Asks two peers, unless `ownNode` is enough, and returns the
   * newer answer. For the id of a series, reads its first member, or that member's corrected copy.
   */
  election(uuid: string, options?: Abortable): Promise<Election>
  /**
   * Fetches all statements and pictures of an election, and checks them. Undefined if it has none.
   * A profile marks what the validators have removed. Fails with `disposed` after a disposal.
   */
  booklet(election: Election, options?: Abortable): Promise<Booklet | undefined>
  /** Fetches the organiser's logo, and checks it. Undefined if there is none, or it was deleted. */
  logo(election: Election, options?: Abortable): Promise<Picture | undefined>
  /**
   * Fetches the PDF document of a question, counted from 0, and checks it. Undefined if there is none, or
   * the validators have removed it. Offer it only as a download.
   */
  document(election: Election, question: number, options?: Abortable): Promise<Uint8Array | undefined>
  /**
   * Finds the ballot papers or motions for a voting code. The peers that are asked can tell that the public
   * credentials in these elections belong to one voter.
   */
  papers(letter: SeriesLetter & Abortable): Promise<OwnPapers>
  /** Reports the motions of a meeting as they change. Resolves when it has ended or the signal aborts. */
  followMeeting(following: Following): Promise<void>
  /**
   * Reads the valid exchanges of an election from certified state. Empty if the election uses no exchange.
   */
  exchanges(uuid: string, options?: Abortable): Promise<readonly Election[]>
  /**
   * Generates a credential offline, for an election in which voters make their own credentials. `name` is the
   * voter's name or number in the registrar's list. Store the returned `credential` before you send the
   * returned `entry` to the registrar.
   */
  enrol(voter: { readonly election: string; readonly name: string }): Enrolment
  /**
   * Prepares to exchange the code in a voter's letter for a new credential. The exchange hides who votes,
   * even from the people who printed the letter. Take `election` and `credential` from the letter. Fails with
   * `not-open` if codes cannot be exchanged at this time; the error message says what the voter can do
   * instead.
   */
  prepareExchange(
    letter: {
      readonly election: string
      readonly credential: string
    } & Abortable,
  ): Promise<PreparedExchange>
  /**
   * Whether a credential is on the election's roll. False until the network has accepted a roll. Check this
   * before the election opens. False can also mean a typing error.
   */
  isOnRoll(voter: { readonly election: string; readonly credential: string } & Abortable): Promise<boolean>
  /**
   * Reads an election and the status of a credential before the voter votes. After `election`, this usually
   * takes one request, and `custody` and `prepare` then need none for 15 minutes. To check a vote, use
   * `ballotOf`.
   */
  lookUp(voter: { readonly election: string; readonly credential: string } & Abortable): Promise<OwnPaper>
  /**
   * Encrypts the choices on this device, sends the ballot and waits until it is final. More peers get the
   * ballot if the first one brings no proof. A voter can cast again: the new ballot replaces the old one.
   * With `provisions.oneBallot`, a second ballot fails with `already-voted` instead.
   *
   * A further peer gets the ballot at once if one fails. Without a proof, one more gets it after 1.9 s, two
   * more 1.8 s later, and four more 3 s later. Then one peer gets it about every 5 s, or every 20 s if peers
   * stay busy. Up to eight get it at once after a refusal, in the last minute, with `leaving` and in
   * `resume`.
   *
   * If the ballot is not final in time, `cast` fails with `not-final-in-time`, and the error message names
   * the peers that accepted the ballot. In that case, cast again through other peers.
   *
   * One peer's refusal does not end a cast. It fails with `not-open`, `struck-off`, `code-invalid`,
   * `already-voted`, `other-ballot` or `unknown-credential` only if certified state shows it. It fails with
   * `refused`, `slowed-down` or `board-full` only if most peers give the same reason and none is busy.
   *
   * The unfinished ballot cannot override a later one, because each ballot names the one that it replaces. If
   * it arrives first, the later `cast` fails with `other-ballot`, and the voter decides again.
   *
   * In an election drafted before protocol version 5, the next `cast` on this device first waits until the
   * unfinished ballot is final. If that takes too long, it fails with `earlier-not-final`. Both ballots share
   * `timeoutMs`. Without a `store`, the client knows an unfinished ballot only while it is open.
   */
  cast(order: Order): Promise<CastBallot>
  /** Encrypts the choices but sends nothing yet. The voter can then challenge this device before casting. */
  prepare(choice: Choice & Abortable): Promise<PreparedBallot>
  /**
   * Resends a ballot until it is final, for example after the program was closed while casting it. Resending
   * needs neither the credential nor the choices. Returns undefined if the store does not have the ballot
   * with this tracker, because its casting has ended; use `find` then.
   */
  resume(
    ballot: { readonly election: string; readonly tracker: string; readonly timeoutMs?: number } & Pick<
      CastOptions,
      'onProgress' | 'signal'
    >,
  ): Promise<CastBallot | undefined>
  /**
   * Gets the return codes of a final ballot from the trustees, in an election with `provisions.returnCodes`.
   * Fails with `no-peer` if too few trustees answer for this ballot. The voter must then call the number on
   * her letter, and not wait. The client's peers must include enough trustees' nodes.
   *
   * Show the digits under their question, without the answers, and never ask the voter to type digits. Keep
   * the `opening` only in memory or `sessionStorage`; `resume` does not return it.
   */
  returnCodes(order: DigitsOrder & Abortable): Promise<readonly QuestionDigits[]>
  /**
   * Verifies a receipt, then reads the current certified status of its ballot. Fails with `untrusted-answer`
   * if no peer has reached the receipt's height. After a disposal it fails with `disposed`: use `verify`.
   */
  check(receipt: string, options?: Abortable): Promise<Standing>
  /**
   * Reads the current certified status of a credential, and which ballot counts for it. The voter needs
   * neither a receipt nor a tracker.
   */
  ballotOf(
    voter: { readonly election: string; readonly credential: string } & Abortable,
  ): Promise<VoterStatus>
  /**
   * Reads the current certified status of the ballot with this tracker. Anybody can ask, without a receipt or
   * a credential.
   */
  find(ballot: { readonly election: string; readonly tracker: string } & Abortable): Promise<Standing>
  /**
   * Recomputes the electronic votes on this device from the certified partial decryptions. They lack the paper
   * ballots, so only `decision` says who has won. For a poll, returns the sum of all electorates. Fails with
   * `not-tallied` if the election, or an electorate, has no result yet.
   */
  result(id: string, options?: Abortable): Promise<ElectronicVotes>
  /**
   * Returns the verdict of an election, a poll or a series: who is elected, or whether a motion is carried. It
   * recomputes the result like `result`, adds the registrars' paper totals, and applies the draft's rules on
   * this device. Fails with `not-tallied` if there is no result yet. A poll's verdict is `withheld` while an
   * electorate lacks its result. For ballot papers or a meeting, `members` has the verdict of each.
   */
  decision(id: string, options?: Abortable): Promise<ElectionDecision>
  /**
   * Follows any id to its verdict. Yields its elections and its `decision` as they are now, and again whenever
   * they have changed, at most once a second. If a corrected copy replaces an election, it goes on with the copy.
   *
   * The loop ends when the verdict is declared, and for a meeting when it is over and all its motions are
   * declared. It does not end at an election without a result, as long as a copy can correct that. It outlasts
   * an outage and can be left like `follow`.
   */
  followDecision(id: string, options?: Abortable): AsyncIterable<DecisionProgress>
  /**
   * Yields one election as it is now, and again whenever it has changed, at most once a second. Changes
   * between two reads arrive together, and no state is older than the one before. With its result, the
   * election has its `decision`. For a poll, a series or corrected copies, use `followDecision`.
   *
   * Paper totals and a lot can still change a provisional verdict. So the loop ends only after the status
   * `declared`, `cancelled`, `abandoned` or `failed`. An election from before protocol version 5 is never
   * declared. To leave earlier, use `break`, or abort the signal, which throws the signal's reason.
   *
   * It fails if no peer answers at the start. In a later outage, it calls `onWarning` once and goes on
   * trying.
   */
  follow(uuid: string, options?: Abortable): AsyncIterable<Election>
  /**
   * Reads a poll with all its electorates, and recomputes their results on this device. Fails with
   * `unknown-election` if an electorate is missing.
   */
  poll(id: string, options?: Abortable): Promise<Poll>
  /**
   * Reads who can decrypt an election's ballots. The client recognises the network's trustees by their keys,
   * never by their names. Show it before a voter casts.
   */
  custody(uuid: string, options?: Abortable): Promise<Custody>
  /** Verifies a receipt offline and returns what it proves. `splitReceipts` finds the receipts in a file. */
  verify(receipt: string): ReceiptContent
  /** Disconnects from all peers and closes the store. */
  close(): Promise<void>
  /** Closes the client at the end of the block of an `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}

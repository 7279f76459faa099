/** The types of `psephos/client` for credentials, ballots and receipts. */
import type { ElectionStatus, Phase } from './elections.ts'
import type { ReadAt } from './light-client.ts'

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
   *   the number for blank comes first.
   * - `kind: 'lists'`: 1 for the chosen list and for each chosen candidate on that list, 0 for all others.
   *   Exactly one list and at least one candidate are chosen.
   * - `kind: 'numbers'`: a number from 0 to 255 for each answer, whose meaning depends on the counting
   *   method. For a ranking: 1 for the first place, 2 for the second, and 0 for answers without a place. For
   *   grades: 1 for the best grade, 2 for the next. For points: the points. A ballot of zeros is blank.
   * - a budget whose rule has `ballot`: a number for each of its `projects`: the points, the place from 1, or 1 if
   *   it is chosen. Other projects have 0, and a ballot of zeros is blank.
   */
  readonly answers: readonly (readonly number[])[]
}

/**
 * A step in casting a ballot, to be shown to the voter. If all goes well, the steps are `sent`, then one
 * `accepted` for each peer that accepts the ballot, and then `final`.
 */
export type CastProgress =
  /**
   * The ballot is being sent to one or more peers. From now on it may become final, even if `cast` fails.
   * `attempt` counts from 1. In an election with return codes, `cast` adds the `opening` for
   * `Voter.returnCodes`. The opening proves the vote: keep it from logs and disks, and drop it after its use.
   */
  | { readonly step: 'sent'; readonly attempt: number; readonly tracker: string; readonly opening?: string }
  /** A peer says that it accepted the ballot. `peers` is the number of peers that have said so. */
  | { readonly step: 'accepted'; readonly peer: string; readonly peers: number }
  /**
   * A peer did not accept the ballot. Others may still accept it. `detail` is the peer's reason, in a
   * sentence.
   */
  | { readonly step: 'refused'; readonly peer: string; readonly code: string; readonly detail: string }
  /** The peers are busy, and the voter is in line. The client goes on sending the ballot. */
  | { readonly step: 'in-line' }
  /**
   * An earlier ballot with the same credential is not final yet. The client sends that ballot first, because
   * otherwise it could arrive later and replace the new one. Only in elections drafted before protocol
   * version 5.
   */
  | { readonly step: 'earlier'; readonly tracker: string }
  /** The earlier ballot is final. The new ballot is sent next. */
  | { readonly step: 'earlier-final'; readonly tracker: string; readonly height: number }
  /** The ballot is final. This is the last step. */
  | { readonly step: 'final'; readonly height: number }

/** Options for casting a ballot. */
export interface CastOptions {
  /**
   * Ends the call at once with a `PsephosError`, whose `cause` is the signal's reason. With the code `aborted`,
   * the ballot has not left this device, and never will. With `not-final-in-time`, it may have left and may still
   * count. The error then has its `tracker`, for `find` or `resume`.
   */
  readonly signal?: AbortSignal | undefined
  /** Called at each step of casting the ballot. */
  readonly onProgress?: ((progress: CastProgress) => void) | undefined
  /**
   * Casts this ballot even if an earlier ballot of the same credential is not final yet. The earlier ballot
   * may then become final after this one and count in its place. Set this only if the voter accepts that.
   * Matters only in elections drafted before protocol version 5.
   */
  readonly ignoreEarlier?: boolean
  /**
   * The tracker of the ballot that the voter has decided to replace, or `null` if the voter was told that no
   * ballot counts. If another ballot counts, `cast` fails with `other-ballot`. Default: as in the previous
   * call, or else the ballot that counted when this one was prepared, if that was read within 15 seconds.
   */
  readonly replaces?: string | null | undefined
  /** Abort it if the device may soon stop, as a hidden page does. All peers then get the ballot at once. */
  readonly leaving?: AbortSignal | undefined
  /**
   * Called when the signed ballot is stored, so that `resume` can send it. The sending waits for the returned
   * promise. Use it to store the ballots of several papers before the first one leaves. `opening` is that of
   * the step `sent`.
   */
  readonly beforeSending?:
    | ((ballot: { readonly tracker: string; readonly opening?: string }) => Promise<unknown>)
    | undefined
}

/** A voter's answers, to be encrypted and cast in one step. */
export interface Order extends Choice, CastOptions {
  /**
   * How long to wait, in milliseconds, until the ballot is final. Default: one minute, and up to ten while
   * the peers are busy. Before that, it also limits the wait for busy peers to show the election.
   */
  readonly timeoutMs?: number
}

/**
 * A ballot that is encrypted, but not signed or sent. You can either cast it, or challenge it to check that
 * this device encrypted the right answers. If you try both, the second call throws.
 */
export interface PreparedBallot {
  /**
   * The commitment to the encrypted ballot, in base64. Show it to the voter, who writes it down before
   * choosing between casting and challenging.
   */
  readonly commitment: string
  /**
   * Signs the ballot, sends it and waits until it is final. If it fails, call it again to
   * resend the same ballot.
   */
  cast(timeoutMs?: number, options?: CastOptions): Promise<CastBallot>
  /**
   * Returns the text of a file that reveals what was encrypted. `psephos challenge check` verifies the file
   * on another device. The file must include the changes to the validator set. If no peer has sent those
   * changes, this method throws and reveals nothing.
   */
  challenge(): string
}

/** A credential that this device generated for a voter. */
export interface Enrolment {
  /**
   * The private credential. The voter keeps it and casts ballots with it. Nobody else has a copy, and nobody
   * can replace it.
   */
  readonly credential: string
  /**
   * A line of JSON with the public credential, to be sent to the registrar. The registrar runs `psephos
   * credentials collect` on all voters' lines to build the roll.
   */
  readonly entry: string
}

/** A new credential that replaces the code in a voter's letter. It has not been sent to the exchange yet. */
export interface PreparedExchange {
  /**
   * The id (UUID) of the exchange that currently accepts the letter's code. This is the exchange named in the
   * letter, or the reserve exchange if the named one was abandoned.
   */
  readonly exchange: string
  /** The id (UUID) of the election that the new credential is for. */
  readonly election: string
  /**
   * The private credential. This is the only copy. Store it before you call `cast`, because it cannot be
   * recovered later from the code in the letter.
   */
  readonly credential: string
  /** The deadline for exchanging the letter's code, in milliseconds since 1970. */
  readonly closesAt: number
  /**
   * Whether this letter's code has already been exchanged. If somebody else did that, the voter should tell
   * the registrars and exchange the code again now, because only the latest submission counts.
   */
  readonly wasExchanged: boolean
  /**
   * Sends the encrypted credential to the exchange, and waits until the submission is final. If this method
   * fails, call it again.
   */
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
  /** The height at which the receipt proves that the ballot is on the board. */
  readonly height: number
}

/** A final ballot whose return codes are wanted. */
export interface DigitsOrder {
  /** The id (UUID) of the election. */
  readonly election: string
  /** The `opening` that came with the step `sent` of this ballot. It never leaves this device. */
  readonly opening: string
  /** How long to wait, in milliseconds, for the trustees. Default: one minute. */
  readonly timeoutMs?: number | undefined
}

/** The return codes of one question, which the voter compares with her letter. */
export interface QuestionDigits {
  /** The index of the question, counted from 0. */
  readonly question: number
  /** Four digits for each chosen answer, and for the number of crosses if the letter lists it. Sorted. */
  readonly digits: readonly string[]
}

/** The statement that a receipt proves: this ballot was on the board of this election. */
export interface ReceiptContent extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly tracker: string
  /**
   * Whether this ballot was the one that counted for its credential at the receipt's height. A later ballot
   * may have replaced it since.
   */
  readonly counts: boolean
  /**
   * Set if the validators have changed since the receipt's height, as the client's checkpoint shows. Former
   * validators could have forged such a receipt, so it needs a `check` against the network.
   */
  readonly isOld?: true
}

/**
 * Why a voting code cannot vote: the registrars replaced it, gave its vote to a proxy, removed its voter, or
 * have not given out this spare.
 */
export type WhyInvalid = 'replace' | 'proxy' | 'remove' | 'spare'

/** The status of a ballot, as certified at one block. */
export interface Standing extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly tracker: string
  readonly phase: Phase
  /** The status of the election. May be missing if the phase has several meanings; `election()` has it. */
  readonly status?: ElectionStatus
  readonly isOnBoard: boolean
  /** Whether this ballot counts. At most one counts per credential, and none after a cancellation. */
  readonly counts: boolean
  /** Set if the ballot stays sealed, because the count would show how too few voters voted. */
  readonly isSealed?: true
  /** Set if the registrars revoked the ballot's credential. */
  readonly whyInvalid?: WhyInvalid
  /**
   * Whether the voter was struck off the roll for voting on paper. If so, no ballot cast with this credential
   * counts.
   */
  readonly isStruckOff: boolean
  /**
   * The tracker of the ballot that replaced this one. That ballot was cast with the same credential, perhaps
   * by somebody else who knows the credential.
   */
  readonly replacedBy?: string
}

/** The status of a credential, as certified at one block. */
export interface VoterStatus extends ReadAt {
  /** The id (UUID) of the election. */
  readonly election: string
  readonly phase: Phase
  /** The status of the election. May be missing if the phase has several meanings; `election()` has it. */
  readonly status?: ElectionStatus
  /** Whether the credential is on the election's roll. False until the network has accepted a roll. */
  readonly isOnRoll: boolean
  /** Set if the credential is revoked or an unused spare. `isOnRoll` is then false. */
  readonly whyInvalid?: WhyInvalid
  /**
   * Whether the voter was struck off the roll for voting on paper. If so, no ballot cast with this credential
   * counts.
   */
  readonly isStruckOff: boolean
  /** The tracker of the ballot that counts for this credential. Missing if no ballot counts. */
  readonly tracker?: string
  /** Set instead of `tracker` if the last ballot stays sealed. */
  readonly isSealed?: true
}

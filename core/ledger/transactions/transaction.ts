/**
 * Defines the transactions and their rejection codes. Only transactions and the passing of time change the
 * replicated state.
 */
import type { CodedError, Result } from '../../base/result.ts'
import type { BallotReplacement } from '../../election/ballots/replacement.ts'
import type { AnyBallot } from '../../election/question-types.ts'
import type { ReturnKey } from '../../election/return-codes/key.ts'
import type { RollEntry } from '../../election/types.ts'
import type { Equivocation } from '../state/evidence-ssz.ts'
import type { Measure } from '../state/measure.ts'
import type { ChangeRequest, ElectionDraft, PaperTotals, Request, WorkOutcome } from '../types.ts'

export type Transaction =
  | {
      readonly kind: 'draft'
      readonly draft: ElectionDraft
      readonly administrator: Uint8Array
      /** The text of the companion that the draft's description names, from protocol version 4 on. */
      readonly companion?: string
      readonly signature: Uint8Array
    }
  /**
   * The Belenios `Single` key of a mandatory trustee. The trustee reveals it during the ceremony's step
   * `dealings`.
   */
  | (CeremonyAct & {
      readonly kind: 'trusteeKey'
      /** The public key with its proof, encoded by `encodeTrusteeKey`. */
      readonly key: Uint8Array
    })
  | (RegistrarAct &
      InStep & {
        readonly kind: 'rollChunk'
        /** SHA-256 of the whole roll's `publicCredentialsJson`: the Belenios credentials hash. */
        readonly rollHash: Uint8Array
        readonly isWeighted: boolean
        /** The index of this chunk, 0..count-1. */
        readonly index: number
        readonly count: number
        /** The chunk's voters, strictly ascending by `compareCredentials`, both within and across chunks. */
        readonly entries: readonly RollEntry[]
      })
  | (RegistrarAct &
      InStep & {
        readonly kind: 'rollSignature'
        readonly rollHash: Uint8Array
        /** The indexes of the spare credentials on the roll, ascending. Absent if there are none. */
        readonly spares?: readonly number[]
        /** The `sealFingerprint` of the roll's register. Present exactly if the draft names a maker. */
        readonly fingerprint?: Uint8Array
        /** The signer accepts that the count may disclose small subtotals. Needs protocol version 7. */
        readonly acceptsDisclosure?: true
      })
  /** The printer of the letters shares the key of the return codes among the trustees; see return-key.ts. */
  | (RegistrarAct & { readonly kind: 'returnKey'; readonly key: ReturnKey })
  /**
   * A registrar signs a request, or retracts that signature; see requests/request.ts. For elections of
   * protocol version 5, it replaces `change`, `rollStrike`, `ticketStrike` and `paperTotals`.
   */
  | {
      readonly kind: 'request'
      readonly registrar: Uint8Array
      readonly request: Request
      readonly isRetraction: boolean
      readonly signature: Uint8Array
    }
  /**
   * A registrar signs a request for a change of plans, or retracts that signature; see changes/requests.ts.
   */
  | (RegistrarAct & {
      readonly kind: 'change'
      readonly request: ChangeRequest
      readonly isRetraction: boolean
    })
  /** The administrator cancels an election whose roll is not accepted yet. */
  | {
      readonly kind: 'draftWithdrawal'
      readonly uuid: string
      readonly administrator: Uint8Array
      readonly reason: string
      readonly signature: Uint8Array
    }
  /** The administrator publishes a piece of a file that the companion names; see pieces.ts. */
  | {
      readonly kind: 'filePiece'
      readonly uuid: string
      readonly administrator: Uint8Array
      readonly index: number
      readonly content: Uint8Array
      readonly signature: Uint8Array
    }
  /** A registrar, the administrator or a validator forbids a disposal, or lifts its hold; see disposal/holds.ts. */
  | {
      readonly kind: 'hold'
      readonly uuid: string
      readonly holder: Uint8Array
      /** The number of this key's holds that the election has so far (`countHoldsOf`). */
      readonly number: number
      readonly isLifting: boolean
      readonly reason: string
      readonly signature: Uint8Array
    }
  /** A registrar strikes off voters who voted on paper; see paper.ts. */
  | (RegistrarAct & {
      readonly kind: 'rollStrike'
      /** Credentials on the roll, strictly ascending in the roll's order. */
      readonly credentials: readonly Uint8Array[]
    })
  /**
   * A registrar strikes off voters by their tickets, because the registrar does not know these voters'
   * credentials; see tickets.ts.
   */
  | (RegistrarAct & {
      readonly kind: 'ticketStrike'
      /**
       * The tickets, which are credentials on the rolls of the election's exchanges. Strictly ascending, like
       * a roll.
       */
      readonly tickets: readonly Uint8Array[]
    })
  /** A trustee shuffles the ciphertexts of a batch of tickets; see ticket-batches.ts. */
  | (BatchAct & {
      readonly kind: 'ticketShuffle'
      /**
       * The batch's tickets, in order. They are listed so that the chain alone shows which tickets were
       * opened. Empty except in the batch's first shuffle.
       */
      readonly tickets: readonly Uint8Array[]
      /** The shuffled ciphertexts with their proof, encoded by `encodeShuffle`. */
      readonly shuffle: Uint8Array
    })
  | (BatchAct & {
      readonly kind: 'ticketDecryption'
      /** The trustee's partial decryption of the batch, encoded by `encodeLongDecryption`. */
      readonly decryption: Uint8Array
      /**
       * The decrypted credentials, sorted like a roll. Empty unless this decryption completes the
       * batch.
       */
      readonly credentials: readonly Uint8Array[]
    })
  | (RegistrarAct & {
      readonly kind: 'paperTotals'
      /**
       * The sequence number of this statement of totals, from 1. It must be higher than the number of the
       * registrar's previous statement.
       */
      readonly number: number
      readonly totals: PaperTotals
    })
  /**
   * A voter's ballot. The transaction needs no signature of its own, because the Belenios ballot is already
   * signed, and that signature covers the election's hash. From protocol version 5 on, a further ballot needs
   * a `replacement`; see ballots/further-ballot.ts. If a budget has limits, each ballot needs a `limitProof`.
   */
  | {
      readonly kind: 'ballot'
      readonly ballot: AnyBallot
      readonly replacement?: BallotReplacement
      readonly limitProof?: Uint8Array
    }
  | {
      readonly kind: 'partialDecryption'
      readonly uuid: string
      readonly trustee: Uint8Array
      /** The trustee's partial decryption of the tally, encoded by `encodePartialDecryption`. */
      readonly decryption: Uint8Array
      /**
       * The proof of the decryption's factors (`proveFactors`). Required from protocol version 4 on, and
       * refused in older versions.
       */
      readonly factorProof?: Uint8Array
      readonly signature: Uint8Array
    }
  /**
   * A part of a trustee's shuffle or decryption in an election with rankings or grades; see mixing.ts. Parts
   * come in order.
   */
  | (InStep & {
      readonly kind: 'mixingPart'
      readonly uuid: string
      readonly trustee: Uint8Array
      /** SHA-256 of the whole shuffle or decryption. */
      readonly hash: Uint8Array
      /** The index of this part, from 0. */
      readonly index: number
      readonly content: Uint8Array
      /**
       * The proof of the decryption's factors (`proveFactors`). From protocol version 4 on, required in the
       * last part of a decryption. All other parts omit it.
       */
      readonly factorProof?: Uint8Array
      readonly signature: Uint8Array
    })
  /** A piece of work whose id the election's record lists; see review.ts. Any party may send it. */
  | {
      readonly kind: 'mixingPiece'
      readonly uuid: string
      readonly owner: number
      readonly step: number
      readonly index: number
      readonly content: Uint8Array
    }
  /** What a validator found when it verified the work that waits first; see review.ts. */
  | {
      readonly kind: 'finding'
      readonly uuid: string
      readonly validator: Uint8Array
      readonly subject: Uint8Array
      /** Absent if the work is invalid. */
      readonly outcome?: WorkOutcome
      readonly signature: Uint8Array
    }
  /**
   * The `ceremony...` kinds are the steps of one attempt at the key ceremony, in which the trustees generate
   * the election key (Belenios specification 4.6); see ceremony.ts.
   */
  | (CeremonyAct & {
      readonly kind: 'ceremonyCertificate'
      /** The member's keys for this attempt, encoded by `encodeTrusteeCertificate`. */
      readonly certificate: Uint8Array
    })
  | (CeremonyAct & {
      readonly kind: 'ceremonyCommitment'
      /**
       * The hash (`commitmentTo`) of the points that the author will reveal: a dealer's coefficients, or a
       * mandatory trustee's key.
       */
      readonly commitment: Uint8Array
    })
  | (CeremonyAct & {
      readonly kind: 'ceremonyDealing'
      /** The dealer's public polynomial, encoded by `encodePublicPolynomial`. */
      readonly polynomial: Uint8Array
      /**
       * The encrypted shares, from `encodeShare`: one for each member, including the dealer, in the order of
       * the members.
       */
      readonly shares: readonly Uint8Array[]
    })
  | (CeremonyAct & {
      readonly kind: 'ceremonyKey'
      /** The member's public key share with its proof, encoded by `encodeMemberKey`. */
      readonly key: Uint8Array
    })
  /**
   * Accuses a dealer of sending a bad share, and proves what the accuser received. The ledger decides who is
   * at fault.
   */
  | (CeremonyAct & {
      readonly kind: 'ceremonyComplaint'
      /** The accused dealer's index in the draft's list of trustees. */
      readonly dealer: number
      /** The share as the dealer published it, and its Merkle branch to the dealing's `sharesRoot`. */
      readonly share: Uint8Array
      readonly branch: readonly Uint8Array[]
      /** The proof of what the accuser decrypted from the share, encoded by `encodeComplaint`. */
      readonly complaint: Uint8Array
    })
  /**
   * Proof that a validator signed two conflicting messages; see evidence.ts. The transaction needs no author,
   * because the accused validator signed both messages.
   */
  | (Equivocation & { readonly kind: 'evidence' })
  /** A validator proposes a measure, which also counts as that validator's approval; see governance.ts. */
  | (ValidatorAct &
      InStep & {
        readonly kind: 'motion'
        /** The number of measures that had been decided when the motion was made. */
        readonly decisions: number
        readonly measure: Measure
      })
  /** A validator approves a motion. `motion` is the id of the motion's transaction. */
  | (ValidatorAct & { readonly kind: 'approval'; readonly motion: Uint8Array })
  /**
   * A new validator accepts its seat. `decided` is the height at which the validators decided to grant the
   * seat; see acceptance.ts.
   */
  | (ValidatorAct & { readonly kind: 'acceptance'; readonly decided: number })

interface InStep {
  /** A sequence number that prevents replays, from protocol version 4 on (steps.ts). Absent if it is 0. */
  readonly step?: number
}
interface RegistrarAct {
  readonly uuid: string
  readonly registrar: Uint8Array
  readonly signature: Uint8Array
}
interface BatchAct {
  readonly uuid: string
  readonly trustee: Uint8Array
  /** The number of the batch. */
  readonly batch: number
  /**
   * In a shuffle, the number of earlier shuffles of this batch. In a decryption, the number of earlier
   * decryptions of this batch.
   */
  readonly step: number
  readonly signature: Uint8Array
}
interface ValidatorAct {
  readonly validator: Uint8Array
  readonly signature: Uint8Array
}
export interface CeremonyAct {
  readonly uuid: string
  readonly trustee: Uint8Array
  readonly attempt: number
  readonly signature: Uint8Array
}
export type TransactionKind = Transaction['kind']
export type TransactionOf<K extends TransactionKind> = Extract<Transaction, { kind: K }>

/**
 * The reasons why the ledger refuses a transaction. The list is complete; docs/specification/checks.md
 * explains each code.
 */
export type RejectionCode =
  | 'malformed'
  | 'unknown-election'
  | 'election-exists'
  | 'draft-invalid'
  | 'unknown-administrator'
  | 'unknown-registrar'
  | 'unknown-trustee'
  | 'unknown-validator'
  | 'bad-signature'
  | 'wrong-phase'
  | 'key-invalid'
  | 'trustee-excluded'
  | 'wrong-attempt'
  | 'wrong-step'
  | 'step-done'
  | 'ceremony-invalid'
  | 'piece-invalid'
  | 'piece-exists'
  | 'files-missing'
  | 'roll-invalid'
  | 'roll-exists'
  | 'roll-incomplete'
  | 'already-signed'
  | 'strike-invalid'
  | 'already-struck'
  | 'struck-off'
  | 'change-invalid'
  | 'hold-invalid'
  | 'spare-unused'
  | 'revoked'
  | 'already-voted'
  | 'unknown-ticket'
  | 'too-late'
  | 'shuffle-invalid'
  | 'totals-invalid'
  | 'stale-totals'
  | 'wrong-election'
  | 'unknown-credential'
  | 'ballot-exists'
  | 'board-full'
  | 'too-often'
  | 'other-ballot'
  | 'slowed-down'
  | 'ballot-invalid'
  | 'not-open'
  | 'decryption-exists'
  | 'decryption-invalid'
  | 'already-convicted'
  | 'convicted'
  | 'measure-invalid'
  | 'stale-motion'
  | 'motion-exists'
  | 'too-many-motions'
  | 'unknown-motion'
  | 'already-approved'
  | 'wrong-version'
export type Rejection = CodedError<RejectionCode>
/** The outcome of a check: nothing, or the reason why the ledger refuses the transaction. */
export type Checked = Result<void, Rejection>

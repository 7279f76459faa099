/**
 * The types of the replicated state machine. Times are block times in milliseconds since 1970; keys are
 * 32-byte Ed25519 keys.
 */
import type { Refusal } from '../base/index.ts'
import type { AnyBallot, AnyQuestion, BoardHead, Counts, RollEntry } from '../election/index.ts'

/** The genesis file. Every node has the same bytes, and their SHA-256 is the network id. */
export interface Genesis {
  /** A name for people; 1..64 characters. */
  readonly network: string
  readonly time: number
  readonly validators: readonly GenesisValidator[]
  readonly administrators: readonly Party[]
  readonly registrars: readonly Party[]
  /** Default trustees for drafts that name none. May be empty: then every draft must name its trustees. */
  readonly trustees: readonly Party[]
  readonly parameters: Parameters
  /**
   * The protocol version of the first block. Default: 1, the only version that files without this field can
   * begin with.
   */
  readonly protocolVersion?: number
}
export interface Party {
  readonly name: string
  readonly publicKey: Uint8Array
}
export interface GenesisValidator extends Party {
  /** libp2p multiaddrs, each with its /p2p/ peer id. */
  readonly addresses: readonly string[]
}
/**
 * Parameters on which all nodes of a network must agree, besides the protocol constants. Milliseconds, unless
 * the name says otherwise.
 */
export interface Parameters {
  /** Shortest time between two blocks. */
  readonly blockIntervalMs: number
  /** Longest time without a block, so that block time advances. */
  readonly heartbeatMs: number
  readonly roundTimeoutMs: number
  readonly roundTimeoutStepMs: number
  readonly roundTimeoutCapMs: number
  /**
   * Smallest number of blocks between a decision of the validators and its effect. Default: NOTICE_BLOCKS.
   */
  readonly noticeBlocks?: number
}

/** An election as its administrator defines it. The draft never changes. */
export interface ElectionDraft {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly questions: readonly AnyQuestion[]
  /** Names for the Belenios election, which are optional there. */
  readonly administratorName?: string
  readonly credentialAuthorityName?: string
  /**
   * Keys of this election's registrars, who are all registered on the chain, and the number of them who must
   * sign the roll.
   */
  readonly registrars: readonly Uint8Array[]
  readonly registrarThreshold: number
  /**
   * Each with the key that signs its transactions. A trustee's *place* is its number, from 0, in this list
   * followed by `trustees`.
   */
  readonly mandatoryTrustees: readonly Party[]
  /**
   * Trustees that make one Belenios `Pedersen` key in a ceremony. Any `trusteeThreshold` of them can decrypt.
   */
  readonly trustees: readonly Party[]
  /** 1..number of `trustees`, or 0 if there are none. */
  readonly trusteeThreshold: number
  readonly opensAt: number
  readonly closesAt: number
}

/**
 * There is no phase `closed`, because the block that closes an election also computes its encrypted tally.
 * For `sorting`, see sorting.ts.
 */
export type Phase = 'draft' | 'frozen' | 'open' | 'sorting' | 'decrypting' | 'tallied' | 'abandoned'

export interface BlockHeader {
  readonly networkId: Uint8Array
  readonly height: number
  readonly time: number
  /** Id of the parent block; the network id at height 1. */
  readonly parent: Uint8Array
  readonly transactionsRoot: Uint8Array
  /** Root of the state AFTER this block. */
  readonly stateRoot: Uint8Array
  readonly validatorsRoot: Uint8Array
  readonly nextValidatorsRoot: Uint8Array
  /** The protocol version of this block, from 2 on; absent in version 1. */
  readonly version?: number
}
export interface Block {
  readonly header: BlockHeader
  /** Encoded transactions: first the others in the proposer's order, then the ballots, ascending by id. */
  readonly transactions: readonly Uint8Array[]
}
export type BlockRejectionCode =
  | 'malformed'
  | 'wrong-network'
  | 'wrong-height'
  | 'wrong-version'
  | 'wrong-parent'
  | 'wrong-time'
  | 'wrong-order'
  | 'too-large'
  | 'wrong-transactions-root'
  | 'wrong-state-root'
  | 'wrong-validators-root'
  | 'rejected-transaction'
export type BlockRejection = Refusal<BlockRejectionCode>

/**
 * A roll that a registrar is publishing. Each registrar has at most one, with its newest hash. It is complete
 * when `received` equals `chunks`.
 */
export interface RollProgress {
  readonly registrar: Uint8Array
  readonly hash: Uint8Array
  readonly isWeighted: boolean
  readonly chunks: number
  readonly received: number
  /**
   * SSZ root of the list of the SHA-256 of each chunk's entries, by place; zeros stand for a missing chunk.
   */
  readonly chunksRoot: Uint8Array
  /** Keys of the registrars that signed the roll, in order. Only a complete roll can be signed. */
  readonly signers: readonly Uint8Array[]
}

/** The step that the ceremony waits for; `done` if nothing is missing any more. */
export type CeremonyStep = 'certificates' | 'commitments' | 'dealings' | 'keys' | 'done'

/**
 * A member was silent or convicted by a complaint, or a mandatory trustee was so late (`late-...`) that no
 * time remained for the other steps.
 */
export type CeremonyFaultKind =
  | 'no-certificate'
  | 'no-commitment'
  | 'no-dealing'
  | 'no-key'
  | 'bad-share'
  | 'false-complaint'
  | 'late-commitment'
  | 'late-key'

export interface CeremonyFault {
  readonly place: number
  readonly attempt: number
  readonly kind: CeremonyFaultKind
  /** The place of the other party to a complaint. */
  readonly other?: number
}

export interface CeremonyMember {
  readonly place: number
  readonly certificate?: Uint8Array
  readonly commitment?: Uint8Array
  readonly dealing?: {
    /** From `encodePublicPolynomial`. */
    readonly polynomial: Uint8Array
    /** SSZ root of the list of the SHA-256 of the encrypted shares, in the order of the members. */
    readonly sharesRoot: Uint8Array
    /** Id of the transaction that contains the shares themselves. */
    readonly transaction: Uint8Array
  }
  readonly key?: Uint8Array
}

export interface MandatoryPart {
  readonly commitment?: Uint8Array
  /** From `encodeTrusteeKey`. */
  readonly key?: Uint8Array
}

/**
 * The ceremony that makes an election's key; immutable. The record has its root, by which the state commits
 * to it.
 */
export interface Ceremony {
  /** From 1. Each time the ceremony leaves out a trustee, a new attempt begins. */
  readonly attempt: number
  readonly step: CeremonyStep
  /**
   * Block time by which the step must be complete. Members whose part is missing then are left out. 0 if
   * `step` is `done`.
   */
  readonly deadline: number
  /** In the order of the draft. The Belenios index of a member is its number in this list, from 1. */
  readonly members: readonly CeremonyMember[]
  /** The trustees that were left out, with the reason, oldest first. */
  readonly faults: readonly CeremonyFault[]
  /** By place: the draft's mandatory trustees, which cannot be left out. */
  readonly mandatory: readonly MandatoryPart[]
}

export interface PaperTotals {
  /** Number of ballots in the box, including invalid ones. */
  readonly ballots: number
  /** By question and choice, as in the election's result. */
  readonly counts: Counts
}

export interface Paper {
  /**
   * SSZ root of the list of the registrars that have struck off each voter, by place on the roll: bit n is
   * registrar n of the draft.
   */
  readonly strikesRoot: Uint8Array
  /** Number of lists of voters that each registrar has submitted, in the order of the draft. */
  readonly lists: readonly number[]
  /**
   * `named` counts the voters that at least one registrar has struck off. `struck` counts those that enough
   * registrars have; only these are struck off.
   */
  readonly named: number
  readonly struck: number
  /** Number of voters struck off whose ballot had counted until then. */
  readonly withdrawn: number
  /**
   * Number of ballots that the closing removed from the board because their voters are struck off, including
   * replaced ballots.
   */
  readonly leftOut: number
  /** The latest totals from each registrar, in the order of the draft. */
  readonly totals: readonly {
    readonly registrar: number
    readonly number: number
    readonly totals: PaperTotals
  }[]
}

/**
 * What a trustee did wrong while the ballots were mixed: it published nothing in its turn, or a proof that
 * does not verify.
 */
export type MixingFaultKind = 'silent' | 'false-shuffle' | 'false-decryption'

/**
 * The mixnet of an election with rankings or grades, from its opening on; see mixing.ts. Trustees have their
 * owner numbers.
 */
export interface Mixing {
  /**
   * SSZ root of the list of the SHA-256 of each voter's encrypted numbers, by place on the roll; zeros for no
   * ballot.
   */
  readonly numbersRoot: Uint8Array
  /** The trustee that has to shuffle next; 0 before the closing, and once enough trustees have shuffled. */
  readonly turn: number
  /** Block time at which the turn ends; 0 without a turn. */
  readonly deadline: number
  /** The accepted shuffles, in order. */
  readonly shuffles: readonly AcceptedShuffle[]
  readonly faults: readonly {
    readonly owner: number
    readonly kind: MixingFaultKind
    readonly times: number
  }[]
  /** Shuffles and decryptions of which some parts are missing, by trustee. */
  readonly publications: readonly Publication[]
  /**
   * From the result on: a byte for each answer of each ballot, in the order of the last shuffle, question by
   * question.
   */
  readonly votes?: Uint8Array
}

export interface AcceptedShuffle {
  readonly owner: number
  /** SHA-256 of the compact form. */
  readonly hash: Uint8Array
  /** The trustee's signature of the last part, which proves whose shuffle it is (mixing-work.ts). */
  readonly signature: Uint8Array
}

/** The first parts of a shuffle or a decryption that is too large for one transaction. */
export interface Publication {
  readonly owner: number
  /** SHA-256 of the whole. */
  readonly hash: Uint8Array
  readonly parts: number
  /** SHA-256 of the digest before the last part (zeros for the first part) and of that part. */
  readonly digest: Uint8Array
}

/** The tickets of an exchange whose voters voted on paper; see tickets.ts. */
export interface Tickets {
  /**
   * SSZ root of the list of the SHA-256 of each named ticket's entry, in the order in which registrars first
   * named them.
   */
  readonly entriesRoot: Uint8Array
  /** Number of lists of tickets that each registrar has submitted, in the order of the draft. */
  readonly lists: readonly number[]
  /**
   * Tickets that at least one registrar has named. Enough registrars have named those of the three other
   * counts.
   */
  readonly named: number
  /**
   * Tickets whose credentials are not struck off yet. While there are any, the ballots of the closed election
   * are not counted.
   */
  readonly waiting: number
  /** Tickets without a ballot on the board of their exchange, so that they stand for no credential. */
  readonly absent: number
  /** Tickets that the trustees have opened. */
  readonly opened: number
  /** Number of batches so far. */
  readonly batches: number
  /** The batches that the trustees are opening. */
  readonly open: readonly TicketBatch[]
}

/** Tickets of one exchange that its trustees open together; see ticket-batches.ts. */
export interface TicketBatch {
  /** From 1. */
  readonly number: number
  /** The number of the exchange among those of the election. */
  readonly exchange: number
  readonly tickets: readonly Uint8Array[]
  /** For each ticket the id of its ballot on the board of the exchange. */
  readonly ballots: readonly Uint8Array[]
  /** Ids of the transactions in which registrars named these tickets. */
  readonly lists: readonly Uint8Array[]
  /** The registrars that have named any of the tickets: bit n is registrar n of the draft. */
  readonly strikers: number
  /** The present ciphertexts: alpha and beta of each. */
  readonly ciphertexts: Uint8Array
  /** The accepted shuffles, in order, with the ids of their transactions. */
  readonly shuffles: readonly { readonly owner: number; readonly transaction: Uint8Array }[]
  /** The partial decryptions: a factor for each ciphertext. */
  readonly decryptions: readonly { readonly owner: number; readonly factors: Uint8Array }[]
}

/** Paper totals on which enough registrars have agreed; see paper-totals.ts. */
export interface PaperAgreement {
  readonly totals: PaperTotals
  /**
   * The number of each registrar's latest statement at that moment, or 0. Only later statements can replace
   * the totals.
   */
  readonly numbers: readonly number[]
}

/** What protocol version 4 adds to a record; see safeguards.ts. */
export interface Safeguards {
  /** Time of the block with the draft; 0 if that block had an older version. */
  readonly draftedAt: number
  /** By registrar: the step of its next roll, and that of its signatures; see steps.ts. */
  readonly rollSteps: readonly number[]
  readonly signatureSteps: readonly number[]
  /** By the trustee's place: the step of its next shuffle or decryption. */
  readonly mixingSteps: readonly number[]
  /**
   * The step that each accepted shuffle named, which its signature covers. Shuffles of older versions are
   * missing.
   */
  readonly shuffleSteps: readonly { readonly owner: number; readonly step: number }[]
  /**
   * The proof of each accepted decryption's factors (`core/election/factor-proof.ts`). Decryptions of older
   * versions have none.
   */
  readonly factorProofs: readonly { readonly owner: number; readonly proof: Uint8Array }[]
  /** The minute since 1970 that had the last ballot, and the position on the board of its first ballot. */
  readonly minute: number
  readonly minuteFrom: number
  readonly agreement?: PaperAgreement
}

/**
 * One election as the state commits to it. Its `hash_tree_root` is a leaf of the state. It stays small,
 * because it has only the roots of large lists.
 */
export interface ElectionRecord {
  readonly draft: ElectionDraft
  readonly administrator: Uint8Array
  readonly phase: Phase
  readonly ceremonyRoot: Uint8Array
  /** Rolls that registrars are publishing, in order of their first chunk; empty once one is accepted. */
  readonly rolls: readonly RollProgress[]
  readonly roll?: {
    readonly registrar: Uint8Array
    readonly hash: Uint8Array
    /** SSZ root of the list of entries. */
    readonly root: Uint8Array
    readonly isWeighted: boolean
    readonly voters: number
    readonly totalWeight: bigint
    readonly signers: readonly Uint8Array[]
  }
  /** The Belenios election key y (an encoded point), computed by the ledger; from `frozen` on. */
  readonly electionKey?: Uint8Array
  /** SHA-256 of the Belenios election JSON, from `frozen` on. */
  readonly electionHash?: Uint8Array
  /** The end of the Belenios board; from `open` on. */
  readonly board?: BoardHead
  /** SSZ root of the list of ballot ids in board order, and their number. */
  readonly ballotsRoot: Uint8Array
  readonly ballots: number
  /** Root of the set of ballot ids (see id-trie.ts), which can prove that a ballot is not on the board. */
  readonly idsRoot: Uint8Array
  /**
   * SSZ root of the list of the ids of counting ballots, by place on the roll. Zeros: no ballot counts yet.
   * STRUCK_OFF: none ever will.
   */
  readonly countingRoot: Uint8Array
  /** Number of voters with a counting ballot, and their total weight. */
  readonly voted: number
  readonly votedWeight: bigint
  /** From `encodeTally`, over the counting ballots. */
  readonly tally?: Uint8Array
  /**
   * In order of arrival. `owner` counts the trustees of the Belenios structure from 1. With a mixnet,
   * `decryption` is the hash of the decryption.
   */
  readonly decryptions: readonly { readonly owner: number; readonly decryption: Uint8Array }[]
  /** The row of a question for numbers is empty; `mixing` has its votes. */
  readonly result?: Counts
  readonly reason?: string
  /** Present once a registrar has struck off a voter or stated totals of the paper ballots. */
  readonly paper?: Paper
  /** Present from the opening on if a question asks for rankings or grades. */
  readonly mixing?: Mixing
  /** Present once a registrar has struck off a ticket. */
  readonly tickets?: Tickets
  /** Present if the rules of protocol version 4 apply to the election. */
  readonly safeguards?: Safeguards
}

/**
 * A key of the state's durable image with its new value (undefined: removed). Storage does not interpret
 * them.
 */
export interface Change {
  readonly key: Uint8Array
  readonly value: Uint8Array | undefined
}

/**
 * The inputs of an execution besides the state. Pure code cannot read ballots, so the caller first asks
 * `neededBallots` which ones to load.
 */
export interface ExecutionInputs {
  /**
   * Whether this transaction was already verified, by id in hexadecimal. Execution verifies all others
   * itself.
   */
  readonly isVerified: (ballotId: string) => boolean
  /** The ballots that `neededBallots` named, by id in hexadecimal. */
  readonly ballots: ReadonlyMap<string, AnyBallot>
}

export interface RecordProof {
  /** SSZ of the record. */
  readonly record: Uint8Array
  readonly index: number
  readonly branch: readonly Uint8Array[]
}
export interface ConvictionsProof {
  /** SSZ of the list. */
  readonly convictions: Uint8Array
  readonly branch: readonly Uint8Array[]
}
export interface BoardProof {
  readonly ballotId: Uint8Array
  readonly position: number
  readonly branch: readonly Uint8Array[]
}
/**
 * Proof of a credential's weight on the roll and of the ballot that counts for it (zeros: none; or
 * STRUCK_OFF), under the record's roots.
 */
export interface CountingProof {
  readonly entry: RollEntry
  readonly place: number
  readonly rollBranch: readonly Uint8Array[]
  readonly ballotId: Uint8Array
  readonly countingBranch: readonly Uint8Array[]
}

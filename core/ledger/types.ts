/**
 * The types of the replicated state machine. Times are block times in milliseconds since 1970; keys are
 * 32-byte Ed25519 keys.
 */

import type { AnyQuestion } from '../election/question-types.ts'
import type { ReturnKey } from '../election/return-codes/key.ts'
import type { BoardHead, Counts } from '../election/types.ts'
import type { Ceremony } from './types/ceremony.ts'
import type { Changes, Course } from './types/changes.ts'
import type { Disposal } from './types/disposal.ts'
import type { Ending, MadeUnstrike, Reconciliation, Secrecy } from './types/ending.ts'
import type { Mixing, Review } from './types/mixing.ts'
import type { Paper, PaperAgreement } from './types/paper.ts'
import type { Requests } from './types/requests.ts'
import type { Tickets } from './types/tickets.ts'

export type * from './types/blocks.ts'
export type * from './types/ceremony.ts'
export type * from './types/changes.ts'
export type * from './types/disposal.ts'
export type * from './types/ending.ts'
export type * from './types/mixing.ts'
export type * from './types/paper.ts'
export type * from './types/proofs.ts'
export type * from './types/requests.ts'
export type * from './types/tickets.ts'

/** The genesis file. It is byte for byte the same on every node, and its SHA-256 hash is the network id. */
export interface Genesis {
  /** The network's display name, of 1 to 64 characters. */
  readonly network: string
  readonly time: number
  readonly validators: readonly GenesisValidator[]
  readonly administrators: readonly Party[]
  readonly registrars: readonly Party[]
  /** Default trustees for drafts that name none. May be empty: then every draft must name its trustees. */
  readonly trustees: readonly Party[]
  readonly parameters: Parameters
  /** The protocol version of the first block. Default: 1. */
  readonly protocolVersion?: number
  /** Set in the practice network of a desk, whose elections decide nothing. */
  readonly practice?: true
}
export interface Party {
  readonly name: string
  readonly publicKey: Uint8Array
}
export interface GenesisValidator extends Party {
  /** libp2p multiaddrs, each with its /p2p/ peer id. */
  readonly addresses: readonly string[]
}
/** Parameters on which all nodes of a network must agree, besides the protocol constants. */
export interface Parameters {
  /** Minimum time between two blocks. */
  readonly blockIntervalMs: number
  /** Maximum time without a block. The limit keeps block time advancing. */
  readonly heartbeatMs: number
  readonly roundTimeoutMs: number
  readonly roundTimeoutStepMs: number
  readonly roundTimeoutCapMs: number
  /** Minimum number of blocks between a decision of the validators and its effect. Default: NOTICE_BLOCKS. */
  readonly noticeBlocks?: number
}

/** An election as its administrator defines it. The draft never changes. */
export interface ElectionDraft {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly questions: readonly AnyQuestion[]
  /** Optional names of the administrator and the credential authority, copied into the Belenios election. */
  readonly administratorName?: string
  readonly credentialAuthorityName?: string
  /**
   * The keys of this election's registrars, who must all be registered on the chain. `registrarThreshold` of
   * them must sign the roll.
   */
  readonly registrars: readonly Uint8Array[]
  readonly registrarThreshold: number
  /**
   * Trustees that must all take part in a decryption, each with the key that signs its transactions. A
   * trustee's *place* is its index in `[...mandatoryTrustees, ...trustees]`.
   */
  readonly mandatoryTrustees: readonly Party[]
  /**
   * Trustees that generate one shared Belenios `Pedersen` key in the key ceremony. Any `trusteeThreshold` of
   * them can decrypt.
   */
  readonly trustees: readonly Party[]
  /**
   * How many of the `trustees` are needed to decrypt: from 1 to `trustees.length`, or 0 if that list is
   * empty.
   */
  readonly trusteeThreshold: number
  readonly opensAt: number
  readonly closesAt: number
}

/**
 * The phase of an election, as its record stores it. The status (status.ts) tells more cases apart. In
 * `sorting`, the ledger removes from the board the electronic ballots of voters who voted on paper.
 */
export type Phase = 'draft' | 'frozen' | 'open' | 'sorting' | 'decrypting' | 'tallied' | 'abandoned'

/**
 * A roll that a registrar is publishing. Each registrar has at most one such roll in an election; a chunk
 * with a different roll hash replaces that roll. The roll is complete when `received` equals `chunks`.
 */
export interface RollProgress {
  readonly registrar: Uint8Array
  readonly hash: Uint8Array
  readonly isWeighted: boolean
  readonly chunks: number
  readonly received: number
  /** SSZ root of the chunks' SHA-256 hashes, in the roll's order. Zeros stand for a missing chunk. */
  readonly chunksRoot: Uint8Array
  /** Keys of the registrars that signed the roll, in order. Only a complete roll can be signed. */
  readonly signers: readonly Uint8Array[]
}

/** The fields that protocol version 4 adds to an election's record; see safeguards.ts. */
export interface Safeguards {
  /** Time of the block that contains the draft; 0 if that block's protocol version was below 4. */
  readonly draftedAt: number
  /**
   * For each registrar, the step that its next roll must name, and the step that its next roll signature must
   * name. A step is a sequence number that prevents replays (steps.ts).
   */
  readonly rollSteps: readonly number[]
  readonly signatureSteps: readonly number[]
  /**
   * The step (sequence number) that each trustee's next shuffle or decryption must name, indexed by the
   * trustee's place (see `mandatoryTrustees`).
   */
  readonly mixingSteps: readonly number[]
  /**
   * The step (sequence number) of each accepted shuffle, which is needed to verify the shuffle's signature.
   * Shuffles from before protocol version 4 are not listed.
   */
  readonly shuffleSteps: readonly { readonly owner: number; readonly step: number }[]
  /**
   * The proof of each accepted decryption's factors (`core/election/proofs/factor-proof.ts`). Decryptions
   * from before protocol version 4 have no such proof.
   */
  readonly factorProofs: readonly { readonly owner: number; readonly proof: Uint8Array }[]
  /**
   * `minute` is the minute in which the latest ballot was accepted, counted from 1970. `minuteFrom` is the
   * board position of the first ballot in that minute.
   */
  readonly minute: number
  readonly minuteFrom: number
  readonly agreement?: PaperAgreement
}

/**
 * The state's record of one election. The record's `hash_tree_root` is a leaf of the state's Merkle tree. The
 * record stays small, because it holds only the Merkle roots of large lists.
 */
export interface ElectionRecord {
  readonly draft: ElectionDraft
  readonly administrator: Uint8Array
  readonly phase: Phase
  readonly ceremonyRoot: Uint8Array
  /** Rolls that registrars are publishing, in order of their first chunk; empty once a roll is accepted. */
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
  /**
   * The Belenios election key y (an encoded point), computed by the ledger. Present from phase `frozen` on.
   */
  readonly electionKey?: Uint8Array
  /** SHA-256 of the Belenios election JSON. Present from phase `frozen` on. */
  readonly electionHash?: Uint8Array
  /** The latest event on the Belenios board. Present from phase `open` on. */
  readonly board?: BoardHead
  /** SSZ root of the list of ballot ids in board order, and their number. */
  readonly ballotsRoot: Uint8Array
  readonly ballots: number
  /** Root of the set of ballot ids (see id-trie.ts), which can prove that a ballot is not on the board. */
  readonly idsRoot: Uint8Array
  /**
   * SSZ root of a list that has one entry for each voter on the roll. The entry is the id of the voter's
   * ballot that counts. It is all zeros if the voter has no ballot yet, and STRUCK_OFF if the voter is struck
   * off.
   */
  readonly countingRoot: Uint8Array
  /** Number of voters who have a ballot that counts, and their total weight. */
  readonly voted: number
  readonly votedWeight: bigint
  /** The encrypted sum of the ballots that count, from `encodeTally`. */
  readonly tally?: Uint8Array
  /**
   * The partial decryptions, in order of arrival. `owner` is the trustee's number in the Belenios structure,
   * from 1. If the ballots are shuffled, `decryption` holds only the decryption's hash.
   */
  readonly decryptions: readonly { readonly owner: number; readonly decryption: Uint8Array }[]
  /**
   * The number of votes by question and answer. A question for rankings or grades has an empty row here, and
   * its votes are in `mixing`.
   */
  readonly result?: Counts
  /** Why the election has no result. If it has an `ending`, decoding derives this text from the cause. */
  readonly reason?: string
  /** Present once a registrar has struck off a voter or stated totals of the paper ballots. */
  readonly paper?: Paper
  /** Present once the election has opened, if one of its questions asks for rankings or grades. */
  readonly mixing?: Mixing
  /** Present once a registrar has struck off a ticket. */
  readonly tickets?: Tickets
  /** Present if the rules of protocol version 4 apply to the election. */
  readonly safeguards?: Safeguards
  /** The text of the draft's companion, if it has one. `companionOf` decodes it. */
  readonly companion?: string
  /** Present if the companion names files. */
  readonly pieces?: Pieces
  /** Present if the election's times or voters differ from its draft and roll. */
  readonly course?: Course
  /** Present once a registrar has signed spares or a change, or the network stood still during the voting. */
  readonly changes?: Changes
  /** Present from the end of the board on, if there are more rankings or grades than a block verifies. */
  readonly review?: Review
  /** The key of the return codes. Present once the printer of the letters has published it. */
  readonly returnKey?: ReturnKey
  /** Present if the election was drafted under protocol version 5. */
  readonly ending?: Ending
  /** Present once a transaction `request` has named the election. */
  readonly requests?: Requests
  /** Present if the election was drafted under protocol version 6 or later. */
  readonly reconciliation?: Reconciliation
  /** Present once the registrars have taken strikes back. */
  readonly unstrikes?: readonly MadeUnstrike[]
  /** Present if the election was drafted under protocol version 7 or later. */
  readonly secrecy?: Secrecy
  /**
   * Root of the list that has each ballot's voter (state/voter-indexes.ts). Missing if no block of protocol
   * version 7 or later could read the election's lists.
   */
  readonly votersRoot?: Uint8Array
  /** Present once a registrar has signed a request to dispose of the election, or it was held. */
  readonly disposal?: Disposal
}

/**
 * A change to the stored state: a key and its new value, or undefined to remove the key. Storage treats key
 * and value as opaque bytes.
 */
export interface Change {
  readonly key: Uint8Array
  readonly value: Uint8Array | undefined
}

/** Says where the pieces of an election's files are (drafts/pieces.ts). */
export interface Pieces {
  /** For each piece, the id of the transaction that holds it; undefined until it is published. */
  readonly ids: readonly (Uint8Array | undefined)[]
  /** The number of pieces that the election does not share with an earlier one. */
  readonly own: number
}

/** A block's time, with the settings on which deadlines depend. */
export interface BlockMoment {
  readonly time: number
  /** The network's parameters, if the protocol version gives steps a minimum length. */
  readonly bounds?: Parameters
  /** The protocol version's rule of the same name. */
  readonly maxBlockMixed?: number | undefined
}

/** The record of an election, and its key ceremony, finished or in progress. */
export interface ElectionWithCeremony {
  readonly record: ElectionRecord
  readonly ceremony: Ceremony
  /**
   * The exchanges whose trustees have yet to decrypt the credentials of paper voters. This field is present
   * only while the tally waits for those decryptions.
   */
  readonly exchanges?: readonly ExchangeCeremony[]
}

/** The key ceremony of an exchange, and the exchange's number within its election. */
export interface ExchangeCeremony {
  readonly number: number
  readonly ceremony: Ceremony
}

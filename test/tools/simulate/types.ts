/**
 * The nouns of the simulator. A run is a world (nodes, network, disks, clock) that a plan drives, and a
 * stream of happenings that checkers judge. The world tells what an outsider with a magnifying glass could
 * see: bytes that leave, bytes that become durable, blocks that are committed. Checkers get those and the
 * facts below, and call none of the code that they judge.
 */
import type { Timing } from '../../../consensus/types.ts'

/**
 * Who takes part. `index`: the number of the validator, by which its key is found; an observer has none. The
 * first `n` are those of the genesis file, the others may join.
 */
export interface Seat {
  /** The name of its transport: `validator 3`, `validator 3 twin`, `observer 1`. */
  readonly name: string
  readonly index: number | undefined
  /**
   * `puppet`: a node whose mouth and ears an adversary owns. A twin is a puppet that shares its index with
   * another one.
   */
  readonly role: 'correct' | 'puppet' | 'observer'
}

/**
 * What is fixed before a run begins. Everything here is public in a real network, but for `voters` and
 * `validBallots`.
 */
export interface SimulationFacts {
  /** How many validators there are when the run begins. */
  readonly n: number
  readonly seats: readonly Seat[]
  /** 32 bytes. */
  readonly networkId: Uint8Array
  /** Ed25519 public keys by index, of all who ever may be validators. */
  readonly validatorKeys: readonly Uint8Array[]
  /**
   * How the validators change who they are: the notice they have to give, and how many decisions there were
   * before the run.
   */
  readonly governance: { readonly noticeBlocks: number; readonly decisions: number }
  /** Every run begins on a chain of this height with the election open; checkers judge the heights above. */
  readonly startHeight: number
  /** Id, hexadecimal, and time of the block at `startHeight`. */
  readonly startId: string
  readonly startTime: number
  /** The protocol version at the start. */
  readonly version: number
  /** The first height of protocol version 2; absent where the run stays with its version. */
  readonly upgradeFrom?: number
  /**
   * If the roll comes from an exchange: the credential of each ticket, which only voters know, and how many
   * registrars must name one. Hexadecimal.
   */
  readonly tickets?: { readonly credentials: ReadonlyMap<string, string>; readonly threshold: number }
  readonly election: {
    readonly uuid: string
    readonly opensAt: number
    readonly closesAt: number
    /** Number of answers of its one question. */
    readonly answers: number
  }
  /**
   * How far a block's time may be ahead of a correct clock; how far correct clocks are wrong at most, unless
   * they were set so.
   */
  readonly maxLeadMs: number
  readonly maxSkewMs: number
  /**
   * How old a new block may be when it arrives in a round, if the election was due to close since its time.
   */
  readonly maxDelayMs: (round: number) => number
  /** Milliseconds of virtual time after `heal` within which everything must have become final. */
  readonly livenessMs: number
  readonly timing: { readonly heartbeatMs: number; readonly roundTimeoutMs: number }
  /** Whether every message arrives promptly from the start, and not only after `healed`. */
  readonly hasSoundNetwork: boolean
  /** Whether a node can tell which of its peers is which validator. */
  readonly hasKnownPeers?: boolean
}

/** A ballot that a voter made: the world keeps the truth that the ledger must find out. */
export interface SimulatedBallot {
  /** Tracker, hexadecimal. */
  readonly id: string
  /** Public credential, hexadecimal. */
  readonly credential: string
  /** What was chosen: one integer an answer. */
  readonly answers: readonly number[]
  /** False for forged ones, which adversaries offer. */
  readonly isValid: boolean
  /** The transaction. */
  readonly bytes: Uint8Array
}

/** How full a queue is and may be. */
export interface ObservedQueueFill {
  readonly queue: string
  readonly length: number
  readonly limit: number
}

/**
 * What happens, in order. `seat` is the name of a correct node or observer: what adversaries do is no
 * happening.
 */
export type Happening = { readonly atMs: number } & (
  | { readonly type: 'started'; readonly seat: string; readonly height: number }
  /** Its operator stops it cleanly. `killed` follows when its process has ended. */
  | { readonly type: 'stopping'; readonly seat: string }
  /** Killed, or its power cut. What was not durable is gone. */
  | { readonly type: 'killed'; readonly seat: string }
  /**
   * Stopped by itself: the code and text of its error. `isExpected`: its disk had been made to fail, or its
   * release to be too old.
   */
  | {
      readonly type: 'failed'
      readonly seat: string
      readonly code: string
      readonly detail: string
      readonly isExpected: boolean
    }
  /**
   * The private key is about to be used: the bytes, and how many journal records were not durable at that
   * moment.
   */
  | {
      readonly type: 'signing'
      readonly seat: string
      readonly bytes: Uint8Array
      readonly undurable: number
    }
  /** A consensus envelope leaves, and how far the last-signed record was durable: `[height, round, step]`. */
  | {
      readonly type: 'said'
      readonly seat: string
      readonly payload: Uint8Array
      readonly durableSlot: readonly [number, number, number] | undefined
    }
  /** A block was committed to the database. `stateRoot`: hexadecimal, computed by the node from its state. */
  | {
      readonly type: 'committed'
      readonly seat: string
      readonly height: number
      readonly block: Uint8Array
      readonly certificate: Uint8Array
      readonly stateRoot: string
      readonly undurable: number
    }
  /**
   * A validator's wall clock was set: it is ahead by so much beside its usual skew, or behind where that is
   * negative.
   */
  | { readonly type: 'clock'; readonly seat: string; readonly wrongMs: number }
  /**
   * A voter handed a ballot to a correct node; the pool's answer. Or a friend to an adversary, which tells
   * nobody: `kept`.
   */
  | {
      readonly type: 'cast'
      readonly seat: string
      readonly ballot: SimulatedBallot
      readonly outcome: string
    }
  /** Evidence of equivocation that a node produced: encoded. */
  | { readonly type: 'evidence'; readonly seat: string; readonly evidence: Uint8Array }
  /** What a node keeps in memory, looked at each second and after each block. */
  | { readonly type: 'fill'; readonly seat: string; readonly queues: readonly ObservedQueueFill[] }
  /** Faults end: from now on everything correct is up, and messages arrive. */
  | { readonly type: 'healed' }
  /** Has no seat, will get none, and is switched off for good: nobody may need it. */
  | { readonly type: 'retired'; readonly seat: string }
  /** The run ends: heads and results of all correct nodes and observers. */
  | {
      readonly type: 'ended'
      readonly heads: readonly {
        readonly seat: string
        readonly height: number
        readonly phase: string
        /** The tally of the question, once there is one. */
        readonly result?: readonly number[]
        /** Ballots that count by public credential: trackers, all hexadecimal. */
        readonly counting: ReadonlyMap<string, string>
      }[]
    }
)

/** A broken promise. */
export interface SimulationViolation {
  /** The name of the checker. */
  readonly checker: string
  readonly atMs: number
  readonly detail: string
}

/** Tells the run that a promise was broken. */
export type Convict = (detail: string) => void

/** Judges a run as it goes. Knows nothing but the facts and what it observed. */
export interface SimulationChecker {
  observe(happening: Happening): void
}

/** How a checker is made: one file each, listed in `checkers/index.ts` by name. */
export type CreateSimulationChecker = (facts: SimulationFacts, convict: Convict) => SimulationChecker

/** Numbers out of the seed; the only source of chance. */
export interface Dice {
  /** Whether something of that probability happens. */
  chance(probability: number): boolean
  /** An integer from `low` to `high`, both possible. */
  between(low: number, high: number): number
  /** One of them; the list is not empty. */
  pick<T>(items: readonly T[]): T
  /** 32 bytes. */
  bytes(): Uint8Array
  /** Dice of their own for a part, so that a change of one part does not change another. */
  fork(name: string): Dice
}

/** A message on a gossip topic. */
export interface Gossiped {
  readonly topic: 'transactions' | 'consensus' | 'blocks' | 'pulses'
  readonly payload: Uint8Array
}

/**
 * A message for some: `to` are names of seats; it leaves after `afterMs` (0 unless given) and meets the
 * network's faults.
 */
export interface Sending extends Gossiped {
  readonly to: readonly string[]
  readonly afterMs?: number
}

/** What an adversary has beside the puppet. */
export interface Hands {
  /**
   * `index`: the place under which it votes at the next height. One that has no seat any more, or none yet,
   * goes on under a place that it had or would have.
   */
  readonly self: Seat
  /** Validators of the next height. */
  readonly n: number
  readonly networkId: Uint8Array
  /** By place, of the next height. */
  readonly validatorKeys: readonly Uint8Array[]
  /** Of the genesis: how long rounds last. */
  readonly timing: Timing
  /** Everybody else: names of seats. */
  readonly others: readonly string[]
  readonly dice: Dice
  nowMs(): number
  /** The puppet's head. */
  height(): number
  /** Signs anything with the validator's key: no guard is asked. */
  sign(bytes: Uint8Array): Uint8Array
  /**
   * Another valid block for the same height as this one, by another time: bytes. Undefined where the puppet's
   * head has moved.
   */
  otherBlock(block: Uint8Array): Promise<Uint8Array | undefined>
  /**
   * A block on the puppet's head with these transactions and time, whose proofs nobody looked at, with the
   * roots that follow if they hold: bytes. Undefined where the ledger's cheap rules refuse one of them, or
   * the time is not above the head's.
   */
  forgedBlock(transactions: readonly Uint8Array[], timeMs: number): Promise<Uint8Array | undefined>
  /** Ballots of a voter whose proofs do not hold. */
  forgedBallot(): SimulatedBallot
  /** A valid ballot that a friend casts at this moment, and shows nobody else. */
  friendsBallot(): SimulatedBallot
  /** When the election closes. */
  readonly closesAt: number
  /** Sends at once, without waiting for the puppet's next word or tick: how one answers what it hears. */
  send(sendings: readonly Sending[]): void
}

/**
 * A validator that may do anything but forge the signatures of others. It is a whole node, the puppet; what
 * the puppet would send passes through `say`, what it would hear through `hear`. The puppet never hears its
 * own index from others.
 */
export interface SimulatedAdversary {
  /** What leaves instead of a message of the puppet. Without it: the message, to all. */
  say?(message: Gossiped, hands: Hands): Promise<readonly Sending[]> | readonly Sending[]
  /** Whether the puppet hears a message. Without it: yes. */
  hear?(from: string, message: Gossiped, hands: Hands): boolean
  /** Every 500 ms of virtual time while the puppet runs. */
  tick?(hands: Hands): Promise<readonly Sending[]> | readonly Sending[]
}

/**
 * Whether a message from one seat to another arrives at that time, as far as a kind's own schedule of
 * partitions says.
 */
export type Reaches = (from: string, to: string, atMs: number) => boolean

/**
 * One life of an adversary; those of one kind in one run may conspire through what the factory closes over.
 * `reaches`: partitions that the attack needs; they hold for everything that travels between any two seats
 * until `healed`.
 */
export type CreateAdversary = (() => SimulatedAdversary) & { readonly reaches?: Reaches }

/** A kind of adversary: one file each, listed in `adversaries/index.ts` by name. */
export interface AdversaryKind {
  /** One line for people. */
  readonly describe: string
  /** Puppets of one index: two for twins. */
  readonly seatsPerIndex: 1 | 2
  /**
   * Whether it gossips under ever new peer ids, so that a rejected message costs it nothing. Other kinds are
   * banned after a few such messages.
   */
  readonly evadesBans?: true
  /** Called once a run; what it makes may conspire. */
  readonly conspire: (dice: Dice) => CreateAdversary
}

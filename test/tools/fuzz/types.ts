/**
 * The nouns of fuzzing. A target is one decoder of the product with real samples of what it reads; an input
 * is a mutation of a sample, or anything; a fault is a broken promise. The promises, for every input:
 *
 * - no exception, but for the one error class that a decoder at the edge declares;
 * - no input takes longer than a second, and none stops the process;
 * - the input is left as it was;
 * - what is taken is its only encoding: written again it gives the same bytes, wherever there is an encoder;
 * - after all inputs together the heap is what it was before.
 */

/** What a decoder said. `again`: what was taken, written again by the encoder. `why`: the refusal. */
export type DecodeOutcome =
  { readonly isTaken: true; readonly again?: Uint8Array } | { readonly isTaken: false; readonly why: string }

/**
 * What inputs are made of: `ssz` has offsets to play with, `json` a tree, `text` characters, `bytes` neither.
 */
export type InputForm = 'ssz' | 'bytes' | 'text' | 'json'

/** One decoder. */
export interface FuzzTarget {
  /** In words, unique. */
  readonly name: string
  /** The exported functions that it exercises: `core/ledger/blocks/block.ts decodeBlock`. */
  readonly covers: readonly string[]
  readonly form: InputForm
  /** Real values, all of which must be taken: mutations of them get past the first checks. */
  readonly samples: readonly Uint8Array[]
  /**
   * The share of a plan's inputs that it gets, and why not all of them: each costs many milliseconds whatever
   * is in it, and what it decodes is a target of its own that gets all.
   */
  readonly share?: { readonly of: number; readonly why: string }
  /** Feeds the decoder. Throws where the decoder does. */
  take(input: Uint8Array): DecodeOutcome | Promise<DecodeOutcome>
}

/** A broken promise. */
export interface FuzzFailure {
  readonly promise:
    | 'throws'
    | 'slow'
    | 'hangs'
    | 'dies'
    | 'changes its input'
    | 'takes two encodings'
    | 'grows'
  /** The number of the input, of which it can be made again; absent where it is about all of them. */
  readonly input?: number
  readonly detail: string
}

/** What came out for one target. */
export interface FuzzReport {
  readonly decoder: string
  readonly inputs: number
  /** Why these were fewer than planned; absent where they were not. */
  readonly fewer?: string
  /** Inputs that were taken: none at all would say that mutations stay at the door. */
  readonly taken: number
  /** Different refusals, numbers left out: how many checks were reached. */
  readonly refusals: number
  /** Seconds of the processor, making the inputs included. */
  readonly seconds: number
  readonly inputsPerSecond: number
  /** The longest that an input took, in milliseconds, and which one it was. */
  readonly worstMs: number
  readonly worstInput: number
  /** Bytes that the heap has grown by; absent where the collector could not be called. */
  readonly grownBytes?: number
  readonly faults: readonly FuzzFailure[]
}

/** Which inputs: all numbers below `inputs`, of this seed. */
export interface FuzzPlan {
  readonly seed: number
  readonly inputs: number
  /** An input that takes longer is a hang. Default: a second. */
  readonly slowMs?: number
}

/** Builds statements, messages and heights for tests of the agreement core. */

import { proposerOf, quorum } from '../../../consensus/quorum.ts'
import { createState, type State } from '../../../consensus/state.ts'
import { step } from '../../../consensus/step.ts'
import type {
  AuthenticMessage,
  BlockId,
  Certificate,
  Draft,
  Effect,
  Input,
  Message,
  Signed,
  StatementKind,
  StatementOf,
  Timing,
  ValidatorSet,
} from '../../../consensus/types.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'

export const TIMING: Timing = { roundTimeoutMs: 1000, roundTimeoutStepMs: 500, roundTimeoutCapMs: 3000 }
export const NETWORK: Uint8Array = new Uint8Array(32).fill(7)

/** Returns the block id in which every byte is this number. */
export function block(number: number): BlockId {
  return number.toString(16).padStart(2, '0').repeat(32)
}

/** Returns the private key of a test validator. */
export function validatorKey(index: number): Uint8Array {
  const key = new Uint8Array(32).fill(9)
  new DataView(key.buffer).setUint16(0, index)
  return key
}

/** Creates validators with real keys, whose signatures can be verified. */
export function realValidators(n: number): ValidatorSet {
  return { keys: Array.from({ length: n }, (_, index) => publicKeyOf(validatorKey(index))) }
}

/** Creates validators for tests of the core, which never uses their keys. */
export function someValidators(n: number): ValidatorSet {
  return { keys: Array.from({ length: n }, (_, index) => validatorKey(index)) }
}

/** Marks a message as verified, like `authenticate`. The core never checks signatures. */
export function authentic(message: Message): AuthenticMessage {
  return message as AuthenticMessage
}

/** Creates a signed statement. The signature only contains the author's index. */
export function signed<K extends StatementKind>(statement: StatementOf<K>, validator: number): Signed<K> {
  return { statement, validator, signature: new Uint8Array(64).fill(validator % 256) }
}

/** Returns the message that a draft becomes when it is signed. */
export function messageOf(draft: Draft, validator: number): AuthenticMessage {
  switch (draft.kind) {
    case 'proposal': {
      const { kind, roundChanges, prepares } = draft
      return authentic({ kind, signed: signed(draft.statement, validator), roundChanges, prepares })
    }
    case 'roundChange':
      return authentic({
        kind: draft.kind,
        signed: signed(draft.statement, validator),
        prepares: draft.prepares,
      })
    case 'prepare':
      return authentic({ kind: draft.kind, signed: signed(draft.statement, validator) })
    case 'commit':
      return authentic({ kind: draft.kind, signed: signed(draft.statement, validator) })
  }
}

/** Returns an input that delivers a message. */
export function message(content: Message): Input {
  return { type: 'message', message: authentic(content) }
}

export interface AppliedInputs {
  readonly state: State
  /** All effects of all inputs, in order. */
  readonly effects: readonly Effect[]
}

/** Applies these inputs. Returns the last state and all effects. */
export function run(state: State, ...inputs: readonly Input[]): AppliedInputs {
  const effects: Effect[] = []
  let now = state
  for (const input of inputs) {
    const next = step(now, input)
    now = next.state
    effects.push(...next.effects)
  }
  return { state: now, effects }
}

export type EffectOf<T extends Effect['type']> = Extract<Effect, { readonly type: T }>

/** Returns the effects of one type. */
export function only<T extends Effect['type']>(effects: readonly Effect[], type: T): readonly EffectOf<T>[] {
  return effects.filter((effect): effect is EffectOf<T> => effect.type === type)
}

/** Returns the drafts that the core wanted to sign, of one kind or all. */
export function drafts(effects: readonly Effect[], kind?: StatementKind): readonly Draft[] {
  return only(effects, 'sign')
    .map(({ draft }) => draft)
    .filter((draft) => kind === undefined || draft.kind === kind)
}

/** Returns the certificates that were finalised. */
export function finalised(effects: readonly Effect[]): readonly Certificate[] {
  return only(effects, 'finalise').map(({ certificate }) => certificate)
}

export interface HeightSetup {
  readonly n?: number
  readonly height?: number
  /** This validator's index, or 'observer'. */
  readonly self?: number | 'observer'
}

type Claim = { readonly round: number; readonly blockId: BlockId }
type Arrivals<Rest extends readonly unknown[]> = (
  validators: readonly number[],
  round: number,
  ...rest: Rest
) => readonly Input[]

/** The first state of a height, and functions that create all its messages. */
export interface TestHeight {
  readonly start: State
  readonly prepare: (validator: number, round: number, blockId: BlockId) => Signed<'prepare'>
  /** Prepares of the first `count` validators. Default: a quorum. */
  readonly preparesFor: (round: number, blockId: BlockId, count?: number) => readonly Signed<'prepare'>[]
  readonly roundChange: (validator: number, round: number, prepared?: Claim) => Signed<'roundChange'>
  /** Unprepared round changes of the first `count` validators. Default: a quorum. */
  readonly roundChangesTo: (round: number, count?: number) => readonly Signed<'roundChange'>[]
  readonly propose: (
    round: number,
    blockId: BlockId,
    justification?: {
      readonly roundChanges?: readonly Signed<'roundChange'>[]
      readonly prepares?: readonly Signed<'prepare'>[]
      readonly by?: number
    },
  ) => Message & { kind: 'proposal' }
  /** An input that delivers a proposal. After round 0, it contains unprepared round changes. */
  readonly proposal: (round: number, blockId: BlockId) => Input
  readonly prepares: Arrivals<[blockId: BlockId]>
  readonly commits: Arrivals<[blockId: BlockId]>
  /** Inputs that deliver round changes. With `prepared`, they contain a valid certificate. */
  readonly roundChanges: Arrivals<[prepared?: Claim]>
  readonly checked: (blockId: BlockId, isValid?: boolean) => Input
}

/** Creates a height. The proposer of round r is validator (height + r) % n. */
export function aHeight({ n = 4, height = 4, self = 3 }: HeightSetup = {}): TestHeight {
  const prepare = (validator: number, round: number, blockId: BlockId): Signed<'prepare'> =>
    signed<'prepare'>({ kind: 'prepare', height, round, blockId }, validator)
  const preparesFor = (round: number, blockId: BlockId, count = quorum(n)): readonly Signed<'prepare'>[] =>
    Array.from({ length: count }, (_, validator) => prepare(validator, round, blockId))
  const roundChange = (
    validator: number,
    round: number,
    prepared?: { readonly round: number; readonly blockId: BlockId },
  ): Signed<'roundChange'> =>
    signed<'roundChange'>({ kind: 'roundChange', height, round, ...(prepared && { prepared }) }, validator)
  const roundChangesTo = (round: number, count = quorum(n)): readonly Signed<'roundChange'>[] =>
    Array.from({ length: count }, (_, validator) => roundChange(validator, round))
  const propose: TestHeight['propose'] = (round, blockId, { roundChanges = [], prepares = [], by } = {}) => {
    const statement = { kind: 'proposal', height, round, blockId } as const
    const author = by ?? proposerOf(height, round, n)
    return { kind: 'proposal', signed: signed<'proposal'>(statement, author), roundChanges, prepares }
  }
  const start = createState({
    height,
    validators: someValidators(n),
    timing: TIMING,
    ...(self === 'observer' ? {} : { self }),
  })
  return {
    start,
    prepare,
    preparesFor,
    roundChange,
    roundChangesTo,
    propose,
    proposal: (round, blockId) =>
      message(propose(round, blockId, round === 0 ? {} : { roundChanges: roundChangesTo(round) })),
    prepares: (validators, round, blockId) =>
      validators.map((validator) => message({ kind: 'prepare', signed: prepare(validator, round, blockId) })),
    commits: (validators, round, blockId) =>
      validators.map((validator) =>
        message({ kind: 'commit', signed: signed({ kind: 'commit', height, round, blockId }, validator) }),
      ),
    roundChanges: (validators, round, prepared) =>
      validators.map((validator) =>
        message({
          kind: 'roundChange',
          signed: roundChange(validator, round, prepared),
          prepares: prepared === undefined ? [] : preparesFor(prepared.round, prepared.blockId),
        }),
      ),
    checked: (blockId, isValid = true) => ({ type: 'blockChecked', blockId, isValid }),
  }
}

/**
 * Explains the wrong arguments of programs, which plain JavaScript does not notice. It refuses no call,
 * because programs pass wider objects, and values that happen to work. A call that fails gets the explanation
 * as its error, and any other as a warning. No message has a value, because that could be a credential.
 */

import { isTexts } from '../../core/base/unknown.ts'
import type {
  Abortable,
  CastOptions,
  Choice,
  LightClient,
  OpenOptions,
  PreparedBallot,
  Voter,
} from '../api.ts'
import { PsephosError } from '../error.ts'

type Kind =
  | 'a string'
  | 'a number'
  | 'a boolean'
  | 'a function'
  | 'an array'
  | 'an array of strings'
  | 'a string or an array of strings'
  | "the file's bytes, as a Uint8Array"
  | 'an AbortSignal'
  | 'the result of election()'

const KINDS: Readonly<Record<Kind, (value: unknown) => boolean>> = {
  'a string': (value) => typeof value === 'string',
  'a number': (value) => typeof value === 'number' && !Number.isNaN(value),
  'a boolean': (value) => typeof value === 'boolean',
  'a function': (value) => typeof value === 'function',
  'an array': Array.isArray,
  'an array of strings': isTexts,
  'a string or an array of strings': (value) => isTexts([value].flat()),
  "the file's bytes, as a Uint8Array": ArrayBuffer.isView,
  'an AbortSignal': (value) => 'aborted' in Object(value),
  'the result of election()': (value) => 'uuid' in Object(value),
}

/** A kind in brackets may be left out. */
type Field = Kind | readonly [Kind]
type Fields<T> = Readonly<Record<keyof NonNullable<T>, Field>>
export type Argument = Field | Readonly<Record<string, Field>>

/** The arguments of each method. The compiler demands every method, and every field of its options. */
type Methods<T> = {
  readonly [Name in keyof T & string as T[Name] extends (...args: never) => unknown
    ? Name
    : never]: T[Name] extends (...args: infer Given) => unknown
    ? { readonly [I in keyof Given]-?: Field | Fields<Given[I]> }
    : never
}

const TEXT = 'a string'
const TEXTS = 'a string or an array of strings'
const BYTES = "the file's bytes, as a Uint8Array"
const ELECTION = 'the result of election()'
const SIGNAL = { signal: ['an AbortSignal'] } as const
const TIMEOUT = { timeoutMs: ['a number'] } as const
const LETTER = { election: TEXT, credential: TEXT, ...SIGNAL } as const
const BALLOT = { election: TEXT, tracker: TEXT, ...SIGNAL } as const
const ENTRY = { entry: TEXT, token: TEXT, ...SIGNAL } as const
/** The arguments of a method that takes an id, an address or a receipt. */
const BY_TEXT = [TEXT, SIGNAL] as const
const CHOICE: Fields<Choice & Abortable> = { ...LETTER, answers: 'an array' }
const CASTING: Fields<CastOptions> = {
  ...SIGNAL,
  onProgress: ['a function'],
  ignoreEarlier: ['a boolean'],
  replaces: [TEXT],
  leaving: ['an AbortSignal'],
  beforeSending: ['a function'],
}
export const OPENING: Fields<OpenOptions> = {
  genesis: BYTES,
  network: [TEXT],
  checkpoint: [BYTES],
  peers: ['an array of strings'],
  ownNode: [TEXT],
  store: [TEXT],
  trustingPeriodMs: ['a number'],
  onWarning: ['a function'],
  onBusy: ['a function'],
  onAway: ['a function'],
  fetch: ['a function'],
  ...SIGNAL,
}
export const PREPARED: Methods<PreparedBallot> = { cast: [['a number'], CASTING], challenge: [] }
export const LIGHT: Methods<LightClient> = {
  head: [],
  sync: [SIGNAL],
  blocks: [{ ...SIGNAL, from: ['a number'] }],
  events: [{ ...SIGNAL, after: [TEXT], election: [TEXTS], organiser: [TEXTS] }],
  transactions: ['a number', SIGNAL],
  close: [],
}
export const VOTER: Methods<Voter> = {
  elections: [SIGNAL],
  currentElections: [['a number'], SIGNAL],
  election: BY_TEXT,
  booklet: [ELECTION, SIGNAL],
  logo: [ELECTION, SIGNAL],
  document: [ELECTION, 'a number', SIGNAL],
  papers: [{ series: TEXT, credential: TEXT, ...SIGNAL }],
  followMeeting: [
    {
      series: TEXT,
      credential: TEXT,
      signal: 'an AbortSignal',
      onChange: 'a function',
      onTrouble: ['a function'],
    },
  ],
  exchanges: BY_TEXT,
  enrol: [{ election: TEXT, name: TEXT }],
  prepareExchange: [LETTER],
  isOnRoll: [LETTER],
  lookUp: [LETTER],
  cast: [{ ...CHOICE, ...CASTING, ...TIMEOUT }],
  prepare: [CHOICE],
  resume: [{ ...BALLOT, ...TIMEOUT, onProgress: ['a function'] }],
  returnCodes: [{ election: TEXT, opening: TEXT, ...TIMEOUT, ...SIGNAL }],
  check: BY_TEXT,
  ballotOf: [LETTER],
  find: [BALLOT],
  result: BY_TEXT,
  decision: BY_TEXT,
  followDecision: BY_TEXT,
  follow: BY_TEXT,
  poll: BY_TEXT,
  custody: BY_TEXT,
  verify: [TEXT],
  prepareLogIn: [{ election: TEXT, earlierEntry: [TEXT], paper: [TEXT], ...SIGNAL }],
  readDesk: BY_TEXT,
  logInAddress: [TEXT, TEXT, TEXT],
  takeToken: [{ desk: TEXT, reference: TEXT, ...SIGNAL }],
  handIn: [{ ...ENTRY, desks: 'an array of strings' }],
  askStanding: [{ ...ENTRY, desk: TEXT }],
  close: [],
}

/** Makes a call, and adds `faults` to its error, or else warns of them. */
export function explainFaults<T>(faults: string, warn: (warning: string) => void, call: () => T): T {
  if (faults === '') return call()
  const fail = (cause: unknown): never => {
    if (cause instanceof PsephosError) throw Object.assign(cause, { message: `${faults}. ${cause.message}` })
    throw cause instanceof TypeError || cause instanceof RangeError ? new TypeError(faults, { cause }) : cause
  }
  const pass = <V>(value: V): V => {
    warn(faults)
    return value
  }

  try {
    const result = call()
    return result instanceof Promise ? (result.then(pass, fail) as T) : pass(result)
  } catch (error) {
    return fail(error)
  }
}

/** Whether a method with these arguments waits, and so takes a signal. */
export function takesSignal(shapes: readonly Argument[]): boolean {
  return shapes.some((shape) => !isField(shape) && 'signal' in shape)
}

/** Describes the wrong arguments of a call; empty if there are none. */
export function faultsOf(method: string, shapes: readonly Argument[], args: readonly unknown[]): string {
  const faults = shapes.flatMap((shape, i) => {
    if (isField(shape)) return fits(shape, args[i]) ? [] : [`give ${shape} as argument ${i + 1}`]
    const given = args[i] ?? {}
    if (typeof given !== 'object') return [`give { ${Object.keys(shape).join(', ')} } as argument ${i + 1}`]
    const unknown = Object.keys(given).filter((name) => !Object.hasOwn(shape, name))
    return Object.entries(shape).flatMap(([name, field]) => {
      const value = (given as Record<string, unknown>)[name]
      const meant = value === undefined ? unknown.find((other) => isAlike(other, name)) : undefined
      if (meant !== undefined) return [`there is no option "${meant}"; give "${name}": ${field}`]
      return fits(field, value) ? [] : [`the option "${name}" must be ${field}`]
    })
  })
  return faults.map((fault) => `${method}: ${fault}`).join('. ')
}

function isField(shape: Argument): shape is Field {
  return typeof shape === 'string' || Array.isArray(shape)
}

function fits(field: Field, value: unknown): boolean {
  if (typeof field === 'string') return KINDS[field](value)
  return value === undefined || value === null || KINDS[field[0]](value)
}

/** Whether two names differ only in case, an ending such as `File` or `Ms`, and one letter. */
function isAlike(a: string, b: string): boolean {
  const variants = (name: string): readonly string[] => {
    const stem = name.replace(/(?:File|Path|Id|Ms|s)$/, '').toLowerCase()
    return [stem, ...[...stem].map((_, i) => stem.slice(0, i) + stem.slice(i + 1))]
  }
  return a.length <= 2 * b.length + 4 && variants(a).some((form) => variants(b).includes(form))
}

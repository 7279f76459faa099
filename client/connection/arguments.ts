/**
 * Explains the wrong arguments of programs, which plain JavaScript does not notice. It refuses no call,
 * because programs pass wider objects, and values that happen to work. A call that fails gets the explanation
 * as its error, and any other as a warning. No message has a value, because that could be a credential.
 */
import type { CastOptions, Choice, LightClient, Opener, OpenOptions, PreparedBallot, Voter } from '../api.ts'
import { PsephosError } from '../error.ts'

const KINDS = {
  'a string': (value: unknown) => typeof value === 'string',
  'a number': (value: unknown) => typeof value === 'number' && !Number.isNaN(value),
  'a boolean': (value: unknown) => typeof value === 'boolean',
  'a function': (value: unknown) => typeof value === 'function',
  'an array': Array.isArray,
  'an array of strings': (value: unknown) =>
    Array.isArray(value) && value.every((one) => typeof one === 'string'),
  "the file's bytes, as a Uint8Array": ArrayBuffer.isView,
  'an AbortSignal': (value: unknown) => 'aborted' in Object(value),
  'the result of election()': (value: unknown) => 'uuid' in Object(value),
} as const

type Kind = keyof typeof KINDS
/** A kind in brackets may be left out. */
type Field = Kind | readonly [Kind]
type Fields<T> = Readonly<Record<keyof NonNullable<T>, Field>>
type Argument = Field | Readonly<Record<string, Field>>

/** The arguments of each method. The compiler demands every method, and every field of its options. */
type Methods<T> = {
  readonly [Name in keyof T as T[Name] extends (...args: never) => unknown ? Name : never]: T[Name] extends (
    ...args: infer Given
  ) => unknown
    ? { readonly [I in keyof Given]-?: Field | Fields<Given[I]> }
    : never
}

const TEXT = 'a string'
const BYTES = "the file's bytes, as a Uint8Array"
const ELECTION = 'the result of election()'
const SIGNAL = { signal: ['an AbortSignal'] } as const
const TIMEOUT = { timeoutMs: ['a number'] } as const
const LETTER = { election: TEXT, credential: TEXT } as const
const BALLOT = { election: TEXT, tracker: TEXT } as const
const ENTRY = { entry: TEXT, token: TEXT } as const
const CHOICE: Fields<Choice> = { ...LETTER, answers: 'an array' }
const CASTING: Fields<CastOptions> = {
  onProgress: ['a function'],
  ignoreEarlier: ['a boolean'],
  replaces: [TEXT],
  leaving: ['an AbortSignal'],
  beforeSending: ['a function'],
}
const OPENING: Fields<OpenOptions> = {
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
}
const PREPARED: Methods<PreparedBallot> = { cast: [['a number'], CASTING], challenge: [] }
const LIGHT: Methods<LightClient> = {
  head: [],
  sync: [SIGNAL],
  blocks: [{ ...SIGNAL, from: ['a number'] }],
  transactions: ['a number'],
  close: [],
}
const VOTER: Methods<Voter> = {
  elections: [],
  currentElections: [['a number']],
  election: [TEXT],
  booklet: [ELECTION],
  logo: [ELECTION],
  document: [ELECTION, 'a number'],
  papers: [{ series: TEXT, credential: TEXT }],
  followMeeting: [
    {
      series: TEXT,
      credential: TEXT,
      signal: 'an AbortSignal',
      onChange: 'a function',
      onTrouble: ['a function'],
    },
  ],
  exchanges: [TEXT],
  enrol: [{ election: TEXT, name: TEXT }],
  prepareExchange: [LETTER],
  isOnRoll: [LETTER],
  lookUp: [LETTER],
  cast: [{ ...CHOICE, ...CASTING, ...TIMEOUT }],
  prepare: [CHOICE],
  resume: [{ ...BALLOT, ...TIMEOUT, onProgress: ['a function'] }],
  returnCodes: [{ election: TEXT, opening: TEXT, ...TIMEOUT }],
  check: [TEXT],
  ballotOf: [LETTER],
  find: [BALLOT],
  result: [TEXT],
  decision: [TEXT],
  follow: [TEXT, SIGNAL],
  poll: [TEXT],
  custody: [TEXT],
  verify: [TEXT],
  prepareLogIn: [{ election: TEXT, earlierEntry: [TEXT] }],
  readDesk: [TEXT],
  logInAddress: [TEXT, TEXT, TEXT, { isByReference: ['a boolean'] }],
  takeToken: [{ desk: TEXT, reference: TEXT }],
  handIn: [{ ...ENTRY, desks: 'an array of strings' }],
  askStanding: [{ ...ENTRY, desk: TEXT }],
  close: [],
}

type Warn = (warning: string) => void
type Method = (...args: readonly unknown[]) => unknown

/** Returns an opener that explains wrong arguments, as do the clients that it opens. */
export function withCheckedOptions<T extends LightClient | Voter>({ open }: Opener<T>): Opener<T> {
  return {
    open: async (options) => {
      // biome-ignore lint/suspicious/noConsole: a programmer who gives no `onWarning` must still see the mistake
      const warn = typeof options?.onWarning === 'function' ? options.onWarning : console.warn
      const client = await explained(faultsOf('open', [OPENING], [options]), warn, () => open(options))
      checkMethods('light' in client ? client.light : client, LIGHT, warn)
      if ('light' in client) checkMethods(client, VOTER, warn)
      return client
    },
  }
}

function checkMethods(
  object: object,
  methods: Readonly<Record<string, readonly Argument[]>>,
  warn: Warn,
): void {
  const own = object as Record<string, Method | undefined>
  for (const [name, shapes] of Object.entries(methods)) {
    const method = own[name]
    if (method === undefined || shapes.length === 0) continue
    own[name] = (...args) => {
      const result = explained(faultsOf(name, shapes, args), warn, () => method.apply(object, [...args]))
      if (name !== 'prepare' && name !== 'prepareExchange') return result
      return (result as Promise<object>).then((prepared) => {
        checkMethods(prepared, PREPARED, warn)
        return prepared
      })
    }
  }
}

/** Makes a call, and adds `faults` to its error, or else warns of them. */
function explained<T>(faults: string, warn: Warn, call: () => T): T {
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

/** Describes the wrong arguments of a call; empty if there are none. */
function faultsOf(method: string, shapes: readonly Argument[], args: readonly unknown[]): string {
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
function isAlike(one: string, other: string): boolean {
  const variants = (name: string): readonly string[] => {
    const stem = name.replace(/(?:File|Path|Id|Ms|s)$/, '').toLowerCase()
    return [stem, ...[...stem].map((_, i) => stem.slice(0, i) + stem.slice(i + 1))]
  }
  return one.length <= 2 * other.length + 4 && variants(one).some((form) => variants(other).includes(form))
}

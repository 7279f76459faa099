/**
 * Gives all methods of the library one manner: each explains wrong arguments and ids, and ends with its signal.
 * Our own pages use the methods without this wrapper.
 */
import type { LightClient, Opener, Voter } from '../api.ts'
import { awaitModule, PsephosError } from '../error.ts'
import { untilAborted } from '../rpc/until-aborted.ts'
import { type ClientPlatform, lightClientOf, openSession, type Session, voterOf } from '../voter.ts'
import { abortableCast } from './aborted-cast.ts'
import {
  type Argument,
  explainFaults,
  faultsOf,
  LIGHT,
  OPENING,
  PREPARED,
  takesSignal,
  VOTER,
} from './arguments.ts'

type Warn = (warning: string) => void
type Method = (...args: readonly unknown[]) => unknown

/** A call of a method that waits. */
interface Call {
  readonly name: string
  readonly args: readonly unknown[]
  readonly signal: AbortSignal | undefined
}

/** The methods that return a loop, which obeys the signal by itself. */
const LOOPS = ['blocks', 'events', 'follow', 'followDecision']

/** Returns `LightClient` for a platform. */
export function createLightOpener(platform: ClientPlatform): Opener<LightClient> {
  return createOpener(platform, wrapLightClient)
}

/** Returns `Voter` for a platform. */
export function createVoterOpener(platform: ClientPlatform): Opener<Voter> {
  return createOpener(platform, (session, warn) => {
    const voter = { ...voterOf(session), light: wrapLightClient(session, warn) }
    return wrapMethods(voter, VOTER, warn, (call) => callVoter(session, call, warn))
  })
}

function createOpener<T>(platform: ClientPlatform, wrap: (session: Session, warn: Warn) => T): Opener<T> {
  return {
    open: async (options) => {
      // biome-ignore lint/suspicious/noConsole: a programmer who gives no `onWarning` must still see the mistake
      const warn = typeof options?.onWarning === 'function' ? options.onWarning : console.warn
      let opening: Promise<Session> | undefined
      const open = () => untilAborted(signalIn([options]), () => (opening = openSession(options, platform)))
      try {
        return wrap(await explainFaults(faultsOf('open', [OPENING], [options]), warn, open), warn)
      } catch (error) {
        // An aborted opening goes on, and would keep the store locked.
        opening?.then(({ close }) => close()).catch(() => {})
        throw error
      }
    },
  }
}

function wrapLightClient(session: Session, warn: Warn): LightClient {
  const light: LightClient = {
    ...lightClientOf(session),
    events: async function* (options = {}) {
      yield* (await awaitModule(import('../records/follow-events.ts'))).followEvents(session.reader, options)
    },
  }
  return wrapMethods(light, LIGHT, warn, ({ name, args, signal }) => {
    const call = () => invoke(light, name, args)
    return LOOPS.includes(name) ? call() : untilAborted(signal, async () => call())
  })
}

/** Returns a copy whose methods check their arguments. `run` makes the calls of those that take a signal. */
function wrapMethods<T extends object>(
  object: T,
  methods: Readonly<Record<string, readonly Argument[]>>,
  warn: Warn,
  run: (call: Call) => unknown,
): T {
  const wrapped = { ...object } as Record<string, Method>
  for (const [name, shapes] of Object.entries(methods)) {
    if (!(name in object)) continue
    wrapped[name] = (...args) =>
      explainFaults(faultsOf(name, shapes, args), warn, () =>
        takesSignal(shapes) ? run({ name, args, signal: signalIn(args) }) : invoke(object, name, args),
      )
  }
  return wrapped as T
}

function invoke(object: object, name: string, args: readonly unknown[]): unknown {
  return (object as Record<string, Method>)[name]!(...args)
}

/** Finds the signal in any argument, so that a misplaced signal is not ignored. */
function signalIn(args: readonly unknown[]): AbortSignal | undefined {
  return args.map((argument) => Object(argument).signal).find((signal) => 'aborted' in Object(signal))
}

function callVoter(session: Session, { name, args, signal }: Call, warn: Warn): unknown {
  // A prepared ballot keeps its reader, so the reader has a signal of its own that only this call can abort.
  const callStop = new AbortController()
  const reader: Session['reader'] = () => {
    callStop.signal.throwIfAborted()
    return { ...session.reader(), signal: callStop.signal }
  }
  const voter = withCopyInSeries(voterOf({ ...session, reader }))
  const explain = async (error: unknown): Promise<never> => {
    if (!(error instanceof PsephosError) || error.code !== 'unknown-election') throw error
    throw await import('./ids.ts')
      .then(({ explainId }) => explainId(reader(), name, args[0], error))
      .catch(() => error)
  }
  if (LOOPS.includes(name)) return explainLoop(invoke(voter, name, args) as AsyncIterable<unknown>, explain)

  const start = async <T>(...given: readonly unknown[]): Promise<T> =>
    (invoke(voter, name, given) as Promise<T>).catch(explain)
  const stopIfAborted = (error: unknown): never => {
    if (signal?.aborted) callStop.abort(signal.reason)
    throw error
  }
  const call = <T>(): Promise<T> => untilAborted(signal, () => start<T>(...args)).catch(stopIfAborted)

  switch (name) {
    case 'cast':
      return abortableCast(signal, {}, args[0], start).catch(stopIfAborted)
    case 'resume':
      return abortableCast(signal, { tracker: Object(args[0]).tracker }, args[0], start).catch(stopIfAborted)
    case 'prepare':
    case 'prepareExchange':
      return call<object>().then((prepared) => wrapPrepared(prepared, warn))
    case 'followMeeting':
      return call().catch((error) => {
        if (!signal?.aborted) throw error
      })
    default:
      return call()
  }
}

/**
 * Lets `election` answer the id of a series with the latest copy of the first member. The voters' page needs the
 * original instead, and finds the copies by itself.
 */
function withCopyInSeries(voter: Voter): Voter {
  const election: Voter['election'] = async (id) => {
    const first = await voter.election(id)
    if (first.seriesId !== id || first.successor === undefined) return first

    let copy = first
    while (copy.successor !== undefined) copy = await voter.election(copy.successor)
    return Object.assign(copy, { seriesId: id, series: first.series })
  }
  return { ...voter, election }
}

async function* explainLoop<T>(
  loop: AsyncIterable<T>,
  explain: (error: unknown) => Promise<never>,
): AsyncGenerator<T> {
  try {
    yield* loop
  } catch (error) {
    await explain(error)
  }
}

function wrapPrepared(prepared: object, warn: Warn): object {
  // All calls send the same ballot, so an aborted call must know of the earlier ones.
  const ballot = {}
  return wrapMethods(prepared, PREPARED, warn, ({ args: [timeoutMs, options], signal }) =>
    abortableCast(signal, ballot, options, (hooked) => invoke(prepared, 'cast', [timeoutMs, hooked])),
  )
}

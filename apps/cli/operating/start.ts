/**
 * `psephos start --home DIR`: runs a daemon until it receives SIGINT or SIGTERM. With `--observe`, the daemon
 * does not vote on blocks.
 */

import { ignoreError, toHex } from '../../../core/base/index.ts'
import { applyDefaultSettings, dropRootPermanently } from '../../../node/home/index.ts'
import { startDaemon } from '../../../node/index.ts'
import { type Home, loadHomeWithKeys, type PassphraseProvider } from '../../../node/keys/index.ts'
import { createLogger, type LogLevel, type RootLogger } from '../../../node/system/index.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { createDaemonLog } from '../daemon-log.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { loadPresentPassphrase } from '../passphrase.ts'
import { withHomePassphrase } from '../setup/stored-passphrase.ts'
import { keysIn } from '../wording.ts'
import { type ObserveOptions, openObserver, refuseObserveOptions } from './observe.ts'

export interface DaemonOptions extends PromptOptions {
  readonly home: string
  readonly peer?: readonly string[]
  readonly logLevel?: LogLevel
  /**
   * Whether to stop when standard input ends, so that a daemon ends with its parent process. A passphrase from
   * standard input is then only the first line.
   */
  readonly stopWithStdin?: boolean
}

export interface StartCommandOptions extends DaemonOptions, ObserveOptions {
  readonly observe?: boolean
}

interface PreparedDaemon {
  readonly home: Home
  readonly logger: RootLogger
  readonly signal: AbortSignal
  readonly releaseName: string
}

/** Runs the daemon, prints one line when it is ready, and resolves when it has stopped gracefully. */
export async function runStart(options: StartCommandOptions, context: CommandContext): Promise<void> {
  if (!options.observe) refuseObserveOptions(options)
  const open = (ask: PassphraseProvider): Promise<Home> => openObserver(options, context, ask)
  const prepared = await prepareDaemon(options, context, options.observe ? open : undefined)
  const starting = startDaemon({ ...prepared, peers: options.peer ?? [] })
  context.onHangUp?.(() => void starting.then((running) => running.reload()).catch(ignoreError))
  const daemon = await starting

  const addresses = daemon.addresses()
  const { networkId, settings } = prepared.home
  const { name } = settings
  const served = [
    ['pages', daemon.pagesUrl],
    ['dashboard', daemon.httpUrl && `${daemon.httpUrl}/`],
    ['metrics', daemon.httpUrl && `${daemon.httpUrl}/metrics`],
    ...addresses.map((address) => ['peers', address]),
  ]
  context.say(
    inPipe(`${name} is ready: ${addresses.join(' ')}`),
    // For a person, "ready" means what /readyz means. The log says when that holds.
    atTerminal(
      `${name} has started. Ctrl+C stops it.`,
      ...served.flatMap(([what = '', url]) => (url ? [{ verbatim: `  ${what.padEnd(9)}  ${url}` }] : [])),
    ),
  )

  const closedPorts = daemon.diagnostics().faults?.closedPorts
  context.end({
    ready: true,
    name,
    network: toHex(networkId),
    pid: process.pid,
    addresses,
    closedPorts,
  })
  await daemon.done
}

/** Opens the home of a daemon, and creates its logger and the signal that stops it. */
export async function prepareDaemon(
  options: DaemonOptions,
  context: CommandContext,
  open: (ask: PassphraseProvider) => Promise<Home> = (ask) => loadHomeWithKeys(options.home, ask),
): Promise<PreparedDaemon> {
  const input = options.stopWithStdin ? context.stdin[Symbol.asyncIterator]() : undefined
  const home = await (input && options.passphraseFile === '-'
    ? open(() =>
        loadPresentPassphrase('-', keysIn(options.home), {
          ...context,
          stdin: readFirstLine(input),
        }),
      )
    : withHomePassphrase({ ...options, retryMs: Number.POSITIVE_INFINITY }, context, open))
  dropRootPermanently()

  const { settings } = home
  const logger = createLogger(
    options.logLevel ?? settings.logLevel,
    await createDaemonLog(applyDefaultSettings(settings).logFormat, context, home.genesis.validators),
  )

  const stop = new AbortController()
  if (input) void awaitEnd(input).then(() => stop.abort())
  const signal = AbortSignal.any([context.signal(), stop.signal])
  return { home, logger, signal, releaseName: context.version }
}

/** Yields the bytes up to the first line feed, and leaves the input open. */
async function* readFirstLine(input: AsyncIterator<Uint8Array | string>): AsyncIterable<Uint8Array> {
  for (let next = await input.next(); !next.done; next = await input.next()) {
    const chunk = Buffer.from(next.value)
    const end = chunk.indexOf('\n')
    yield end < 0 ? chunk : chunk.subarray(0, end + 1)
    if (end >= 0) return
  }
}

async function awaitEnd(input: AsyncIterator<unknown>): Promise<void> {
  try {
    while (!(await input.next()).done);
  } catch {
    // Treat a broken pipe as the end of the input.
  }
}

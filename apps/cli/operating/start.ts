/**
 * `psephos start --home DIR`: unlocks the keys, and hands over to the validator's program, which runs until it
 * receives SIGINT or SIGTERM. With `--observe`, it does not vote on blocks.
 */

import { close } from 'node:fs'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import { ignoreError } from '../../../core/base/unknown.ts'
import { dropRootPermanently } from '../../../node/home/owner.ts'
import { type Home, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import type { PassphraseProvider } from '../../../node/keys/files/key-files.ts'
import { encodeUnlockedKeys } from '../../../node/keys/unlocked-keys.ts'
import { forkValidator } from '../../../node/launch/launch.ts'
import { listReadyLines, toReadyJson } from '../../../node/launch/request.ts'
import type { LogLevel } from '../../../node/system/log/levels.ts'
import { listenForEnd } from '../../../node/system/process/own-process.ts'
import { usageError } from '../../office/base/error.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { loadPresentPassphrase } from '../passphrase.ts'
import { findReadableFiles, withHomePassphrase } from '../setup/stored-passphrase.ts'
import { keysIn } from '../wording.ts'
import { type ObserveOptions, openObserver } from './observe.ts'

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
  readonly replay?: boolean
}

/** Runs the validator, and resolves when it has stopped gracefully, unless it takes the place of this process. */
export async function runStart(options: StartCommandOptions, context: CommandContext): Promise<void> {
  for (const option of ['genesis', 'checkpoint', 'peer', 'listen', 'name'] as const)
    if (!options.observe && options[option] !== undefined)
      throw usageError(`--${option} is for --observe; a validator has this in its home`)
  const open = (ask: PassphraseProvider): Promise<Home> => openObserver(options, context, ask)
  const { home, signal } = await unlockHome(options, context, options.observe ? open : undefined)

  const file = options.passphraseFile ?? (await findReadableFiles(options.home))[0]
  // The validator would inherit this descriptor, and with it the passphrase.
  const descriptor = Number(/^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(file ?? '')?.[1])
  if (descriptor > 2) await promisify(close)(descriptor).catch(ignoreError)

  const request = {
    home: options.home,
    keys: encodeUnlockedKeys(home.keys),
    peers: options.peer,
    logLevel: options.logLevel,
    isReplaying: options.replay,
    passphraseFile: file === undefined || file === '-' || descriptor >= 0 ? undefined : resolve(file),
    command: {
      isJson: context.isJson,
      isPresetHome: context.given.presetHome !== undefined,
      stopsWithStdin: options.stopWithStdin === true,
    },
  }
  const starting = (context.startValidator ?? forkValidator)(request, signal)
  context.onHangUp?.(() => void starting.then(({ reload }) => reload(), ignoreError))

  const { report, done } = await starting
  context.say(...listReadyLines(report, context.columns('stdout')).map((verbatim) => ({ verbatim })))
  context.end(toReadyJson(report))
  await done
}

/** Opens the home of a daemon with its keys, and gives up root's rights. The signal stops the daemon. */
export async function unlockHome(
  options: DaemonOptions,
  context: CommandContext,
  open: (ask: PassphraseProvider) => Promise<Home> = (ask) => loadHomeWithKeys(options.home, ask),
): Promise<{ readonly home: Home; readonly signal: () => AbortSignal }> {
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

  return {
    home,
    signal: () => (input ? AbortSignal.any([context.signal(), listenForEnd(input)]) : context.signal()),
  }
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

/** Implements `psephos desk`, which runs the clerk's desk until the user closes it. */

import { spawn } from 'node:child_process'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { compact } from '../../../core/base/lists.ts'
import { optionArgs } from '../../../core/base/shell.ts'
import { lockFileOf } from '../../desk/instance-lock.ts'
import { startDesk } from '../../desk/server.ts'
import { OfficeError } from '../../office/base/error.ts'
import { untilAborted } from '../abort.ts'
import { openBrowser } from '../browser.ts'
import type { CommandContext } from '../context.ts'
import { detachChild } from '../detached.ts'

interface DeskCommand {
  readonly port?: number
  readonly open?: boolean
  readonly background?: boolean
}

/** The `--json` output for a running desk. */
interface OpenDesk {
  readonly url: string
  readonly folder: string
  /** Whether another process already had the desk open. */
  readonly isOther: boolean
}

export async function runDesk(
  typedFolder: string | undefined,
  options: DeskCommand,
  context: CommandContext,
): Promise<void> {
  const signal = context.signal()
  const { port, open, background } = options
  const own = background ? undefined : await startDesk({ folder: typedFolder, port })
  const { url, folder, isOther } = own ?? (await openInBackground(typedFolder, port, context))

  const isShown = open && (await openBrowser(lockFileOf(folder)))
  const state = isOther ? 'is open already' : 'is open'
  const ending = background || isOther ? 'The button "Close the desk" closes it.' : 'Ctrl+C closes the desk.'
  context.say(
    isShown
      ? `Your desk ${state}, and your browser shows it. This is its address, which you should keep secret:`
      : `Your desk ${state}. Open this address in your browser, and keep it secret:`,
    '',
    `  ${url}`,
    '',
    `Your work is in ${folder}. ${ending}`,
  )
  context.end({ ready: true, url, folder, isOther })

  if (own && !isOther) await Promise.race([untilAborted(signal), own.closed])
  await own?.stop()
}

/** Opens the desk in a separate process, which outlives this one. */
async function openInBackground(
  folder: string | undefined,
  port: number | undefined,
  { self }: CommandContext,
): Promise<OpenDesk> {
  const [program = process.execPath, ...first] = self
  const args = compact([
    ...first,
    'desk',
    folder !== undefined && resolve(folder),
    ...optionArgs('--port', port),
    '--json',
  ])
  const child = spawn(
    program,
    args,
    // Run the desk in the user's home directory. If it ran in the current directory, the user could not
    // remove that directory or eject its drive while the desk is open.
    { cwd: homedir(), detached: true, windowsHide: true, stdio: ['ignore', 'pipe', 'ignore'] },
  )

  const answer = (await detachChild(child)) as OpenDesk & {
    readonly error?: { code: string; detail: string }
  }
  if (answer.url !== undefined) return answer
  const { code, detail } = answer.error ?? { code: 'internal', detail: 'the desk ended before it was open' }
  throw new OfficeError(code, detail)
}

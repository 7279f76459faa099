/** Keeps the passphrase of a node's keys outside its home, so that the node can start unattended. */

import { existsSync } from 'node:fs'
import { access, constants, readFile } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { durationText } from '../../../core/base/text.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { homeKeyFiles, pathExists } from '../../../node/home/home.ts'
import { accessNamedPath } from '../../../node/home/owner.ts'
import { isSystemdHome } from '../../../node/home/service.ts'
import { loadKey, type PassphraseProvider } from '../../../node/keys/files/key-files.ts'
import { isKeystore } from '../../../node/keys/files/keystore.ts'
import { NodeError } from '../../../node/system/error.ts'
import type { OfficeError } from '../../office/base/error.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { PASSPHRASE_PAUSE_MS_MAX } from '../limits.ts'
import { loadPresentPassphrase } from '../passphrase.ts'
import { COMMAND_SUFFIX, findCommandFile, isCommandFile } from '../passphrase-command.ts'
import { encryptWithTpm, isTpmFile, TPM_SUFFIX, TpmLockoutError } from '../tpm.ts'
import { keysIn } from '../wording.ts'
import { loadChoices, type ServiceKind } from './options.ts'

/** Returns the file for the passphrase in plain text. */
export function passphrasePath(home: string, service: ServiceKind): string {
  const path = resolve(home)
  return service === 'systemd' ? `/etc/psephos/${basename(path)}.passphrase` : `${path}.passphrase`
}

/** Returns the files that may store the passphrase. If several exist, commands read the first. */
export function passphraseFiles(home: string, service: ServiceKind): readonly string[] {
  const plain = passphrasePath(home, service)
  return compact([plain, service === 'systemd' && plain + TPM_SUFFIX, plain + COMMAND_SUFFIX])
}

/** Returns the file that stores the passphrase, if there is one. */
export function findStoredFile(home: string, service: ServiceKind): string | undefined {
  return passphraseFiles(home, service).find(existsSync)
}

/** Whether the error says that a stored passphrase is wrong, or that the TPM or the command does not give it. */
export function isUnusable(error: unknown): error is NodeError | OfficeError {
  return hasErrorCode(error, 'passphrase-wrong', 'passphrase-missing')
}

/** Fails if the home has keys that the passphrase does not open. */
export async function requireOpensKeys(home: string, passphrase: string): Promise<void> {
  const { path, purpose } = homeKeyFiles(home).network
  if (await pathExists(path)) await loadKey(path, purpose, async () => passphrase)
}

function adviseStoring(home: string, path: string): string {
  if (isCommandFile(path)) return 'put the present one where its command reads it'
  return isTpmFile(path)
    ? shell`enter it again with psephos setup --home ${home}`
    : 'write the present one into that file'
}

/**
 * Calls `open` with the passphrase of a home's keys: that of `--passphrase-file`, else the stored one, else a
 * typed one. If the stored one is wrong, a person at the terminal is asked instead. `isKept` tells `open`
 * whether a file with the passphrase was given or stored. A failing command is tried again for `retryMs`.
 */
export async function withHomePassphrase<T>(
  { home, passphraseFile, retryMs = 0 }: PromptOptions & { readonly home: string; readonly retryMs?: number },
  context: CommandContext,
  open: (ask: PassphraseProvider, isKept: boolean) => Promise<T>,
): Promise<T> {
  const of = keysIn(home)
  const [path] = passphraseFile === undefined ? await findReadableFiles(home) : []
  const load = (file?: string): Promise<string> =>
    retryMs > 0 && file !== undefined && findCommandFile(file)
      ? retryCommand(home, file, retryMs, context)
      : loadPresentPassphrase(file, of, context)
  if (path === undefined) return open(() => load(passphraseFile), passphraseFile !== undefined)

  try {
    return await open(() => load(path), true)
  } catch (error) {
    if (!isUnusable(error)) throw error
    const isAway =
      error instanceof TpmLockoutError || (isCommandFile(path) && error.code === 'passphrase-missing')
    const text = isAway
      ? error.message
      : `the passphrase in ${path} does not open ${of}; ${adviseStoring(home, path)}`
    if (context.terminal === undefined) throw isAway ? error : new NodeError('passphrase-wrong', text, error)
    context.warn(text)
    return open(context.passphrase(of), true)
  }
}

/** Runs a command until its passphrase opens the keys. A client may print the error of its store, and succeed. */
async function retryCommand(
  home: string,
  file: string,
  retryMs: number,
  context: CommandContext,
): Promise<string> {
  const until = performance.now() + retryMs
  for (let pauseMs = 1000; ; pauseMs = Math.min(2 * pauseMs, PASSPHRASE_PAUSE_MS_MAX)) {
    try {
      const passphrase = await loadPresentPassphrase(file, keysIn(home), context)
      await requireOpensKeys(home, passphrase)
      return passphrase
    } catch (error) {
      if (!isUnusable(error) || performance.now() + pauseMs > until) throw error
      const reason =
        error.code === 'passphrase-wrong'
          ? 'the output of the passphrase command does not open the keys'
          : error.message
      context.warn(`${reason}. Trying again in ${durationText(pauseMs)}`)
    }
    await wait(pauseMs)
  }
}

/** Returns the passphrase as {@link withHomePassphrase} finds it, for work that must not run twice. */
export function homePassphrase(
  options: PromptOptions & { readonly home: string },
  context: CommandContext,
): PassphraseProvider {
  const { path, purpose } = homeKeyFiles(options.home).network
  return () =>
    withHomePassphrase(options, context, async (ask, isKept) => {
      const passphrase = await ask()
      if (isKept && options.passphraseFile === undefined) await loadKey(path, purpose, async () => passphrase)
      return passphrase
    })
}

/** Replaces the stored passphrase, if there is one, so that the node still starts. */
export async function updatePassphrase(
  home: string,
  passphrase: string,
  context: CommandContext,
): Promise<void> {
  for (const path of await findReadableFiles(home))
    if (isCommandFile(path))
      context.warn(`the node starts only if the command in ${path} gives the new passphrase`)
    else
      await accessNamedPath(path, () =>
        replaceFile(path, isTpmFile(path) ? encryptWithTpm(passphrase) : `${passphrase}\n`, 0o600),
      ).then(
        () => context.say(`${path} has the new passphrase. Keep a copy of the passphrase elsewhere.`),
        () =>
          context.warn(
            `${path} keeps the old passphrase, so the node cannot start; ${adviseStoring(home, path)}`,
          ),
      )
}

export const OLD_PASSPHRASE = 'psephos setup needs the old passphrase of the keys, which is in no backup.'

/** Returns the option that setup needs if it runs this home, but lacks its passphrase. `source` has the home's files. */
export async function findPassphraseOption(
  home: string,
  source: string = home,
): Promise<readonly string[] | undefined> {
  try {
    const choices = await loadChoices(source)
    if (choices === undefined || !isKeystore(await readFile(homeKeyFiles(source).network.path)))
      return undefined
    for (const path of passphraseFiles(home, choices.service))
      if (!hasErrorCode(await access(path).catch((error: unknown) => error), 'ENOENT')) return undefined
    return choices.hasPassphraseCommand ? ['--passphrase-command', 'COMMAND'] : ['--passphrase-file', 'FILE']
  } catch {
    return undefined
  }
}

/** Returns the files in which setup has stored the passphrase, if this user can read them. */
export async function findReadableFiles(home: string): Promise<readonly string[]> {
  try {
    const choices = await loadChoices(home)
    // Another user's home with the same name must not get the service's passphrase.
    if (choices === undefined || (choices.service === 'systemd' && !isSystemdHome(home))) return []
    const paths = passphraseFiles(home, choices.service).filter(existsSync)
    for (const path of paths) await access(path, constants.R_OK)
    return paths
  } catch {
    return []
  }
}

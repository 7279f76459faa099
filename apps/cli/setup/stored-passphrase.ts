/** Keeps the passphrase of a node's keys outside its home, so that the node can start unattended. */
import { randomBytes } from 'node:crypto'
import { access, constants, readFile } from 'node:fs/promises'
import { basename, dirname, resolve } from 'node:path'
import {
  homeKeyFiles,
  isInSystemdHomesFolder,
  isKeystore,
  loadKey,
  type PassphraseProvider,
  pathExists,
  runAsRootIfPathNamed,
} from '../../../node/home/index.ts'
import { NodeError } from '../../../node/system/index.ts'
import { OfficeError } from '../../office/error.ts'
import { makePrivateDirectory, replaceFile, writeNewFile } from '../../office/files/read-write.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { newPassphrase, presentPassphrase } from '../passphrase.ts'
import { loadChoices, type ServiceKind } from './options.ts'

const RANDOM_BYTES = 18

export function passphrasePath(home: string, service: ServiceKind): string {
  const path = resolve(home)
  return service === 'systemd' ? `/etc/psephos/${basename(path)}.passphrase` : `${path}.passphrase`
}

/**
 * Calls `open` with the passphrase of a home's keys: that of `--passphrase-file`, else the stored one, else a
 * typed one. If the stored one is wrong, a person at the terminal is asked instead. `isKept` tells `open`
 * whether a file with the passphrase was given or stored.
 */
export async function withHomePassphrase<T>(
  { home, passphraseFile }: PromptOptions & { readonly home: string },
  context: CommandContext,
  open: (ask: PassphraseProvider, isKept: boolean) => Promise<T>,
): Promise<T> {
  const of = `the keys in ${home}`
  const path = passphraseFile === undefined ? await readablePath(home) : undefined
  if (path === undefined) return open(context.passphrase(of), passphraseFile !== undefined)
  try {
    return await open(() => presentPassphrase(path, of, context), true)
  } catch (error) {
    const isOurs = error instanceof NodeError || error instanceof OfficeError
    if (!isOurs || (error.code !== 'passphrase-wrong' && error.code !== 'passphrase-missing')) throw error
    const text = `the passphrase in ${path} does not open ${of}; write the present one into that file`
    if (context.terminal === undefined) throw new NodeError('passphrase-wrong', text, error)
    context.warn(text)
    return open(context.passphrase(of), true)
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
  const path = await readablePath(home)
  if (path === undefined) return
  await runAsRootIfPathNamed(path, () => replaceFile(path, `${passphrase}\n`, 0o600)).then(
    () => context.say(`${path} has the new passphrase. Keep a copy of it.`),
    () => context.warn(`${path} cannot be changed; write the new passphrase there, or the node cannot start`),
  )
}

export const OLD_PASSPHRASE = 'psephos setup needs the old passphrase of the keys, which is in no backup.'

/** Whether setup runs this home, but has not stored its passphrase here. `source` has the home's files. */
export async function isPassphraseLacking(home: string, source: string = home): Promise<boolean> {
  try {
    const choices = await loadChoices(source)
    if (choices === undefined || !isKeystore(await readFile(homeKeyFiles(source).network.path))) return false
    return await access(passphrasePath(home, choices.service)).then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === 'ENOENT',
    )
  } catch {
    return false
  }
}

/** Returns the file in which setup has stored the passphrase, if this user can read it. */
async function readablePath(home: string): Promise<string | undefined> {
  try {
    const choices = await loadChoices(home)
    // Another user's home with the same name must not get the service's passphrase.
    if (choices === undefined || (choices.service === 'systemd' && !isInSystemdHomesFolder(home)))
      return undefined
    const path = passphrasePath(home, choices.service)
    await access(path, constants.R_OK)
    return path
  } catch {
    return undefined
  }
}

/** Stores the passphrase from the file `given`, or a random one for new keys. Never replaces a stored one. */
export async function storePassphrase(
  home: string,
  service: ServiceKind,
  given: string | undefined,
  context: CommandContext,
): Promise<void> {
  const path = passphrasePath(home, service)
  const of = `the keys in ${home}`
  if (await pathExists(path)) {
    if (given === undefined) return
    if ((await presentPassphrase(given, of, context)) === (await presentPassphrase(path, of, context))) return
    throw new OfficeError(
      'file-exists',
      `${path} has another passphrase; leave out --passphrase-file. ` +
        'If you have changed the passphrase of the keys, rename that file, and run this again',
    )
  }
  let passphrase = randomBytes(RANDOM_BYTES).toString('base64url')
  const key = homeKeyFiles(home).network
  if (await pathExists(key.path)) {
    // Open a key first, so that a wrong passphrase is not stored.
    await loadKey(key.path, key.purpose, async () => {
      passphrase = await presentPassphrase(given, of, context)
      return passphrase
    })
  } else if (given !== undefined) passphrase = (await newPassphrase(given, of, context)).passphrase
  await makePrivateDirectory(dirname(path))
  await writeNewFile(path, `${passphrase}\n`, 0o600)
}

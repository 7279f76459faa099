/**
 * The step of `psephos setup` that stores the passphrase: encrypted by the TPM, or in plain text. Or it stores
 * a command that gives the passphrase. A failure of the TPM or the command never leads to plain text.
 *
 * A TPM can break, and a lost passphrase cannot be made again. So the plain file goes only after the operator
 * has given the passphrase from a copy, the keys have opened with it, and a service has read the encrypted file.
 */

import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { chown, lstat, open, readFile, realpath, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { shell } from '../../../core/base/shell.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { homeKeyFiles, pathExists } from '../../../node/home/home.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { isKeystore, normalisePassphrase } from '../../../node/keys/files/keystore.ts'
import { syncDirectory } from '../../../node/system/files/durable-writes.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { makePrivateDirectory, replaceFile, writeNewFile } from '../../office/base/files/read-write.ts'
import type { CommandContext } from '../context.ts'
import { findOtherOwner } from '../operating/owner.ts'
import { loadNewPassphrase, loadPresentPassphrase } from '../passphrase.ts'
import { COMMAND_SUFFIX, isCommandFile, loadCommand, runPassphraseCommand } from '../passphrase-command.ts'
import { encryptWithTpm, isTpmFile, TPM_SUFFIX, TpmLockoutError } from '../tpm.ts'
import { keysIn } from '../wording.ts'
import type { PassphraseStore, ServiceKind, SetupChoices, SetupOptions } from './options.ts'
import { canPrompt } from './prompts.ts'
import {
  findStoredFile,
  isUnusable,
  passphraseFiles,
  passphrasePath,
  requireOpensKeys,
} from './stored-passphrase.ts'
import { requireServiceReads, setPassphraseFile } from './systemd.ts'

const RANDOM_BYTES = 18
const TPM_DEVICE = '/dev/tpmrm0'
/** The reason if a person chooses to do without the TPM. */
const NO_COPY = 'you have entered no copy of the passphrase'

export interface StoredPassphrase {
  readonly path: string
  readonly store: PassphraseStore
  /** Whether the file is new. Only a restart proves that the service can use it. */
  readonly isChanged: boolean
  /** Says which protection this machine has. */
  readonly lines: readonly string[]
}

interface KnownPassphrase {
  readonly passphrase: string
  /** The file that already stores it. */
  readonly path: string | undefined
  /** Whether the operator has just given it, from another place than that file. */
  readonly hasCopy: boolean
}

/** Whether a command is to give the passphrase. Fails if the options contradict each other, or lack that command. */
export function choosesCommand(home: string, stored: SetupChoices, options: SetupOptions): boolean {
  const { passphraseCommand: command, passphraseStore: store } = options
  if (store === 'tpm' && stored.service !== 'systemd')
    throw usageError('--passphrase-store tpm needs --service systemd')
  if (command !== undefined && (store ?? options.passphraseFile) !== undefined)
    throw usageError('give --passphrase-command without --passphrase-store and --passphrase-file')
  if (command !== undefined || store !== undefined) return command !== undefined

  const isStored = isCommandFile(findStoredFile(home, stored.service) ?? '')
  if (stored.hasPassphraseCommand && !isStored)
    throw usageError(
      'a command gave the passphrase of this home; give --passphrase-command again, or choose a --passphrase-store',
    )
  return isStored
}

/** Whether the passphrase or its command is stored as the options ask. */
export async function isPassphraseStored(
  home: string,
  service: ServiceKind,
  options: SetupOptions,
): Promise<boolean> {
  const { passphraseCommand: command, passphraseStore: store } = options
  const path = findStoredFile(home, service)
  if (path === undefined) return false
  if (command !== undefined)
    return isCommandFile(path) && (await loadCommand(path)).command === command.trim()
  return store === undefined || path === passphrasePath(home, service) + (store === 'tpm' ? TPM_SUFFIX : '')
}

/** Stores the passphrase of the keys, or a random one for new keys, and makes the service read that file. */
export async function storePassphrase(
  home: string,
  choices: SetupChoices,
  options: SetupOptions,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const { service } = choices
  await makePrivateDirectory(dirname(passphrasePath(home, service)))
  const store = choices.hasPassphraseCommand ? storeCommand : storeInFile
  const stored = await store(home, service, options, context)

  if (service === 'systemd') await setPassphraseFile(home, stored.path)
  for (const path of passphraseFiles(home, service))
    if (path !== stored.path && existsSync(path)) await eraseFile(path)
  return stored
}

/** Runs the command, and stores it if its passphrase opens the keys. */
async function storeCommand(
  home: string,
  service: ServiceKind,
  options: SetupOptions,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const plain = passphrasePath(home, service)
  const path = plain + COMMAND_SUFFIX
  const lines = [
    `The command in ${path} gives the passphrase. If its store loses it, only your copy opens the keys.`,
  ]
  const isChanged = !(await isPassphraseStored(home, service, options))
  const given = { command: options.passphraseCommand!, owner: await findOtherOwner(home) }
  const { command, owner } = isChanged ? given : await loadCommand(path)
  const passphrase = await runPassphraseCommand(command, owner)
  await requireOpensKeys(home, passphrase)
  const stored = { path, store: 'command', isChanged, lines } as const
  if (!isChanged) return stored

  await requireEncryptedKeys(home)
  const hasKeys = await pathExists(homeKeyFiles(home).network.path)
  if (!hasKeys && (await runPassphraseCommand(command, owner)) !== passphrase)
    throw new OfficeError(
      'passphrase-invalid',
      'the passphrase command must print the same passphrase each time',
    )

  const before = findStoredFile(home, service)
  // Another passphrase may be the only way to open earlier backups.
  const isOther =
    before === plain
      ? (await loadPresentPassphrase(plain, keysIn(home), context)) !== passphrase
      : isTpmFile(before ?? '') && !hasKeys
  if (isOther)
    throw new OfficeError('file-exists', `${before} has another passphrase; rename it, and run this again`)

  await replaceTried(path, `${command}\n`, async (draft) => {
    if (service !== 'systemd') return
    requireServiceReads('command', draft, passphrase)
    // Root's commands run it as the owner of its file. The service cannot reach the file's folder.
    await chown(draft, owner!.uid, owner!.gid)
  })
  return stored
}

/** Replaces a file, if `check` accepts a draft of it. */
async function replaceTried(path: string, content: string, check: (draft: string) => unknown): Promise<void> {
  const draft = `${path}.new`
  await replaceFile(draft, content, 0o600)
  try {
    await check(draft)
    await rename(draft, path)
    await syncDirectory(dirname(path))
  } finally {
    await rm(draft, { force: true })
  }
}

async function storeInFile(
  home: string,
  service: ServiceKind,
  options: SetupOptions,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const plain = passphrasePath(home, service)
  const before = findStoredFile(home, service)
  const known = await findPassphrase(home, before, options.passphraseFile, context)

  // Only a person's first setup encrypts unasked, because scripts may rely on the plain file.
  const isUsual = before === undefined ? canPrompt(context) && !options.yes : isTpmFile(before)
  const wantsTpm = service === 'systemd' && (options.passphraseStore ?? (isUsual ? 'tpm' : 'plain')) === 'tpm'
  let reason: string | undefined
  if (wantsTpm) {
    try {
      return await storeEncrypted(home, known, context)
    } catch (error) {
      if (options.passphraseStore === 'tpm' || !isUnusable(error)) throw error
      const hasNoTpm = before === undefined && !existsSync(TPM_DEVICE) && !(error instanceof TpmLockoutError)
      reason = reasonOf(error)
      if (!hasNoTpm && reason !== NO_COPY)
        throw new OfficeError(
          error.code,
          `${reason}. To store the passphrase in plain text instead, run this again with --passphrase-store plain`,
        )
    }
  }

  const replaces = passphraseFiles(home, service).some((path) => path !== plain && existsSync(path))
  if (replaces) await requireOpensKeys(home, known.passphrase)
  if (known.path !== plain) await writeNewFile(plain, `${known.passphrase}\n`, 0o600)
  // The Helm chart mounts its Secret at this path.
  const lines = [
    service === 'kubernetes' && known.path === plain
      ? `The passphrase comes from ${plain}. Anybody who can read both its Secret and the volume has usable keys.`
      : `The passphrase is in ${plain}, in plain text. A copy of this disk has usable keys.`,
  ]
  if (service === 'systemd')
    lines.push(
      reason === undefined ? 'If this machine has a TPM, encrypt it:' : `Cause: ${reason}. To try again:`,
      shell`  psephos setup --home ${home} --passphrase-store tpm`,
    )
  return { path: plain, store: 'plain', isChanged: replaces, lines }
}

/** Returns the passphrase in the file `stored`. Without a usable one, takes a given, typed or random one. */
async function findPassphrase(
  home: string,
  stored: string | undefined,
  givenFile: string | undefined,
  context: CommandContext,
): Promise<KnownPassphrase> {
  const key = homeKeyFiles(home).network
  const hasKeys = await pathExists(key.path)
  const load = (file?: string): Promise<string> => loadPresentPassphrase(file, keysIn(home), context)
  // An encrypted file or a command may be of no use. That is only a warning, because only setup can replace them.
  const readChecked = async (file: string): Promise<string | undefined> => {
    try {
      const passphrase = await load(file)
      await requireOpensKeys(home, passphrase)
      return passphrase
    } catch (error) {
      if (!isUnusable(error)) throw error
      return void context.warn(reasonOf(error))
    }
  }
  const storedPassphrase = stored && (await (stored.endsWith('.passphrase') ? load : readChecked)(stored))
  if (stored && storedPassphrase) {
    if (givenFile === undefined) return { passphrase: storedPassphrase, path: stored, hasCopy: false }
    if ((await load(givenFile)) !== storedPassphrase)
      throw new OfficeError(
        'file-exists',
        `${stored} has another passphrase; leave out --passphrase-file. ` +
          'If you have changed the passphrase of the keys, rename that file, and run this again',
      )
    const hasCopy = (await realpath(givenFile).catch(() => givenFile)) !== (await realpath(stored))
    return { passphrase: storedPassphrase, path: stored, hasCopy }
  }
  if (stored && !hasKeys)
    throw new OfficeError('file-exists', `${stored} belongs to earlier keys; rename it, and run this again`)

  let entered: string | undefined
  if (hasKeys) {
    // Open a key first, so that a wrong passphrase is not stored.
    await loadKey(key.path, key.purpose, async () => {
      entered = await load(givenFile)
      return entered
    })
  } else if (givenFile !== undefined)
    entered = (await loadNewPassphrase(givenFile, keysIn(home), context)).passphrase
  const passphrase = entered ?? randomBytes(RANDOM_BYTES).toString('base64url')
  return { passphrase, path: undefined, hasCopy: entered !== undefined }
}

async function requireEncryptedKeys(home: string): Promise<void> {
  const key = homeKeyFiles(home).network.path
  if ((await pathExists(key)) && !isKeystore(await readFile(key)))
    throw new OfficeError('passphrase-missing', 'the keys are not encrypted; psephos keys protect does that')
}

/** Encrypts the passphrase unless that is done. */
async function storeEncrypted(
  home: string,
  known: KnownPassphrase,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const path = passphrasePath(home, 'systemd') + TPM_SUFFIX
  await requireEncryptedKeys(home)

  const isChanged = known.path !== path
  if (isChanged) {
    const encrypted = encryptWithTpm(known.passphrase)
    await requireOpensKeys(home, known.passphrase)
    if (!known.hasCopy) await requireCopy(known, context)
    await replaceTried(path, encrypted, (draft) => requireServiceReads('tpm', draft, known.passphrase))
  }

  const lines = [
    `This machine's TPM encrypts the passphrase, in ${path}. If the TPM fails, only your copy opens the keys.`,
    'Keep that copy off this machine. A later copy of this disk then has no usable key.',
  ]
  return { path, store: 'tpm', isChanged, lines }
}

/** Fails unless the operator types the passphrase. Shows it first if no file has it. */
async function requireCopy({ passphrase, path }: KnownPassphrase, context: CommandContext): Promise<void> {
  if (!canPrompt(context))
    throw usageError('--passphrase-store tpm: give your own copy of the passphrase with --passphrase-file')

  context.say(
    '',
    "This machine's TPM can encrypt the passphrase of the keys. A TPM can fail, so first copy the passphrase to",
    'another place, such as your password manager.',
    path === undefined
      ? 'The passphrase:'
      : `It is in ${path}. Setup then deletes that file, and restarts the node.`,
    path === undefined && { verbatim: `  ${passphrase}` },
  )
  for (;;) {
    const question = 'Enter it from your copy, or nothing to do without the TPM: '
    const typed = normalisePassphrase(await context.terminal!.ask(question, 'hidden'))
    if (typed === passphrase) return
    if (typed === '') throw new OfficeError('passphrase-missing', NO_COPY)
    context.warn('that is not the passphrase; correct your copy')
  }
}

/** Deletes a file, and overwrites its content unless another name leads to it. */
async function eraseFile(path: string): Promise<void> {
  const about = await lstat(path)
  if (!about.isFile() || about.nlink > 1) return rm(path)

  await using file = await open(path, 'r+')
  // In this order, an interruption leaves no file with a wrong passphrase.
  await rm(path)
  await file.write(new Uint8Array(about.size))
  await file.sync()
}

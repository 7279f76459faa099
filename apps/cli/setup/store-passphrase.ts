/**
 * The step of `psephos setup` that stores the passphrase: encrypted by the TPM, or in plain text.
 *
 * A TPM can break, and a lost passphrase cannot be made again. So the plain file goes only after the operator
 * has given the passphrase from a copy, the keys have opened with it, and a service has read the encrypted file.
 */
import { randomBytes } from 'node:crypto'
import { lstat, open, readFile, realpath, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { reasonOf, shell } from '../../../core/base/index.ts'
import {
  homeKeyFiles,
  isKeystore,
  loadKey,
  normalisePassphrase,
  pathExists,
} from '../../../node/home/index.ts'
import {
  makePrivateDirectory,
  OfficeError,
  replaceFile,
  usageError,
  writeNewFile,
} from '../../office/base/index.ts'
import type { CommandContext } from '../context.ts'
import { loadNewPassphrase, loadPresentPassphrase } from '../passphrase.ts'
import { encryptWithTpm, isTpmFile, TPM_SUFFIX } from '../tpm.ts'
import type { PassphraseStore, ServiceKind, SetupOptions } from './options.ts'
import { canPrompt } from './prompts.ts'
import { findStoredFile, isUnusable, passphrasePath } from './stored-passphrase.ts'
import { requireServiceReads, setTpmFile } from './systemd.ts'

const RANDOM_BYTES = 18

export interface StoredPassphrase {
  readonly path: string
  readonly store: PassphraseStore
  /** Whether the service now reads another file, which only its restart proves. */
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

/** Stores the passphrase of the keys, or a random one for new keys, and makes the service read that file. */
export async function storePassphrase(
  home: string,
  service: ServiceKind,
  options: SetupOptions,
  context: CommandContext,
): Promise<StoredPassphrase> {
  if (options.passphraseStore === 'tpm' && service !== 'systemd')
    throw usageError('--passphrase-store tpm needs --service systemd')
  const plain = passphrasePath(home, service)
  const before = findStoredFile(home, service)
  const known = await findPassphrase(home, before, options.passphraseFile, context)
  await makePrivateDirectory(dirname(plain))

  // Only a person's first setup encrypts unasked, because scripts may rely on the plain file.
  const isUsual = before === undefined ? canPrompt(context) && options.yes !== true : isTpmFile(before)
  const wantsTpm = service === 'systemd' && (options.passphraseStore ?? (isUsual ? 'tpm' : 'plain')) === 'tpm'
  let reason: string | undefined
  if (wantsTpm) {
    try {
      return await storeEncrypted(home, known, context)
    } catch (error) {
      if (options.passphraseStore === 'tpm' || !isUnusable(error)) throw error
      reason = reasonOf(error)
    }
  }

  if (known.path !== plain) await writeNewFile(plain, `${known.passphrase}\n`, 0o600)
  const lines = [`The passphrase is in ${plain}, in plain text. A copy of this disk has usable keys.`]
  if (service !== 'systemd') return { path: plain, store: 'plain', isChanged: false, lines }

  const isChanged = await pathExists(plain + TPM_SUFFIX)
  if (isChanged) await requireOpensKeys(home, known.passphrase)
  await setTpmFile(home, undefined)
  await rm(plain + TPM_SUFFIX, { force: true })
  lines.push(
    reason === undefined ? 'If this machine has a TPM, encrypt it:' : `Cause: ${reason}. To try again:`,
    shell`  psephos setup --home ${home} --passphrase-store tpm`,
  )
  return { path: plain, store: 'plain', isChanged, lines }
}

/** Returns the passphrase in the file `stored`. Without a usable one, takes a given, typed or random one. */
async function findPassphrase(
  home: string,
  stored: string | undefined,
  givenFile: string | undefined,
  context: CommandContext,
): Promise<KnownPassphrase> {
  const of = `the keys in ${home}`
  const key = homeKeyFiles(home).network
  const hasKeys = await pathExists(key.path)
  const storedPassphrase = stored && (await readStored(home, stored, context))
  if (stored && storedPassphrase) {
    if (givenFile === undefined) return { passphrase: storedPassphrase, path: stored, hasCopy: false }
    if ((await loadPresentPassphrase(givenFile, of, context)) !== storedPassphrase)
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
      entered = await loadPresentPassphrase(givenFile, of, context)
      return entered
    })
  } else if (givenFile !== undefined) entered = (await loadNewPassphrase(givenFile, of, context)).passphrase
  const passphrase = entered ?? randomBytes(RANDOM_BYTES).toString('base64url')
  return { passphrase, path: undefined, hasCopy: entered !== undefined }
}

/** Returns undefined if an encrypted file is of no use, because only setup can replace such a file. */
async function readStored(home: string, path: string, context: CommandContext): Promise<string | undefined> {
  try {
    const passphrase = await loadPresentPassphrase(path, `the keys in ${home}`, context)
    if (isTpmFile(path)) await requireOpensKeys(home, passphrase)
    return passphrase
  } catch (error) {
    if (!isTpmFile(path) || !isUnusable(error)) throw error
    context.warn(reasonOf(error))
    return undefined
  }
}

async function requireOpensKeys(home: string, passphrase: string): Promise<void> {
  const { path, purpose } = homeKeyFiles(home).network
  if (await pathExists(path)) await loadKey(path, purpose, async () => passphrase)
}

/** Encrypts the passphrase unless that is done, and deletes the plain file. A failure leaves that file. */
async function storeEncrypted(
  home: string,
  known: KnownPassphrase,
  context: CommandContext,
): Promise<StoredPassphrase> {
  const plain = passphrasePath(home, 'systemd')
  const path = plain + TPM_SUFFIX
  const key = homeKeyFiles(home).network.path
  if ((await pathExists(key)) && !isKeystore(await readFile(key)))
    throw new OfficeError('passphrase-missing', 'the keys are not encrypted; psephos keys protect does that')

  const isChanged = known.path !== path
  if (isChanged) {
    const encrypted = encryptWithTpm(known.passphrase)
    await requireOpensKeys(home, known.passphrase)
    if (!known.hasCopy) await requireCopy(known, context)

    const draft = `${path}.new`
    await replaceFile(draft, encrypted, 0o600)
    try {
      requireServiceReads(draft, known.passphrase)
    } finally {
      await rm(draft)
    }
    await replaceFile(path, encrypted, 0o600)
  }
  await setTpmFile(home, path)
  if (known.path === plain) await eraseFile(plain)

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
    ...(path === undefined
      ? ['The passphrase:', { verbatim: `  ${passphrase}` }]
      : [`It is in ${path}. Setup then deletes that file, and restarts the node.`]),
  )
  for (;;) {
    const question = 'Enter it from your copy, or nothing to do without the TPM: '
    const typed = normalisePassphrase(await context.terminal!.ask(question, 'hidden'))
    if (typed === passphrase) return
    if (typed === '')
      throw new OfficeError('passphrase-missing', 'you have entered no copy of the passphrase')
    context.warn('that is not the passphrase; correct your copy')
  }
}

/** Deletes a file, and overwrites its content unless another name leads to it. */
async function eraseFile(path: string): Promise<void> {
  const about = await lstat(path)
  if (!about.isFile() || about.nlink > 1) return rm(path)

  const file = await open(path, 'r+')
  try {
    // In this order, an interruption leaves no file with a wrong passphrase.
    await rm(path)
    await file.write(new Uint8Array(about.size))
    await file.sync()
  } finally {
    await file.close()
  }
}

/**
 * Reads passphrases and other secrets from a file, from standard input (`-`) or from a person at the
 * terminal. Arguments and environment variables are not supported, because other programs and users can see
 * them.
 */

import { stat } from 'node:fs/promises'
import { countWhere } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { shell } from '../../core/base/shell.ts'
import { unicodeText } from '../../core/base/unicode.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import {
  findPassphraseError,
  type KeyProtection,
  normalisePassphrase,
} from '../../node/keys/files/keystore.ts'
import { OfficeError, usageError } from '../office/base/error.ts'
import { readAtMost, readInput } from '../office/base/files/read-write.ts'
import type { CommandContext } from './context.ts'
import { PASSPHRASE_BYTES_MAX, SECRET_BYTES_MAX } from './limits.ts'
import { findCommandFile, loadCommand, runPassphraseCommand } from './passphrase-command.ts'
import { decryptWithTpm, isTpmFile } from './tpm.ts'
import { keysIn } from './wording.ts'

export interface ProtectionOptions {
  readonly passphraseFile?: string
  readonly unencrypted?: boolean
}

type Sources = Pick<CommandContext, 'stdin' | 'terminal' | 'warn'>

/**
 * Reads the passphrase that protects existing keys. `of` describes the keys in the prompt, such as `the keys
 * in ./home`. If there is neither a file nor a terminal, the error suggests the flag in `option`.
 */
export async function loadPresentPassphrase(
  file: string | undefined,
  of: string,
  sources: Sources,
  option?: string,
): Promise<string> {
  const passphrase = await loadPassphrase(`Passphrase of ${of}: `, file, of, sources, option)
  if (passphrase !== '') return passphrase
  throw new OfficeError('passphrase-missing', `${of}: ${file ?? 'the answer'} has no passphrase`)
}

/** Reads a new passphrase and checks its length. A person at the terminal types it twice. */
export async function loadNewPassphrase(
  file: string | undefined,
  of: string,
  context: Sources & Pick<CommandContext, 'scryptN'>,
  option?: string,
): Promise<KeyProtection> {
  const load = (question: string): Promise<string> => loadPassphrase(question, file, of, context, option)
  const passphrase = await load(`New passphrase of ${of}: `)
  if (file === undefined && (await load('The same again: ')) !== passphrase)
    throw new OfficeError('passphrase-invalid', 'the two passphrases differ; nothing was written')

  const fault = findPassphraseError(passphrase)
  if (fault !== undefined)
    throw new OfficeError('passphrase-invalid', `${file ?? 'what was typed'}: ${fault}; nothing was written`)
  return present({ passphrase, scryptN: context.scryptN })
}

/** Reads the passphrase from `file`, or else asks `question` at the terminal. */
async function loadPassphrase(
  question: string,
  file: string | undefined,
  of: string,
  sources: Sources,
  option = '--passphrase-file',
): Promise<string> {
  if (file !== undefined) return readPassphrase(file, sources)
  if (sources.terminal) return normalisePassphrase(await sources.terminal.ask(question, 'hidden'))
  throw new OfficeError(
    'passphrase-missing',
    `a passphrase is needed for ${of}: give ${option} FILE (- for standard input)`,
  )
}

/**
 * Gets the passphrase for the keys of a new home directory. Returns undefined only if the user has asked for
 * `--unencrypted`.
 */
export async function chooseProtection(
  { passphraseFile, unencrypted }: ProtectionOptions,
  context: Sources & Pick<CommandContext, 'scryptN'>,
  directory: string,
): Promise<KeyProtection | undefined> {
  if (unencrypted) {
    if (passphraseFile !== undefined) throw usageError('give --passphrase-file or --unencrypted, not both')
    context.warn(`the keys in ${directory} are unencrypted: anybody who can read the files has the keys`)
    return undefined
  }
  if (passphraseFile === undefined && context.terminal === undefined)
    throw usageError('give --passphrase-file FILE (- for stdin) to encrypt the new keys, or --unencrypted')
  return loadNewPassphrase(passphraseFile, keysIn(directory), context)
}

export function requireOneStdin(...files: readonly (string | undefined)[]): void {
  if (countWhere(files, (file) => file === '-') > 1)
    throw usageError('only one secret can come from standard input; give - once, and files for the others')
}

export async function readSecret(file: string, sources: Sources): Promise<string> {
  return (await readSecretText(file, SECRET_BYTES_MAX, sources)).trim()
}

async function readPassphrase(file: string, sources: Sources): Promise<string> {
  if (isTpmFile(file)) return decryptWithTpm(file)
  const commandFile = findCommandFile(file)
  if (commandFile !== undefined) {
    const { command, owner } = await loadCommand(commandFile)
    return runPassphraseCommand(command, owner)
  }

  const text = await readSecretText(file, PASSPHRASE_BYTES_MAX, sources)
  // Only warn if the passphrase file is world-readable. Users cannot always set the permissions of a file
  // that is mounted by a container or a service supervisor.
  const about = file === '-' || process.platform === 'win32' ? undefined : await stat(file).catch(ignoreError)
  if (about?.isFile() && (about.mode & 0o004) !== 0)
    sources.warn(
      shell`every user of this machine can read the passphrase; restrict it with chmod 600 ${file}`,
    )
  return normalisePassphrase(text)
}

/** Reads a text from a file, or from standard input (`-`). */
export async function readSecretText(file: string, bytesMax: number, { stdin }: Sources): Promise<string> {
  const bytes = await (file === '-' ? readAtMost(stdin, bytesMax) : readInput(file, bytesMax))
  if (bytes === undefined)
    throw new OfficeError('file-too-large', 'standard input is too long for a secret of one line')

  const decoded = unicodeText(bytes)
  if (decoded !== undefined) return decoded.text
  const source = file === '-' ? 'standard input' : file
  throw new OfficeError('file-unreadable', `${source} is not a text in UTF-8; save it in that encoding`)
}

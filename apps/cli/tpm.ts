/**
 * Encrypts a passphrase with this machine's TPM, by `systemd-creds` (systemd 250 or newer).
 *
 * The key depends on no measurement of the boot, so an update of firmware or kernel does not lock the node out.
 *
 * Remaining risks:
 * - Any system that boots on this machine can decrypt. A thief of the whole machine gets the passphrase.
 * - With `CONSTANT_PCR`, switching on a dynamic launch, such as Intel TXT, needs the passphrase again.
 * - A copy of a virtual machine may include its virtual TPM.
 */
import { spawnSync } from 'node:child_process'
import { accessNamedPath } from '../../node/home/owner.ts'
import { OfficeError } from '../office/base/error.ts'
import { TPM_WAIT_MS } from './limits.ts'

/** Ends the name of the encrypted file, after that of the plain one. */
export const TPM_SUFFIX = '.tpm'
/** The name of the units' credential, which is part of the encrypted text. */
const NAME = '--name=passphrase'
/** A PCR of the dynamic launch. It has the same value after each usual boot, and Linux cannot extend it. */
const CONSTANT_PCR = '22'

/** What systemd and the TPM's libraries report during a lockout. */
const LOCKED_OUT = /lockout|No locks available|0x0*921\b/i
export const LOCKOUT_CURE =
  'A TPM counts each power cut as a wrong guess. Wait until its lockout ends, or run tpm2_dictionarylockout --clear-lockout'

/** The TPM refuses all work for now, and its files are sound. */
export class TpmLockoutError extends OfficeError {}

export function isTpmFile(path: string): boolean {
  return path.endsWith(`.passphrase${TPM_SUFFIX}`)
}

/** Returns the content of an encrypted file. Fails unless the TPM decrypts it again. */
export function encryptWithTpm(passphrase: string): string {
  try {
    return encryptWithPcrs(passphrase, '')
  } catch {
    // systemd 252 encrypts without a PCR, but then refuses to decrypt: "TPM2 PCR bank invalid".
    return encryptWithPcrs(passphrase, CONSTANT_PCR)
  }
}

function encryptWithPcrs(passphrase: string, pcrs: string): string {
  const failure = 'this machine has no usable TPM'
  const encrypted = runAsRoot(
    ['systemd-creds', 'encrypt', NAME, '--with-key=tpm2', `--tpm2-pcrs=${pcrs}`, '-', '-'],
    failure,
    passphrase,
  )
  if (runAsRoot(['systemd-creds', 'decrypt', NAME, '-', '-'], failure, encrypted) === passphrase)
    return encrypted
  throw new OfficeError('passphrase-missing', `${failure}: it has decrypted another text`)
}

/** Returns the passphrase in an encrypted file. */
export function decryptWithTpm(path: string): Promise<string> {
  const failure = `this machine's TPM does not decrypt ${path}`
  return accessNamedPath(path, async () => runAsRoot(['systemd-creds', 'decrypt', NAME, path, '-'], failure))
}

/** Returns what a script prints as a service with these settings, in the folder of its credentials. */
export function runAsService(settings: readonly string[], script: string, failure: string): string {
  const properties = settings.map((setting) => `--property=${setting}`)
  const read = ['sh', '-c', `cd "$CREDENTIALS_DIRECTORY" && ${script}`]
  return runAsRoot(
    ['systemd-run', '--quiet', '--pipe', '--wait', '--collect', ...properties, ...read],
    failure,
  )
}

/** Returns a program's output. It blocks, so that no other code runs while root's rights are borrowed. */
function runAsRoot([program, ...words]: readonly string[], failure: string, input = ''): string {
  const { status, stdout, stderr, error } = spawnSync(program!, words, {
    input,
    encoding: 'utf8',
    timeout: TPM_WAIT_MS,
    // Root may be working with the group of the home's owner.
    gid: process.getgid?.(),
  })
  if (status === 0) return stdout
  if (LOCKED_OUT.test(stderr ?? ''))
    throw new TpmLockoutError('passphrase-missing', `this machine's TPM is locked out. ${LOCKOUT_CURE}`)

  const reason = stderr?.trim().split('\n').at(-1) || error?.message || `${program} ended with ${status}`
  throw new OfficeError('passphrase-missing', `${failure} (${reason})`, error)
}

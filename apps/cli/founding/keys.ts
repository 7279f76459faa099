/**
 * Implements `psephos keys create`, `protect` and `unprotect`. `create` makes a key for an administrator or
 * registrar. The other two set or remove the passphrase of such a key, or of a node's keys.
 */

import { readFile } from 'node:fs/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import type { Card, OfficeCard } from '../../../node/home/card.ts'
import { readPartialHome } from '../../../node/home/home.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { isKeystore, type KeyProtection } from '../../../node/keys/files/keystore.ts'
import {
  type ProtectedKeys,
  setHomeKeysPassphrase,
  setKeyFilePassphrase,
} from '../../../node/keys/files/protect-keys.ts'
import { usageError } from '../../office/base/error.ts'
import { requireFree } from '../../office/base/files/read-write.ts'
import { indent } from '../../office/base/format/text.ts'
import { cardFileOf, createOfficeKey } from '../../office/founding/officer-keys.ts'
import { fingerprintOfCards } from '../../office/founding/reply.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import {
  chooseProtection,
  loadNewPassphrase,
  type ProtectionOptions,
  requireOneStdin,
} from '../passphrase.ts'
import { homePassphrase, updatePassphrase } from '../setup/stored-passphrase.ts'
import { keysIn } from '../wording.ts'
import { readCard } from './genesis.ts'

export interface KeysCreateOptions extends ProtectionOptions {
  readonly office: OfficeCard['office']
  readonly name: string
  readonly out: string
}

export async function runKeysCreate(options: KeysCreateOptions, context: CommandContext): Promise<void> {
  const { office, name, out } = options
  const cardFile = cardFileOf(out)
  const existing = await loadSameCard(options, context)
  if (existing === undefined) for (const path of [out, cardFile]) await requireFree(path)
  const card =
    existing ?? (await createOfficeKey(out, { office, name }, await chooseProtection(options, context, out)))

  const check = fingerprintOfCards([card])
  const keyText =
    `The key of the ${office} ${name} is in ${out}. ` +
    `Send their card, ${cardFile}, to the founder who makes the genesis file`
  context.say(
    atTerminal(`${keyText}.`),
    inPipe(`${keyText}:`, '', { verbatim: JSON.stringify(card, null, 2) }),
    '',
    'If the network is already running, send the card to its institutions. They call you for this fingerprint:',
    `  ${check}`,
  )
  context.end({
    key: out,
    card,
    cardFile,
    check,
    encrypted: !options.unencrypted,
    changed: !existing,
  })
}

/** Returns the card that an earlier run with these options has made, if its key opens. */
async function loadSameCard(options: KeysCreateOptions, context: CommandContext): Promise<Card | undefined> {
  const { office, name, out, unencrypted = false } = options
  const card = await readCard(cardFileOf(out)).catch(ignoreError)
  const file = card && (await readFile(out).catch(ignoreError))
  if (!file || card.office !== office || card.name !== name || isKeystore(file) === unencrypted)
    return undefined
  const key = await loadKey(out, office, context.passphrase(out))
  return toHex(publicKeyOf(key)) === card.publicKey ? card : undefined
}

export interface KeysOptions extends PromptOptions {
  readonly home?: string
  readonly key?: string
  readonly office?: 'administrator' | 'registrar'
}

export async function runKeysProtect(
  options: KeysOptions & { readonly newPassphraseFile?: string },
  context: CommandContext,
): Promise<void> {
  const name = requireKeysLabel(options)
  const { home, newPassphraseFile } = options
  requireOneStdin(options.passphraseFile, newPassphraseFile)
  // Check the home directory first, so that the user does not type a passphrase only to get an error.
  if (home !== undefined) await readPartialHome(home)

  const protection = await loadNewPassphrase(newPassphraseFile, name, context, '--new-passphrase-file')
  const { changed, unchanged } = await changePassphrase(options, protection, context)
  context.say(
    changed.length === 0
      ? 'Nothing to do: all keys already have this passphrase.'
      : `Encrypted with the new passphrase:\n${indent(changed.join('\n'))}\n` +
          'Earlier copies of these keys, for example in backups, did not change.',
  )
  if (home !== undefined) await updatePassphrase(home, protection.passphrase, context)
  context.end({ encrypted: true, changed, unchanged })
}

export async function runKeysUnprotect(options: KeysOptions, context: CommandContext): Promise<void> {
  const name = requireKeysLabel(options)
  const { changed, unchanged } = await changePassphrase(options, undefined, context)
  context.warn(`anybody who can read the files can now use ${name}; psephos keys protect encrypts them`)
  context.say(
    changed.length === 0
      ? 'Nothing to do: no key is encrypted.'
      : `Decrypted. Anybody who can read these files has the keys:\n${indent(changed.join('\n'))}`,
  )
  context.end({ encrypted: false, changed, unchanged })
}

function changePassphrase(
  options: KeysOptions,
  protection: KeyProtection | undefined,
  context: CommandContext,
): Promise<ProtectedKeys> {
  const { home, key, office } = options
  if (home !== undefined)
    return setHomeKeysPassphrase(home, protection, homePassphrase({ ...options, home }, context))
  return setKeyFilePassphrase(key!, office!, protection, context.passphrase(key!))
}

/** Returns a label for the keys that the options select. Fails if the options are missing or ambiguous. */
function requireKeysLabel({ home, key, office }: KeysOptions): string {
  if (home !== undefined && key === undefined && office === undefined) return keysIn(home)
  if (key !== undefined && office !== undefined && home === undefined) return key
  throw usageError('name the keys: --home DIR, or --key FILE with --office administrator or registrar')
}

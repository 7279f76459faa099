/** `psephos trustee init`, `backup` and `restore`: create, back up and restore a trustee's keys. */

import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { shell } from '../../../core/base/shell.ts'
import type { TrusteeCard } from '../../../node/home/card.ts'
import { loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import type { KeyProtection } from '../../../node/keys/files/keystore.ts'
import { decodeTrusteeBackup, decryptTrusteeBackup } from '../../../node/keys/files/trustee-backup.ts'
import { MAX_KEY_FILE_BYTES } from '../../../node/keys/limits.ts'
import { decodeTrusteeRoots, formatMonth } from '../../../node/keys/trustee-months.ts'
import { OfficeError, ofFile, usageError } from '../../office/base/error.ts'
import { readInput, writeNewFile } from '../../office/base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../../office/base/limits.ts'
import { giveCheckpoint, presentIdLines } from '../../office/founding/checkpoint.ts'
import { readTrust } from '../../office/network/connection.ts'
import {
  backupTrustee,
  createTrusteeHome,
  planRestore,
  type RestoreTarget,
  requirePassphraseOf,
  restoreTrustee,
} from '../../office/trustee/trustee-home.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { atTerminal, inPipe, type OutputPassage } from '../layout/layout.ts'
import {
  chooseProtection,
  loadNewPassphrase,
  loadPresentPassphrase,
  type ProtectionOptions,
  requireOneStdin,
} from '../passphrase.ts'
import { askYesOrNo } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import { homePassphrase } from '../setup/stored-passphrase.ts'

const FILE_OPTION = '--backup-passphrase-file'

export interface TrusteeInitOptions extends ProtectionOptions {
  readonly home: string
  readonly name: string
  readonly genesis: string
  readonly checkpoint?: string
  readonly peer?: readonly string[]
}

export async function runInit(options: TrusteeInitOptions, context: CommandContext): Promise<void> {
  const { name, home: directory, peer: peers = [] } = options
  const genesisFile = await readInput(options.genesis, GENESIS_BYTES_MAX)
  const trust = await readTrust(options.genesis, options.checkpoint)
  const protection = await chooseProtection(options, context, directory)
  const { home, card } = await createTrusteeHome(directory, { genesisFile, name, peers }, protection)
  await giveCheckpoint(directory, trust)

  const network = toHex(home.networkId)
  context.say(
    `The home of the trustee ${name} is ${directory} (network id ${network}).`,
    ...presentIdLines(trust),
    '',
    ...cardLines(card),
    '',
    atTerminal('While psephos trustee run is running, the trustee works for all elections that name it.'),
    'Make a backup before the first election, because a lost seed cannot be made again:',
    shell`  psephos trustee backup --home ${directory} --out FILE`,
    inPipe(
      'Then run the trustee. It works for all elections that name it:',
      shell`  psephos trustee run --home ${directory}`,
    ),
  )
  context.end({ home: directory, network, card, encrypted: protection !== undefined })
}

function cardLines(card: TrusteeCard): readonly OutputPassage[] {
  return [
    'Its card, which the administrator puts into the "trustees" of a draft (also in card.json):',
    { verbatim: `  ${JSON.stringify(card)}` },
  ]
}

export interface BackupOptions extends PromptOptions {
  readonly home: string
  readonly out: string
  readonly backupPassphraseFile?: string
}

export async function runBackup(options: BackupOptions, context: CommandContext): Promise<void> {
  const { passphraseFile, backupPassphraseFile, out } = options
  requireOneStdin(passphraseFile, backupPassphraseFile)
  const home = await loadHomeWithKeys(options.home, homePassphrase(options, context))
  const protection = await loadNewPassphrase(backupPassphraseFile, 'the backup', context, FILE_OPTION)
  const { file, card } = await backupTrustee(home, protection)
  await writeNewFile(out, file, 0o600)

  const network = toHex(home.networkId)
  const firstMonth = home.keys.trusteeMonths && formatMonth(home.keys.trusteeMonths.month)
  context.warn(
    'use the backup only after this machine has stopped for good: ' +
      'two machines must never run the same trustee',
  )
  sayAdvice(
    context,
    `The trustee ${card.name} is backed up in ${out} (network id ${network}).`,
    firstMonth === undefined
      ? 'The backup opens its shares of all elections. To be able to destroy future shares, see ' +
          'psephos trustee month-keys --help.'
      : `The backup opens its shares of all elections that close from ${firstMonth} on, and any shares ` +
          'that it made without month keys.',
    'Keep its passphrase in another place: anybody who has both has the keys of the trustee.',
    'To bring it to another machine, once this one has stopped for good:',
    shell`  psephos trustee restore ${out} --home DIR --genesis FILE --old-is-stopped`,
  )
  context.end({ backup: out, network, card, firstMonth })
}

export interface RestoreOptions extends ProtectionOptions {
  readonly home: string
  readonly genesis?: string
  readonly checkpoint?: string
  readonly peer?: readonly string[]
  readonly backupPassphraseFile?: string
  readonly oldIsStopped?: boolean
}

/**
 * Restores a trustee from a backup, into a new home directory or into one that has no trustee yet. All checks
 * that are possible without a passphrase are done before the first prompt.
 */
export async function runRestore(
  file: string,
  options: RestoreOptions,
  context: CommandContext,
): Promise<void> {
  const { home, genesis, peer: peers = [], passphraseFile, backupPassphraseFile } = options
  requireOneStdin(passphraseFile, backupPassphraseFile)
  const backup = ofFile(file, decodeTrusteeBackup(await readInput(file, MAX_KEY_FILE_BYTES)))
  const genesisFile = genesis === undefined ? undefined : await readInput(genesis, GENESIS_BYTES_MAX)
  const target = await planRestore(home, backup, genesisFile)
  const trust = genesis === undefined ? undefined : await readTrust(genesis, options.checkpoint)

  // A person must confirm that the old trustee is stopped, because no program can check it.
  context.warn(
    'stop the trustee on its old machine for good before it starts here: ' +
      `two machines with one seed contradict each other (trustee ${backup.name}, ${backup.publicKey})`,
  )
  const { terminal } = context
  if (
    !options.oldIsStopped &&
    !(terminal && (await askYesOrNo(terminal, 'Is the old trustee stopped for good?')))
  )
    throw new OfficeError(
      'old-not-stopped',
      `nothing was restored; stop the old trustee for good, then repeat the command${terminal ? '' : ' with --old-is-stopped'}`,
    )

  const passphrase = await loadPresentPassphrase(
    backupPassphraseFile,
    `the backup ${file}`,
    context,
    FILE_OPTION,
  )
  const keys = decodeTrusteeRoots(ofFile(file, await decryptTrusteeBackup(backup, passphrase)))
  const protection = await chooseSeedProtection(target, options, context)
  const card = await restoreTrustee(target, { name: backup.name, ...keys, peers }, protection)
  if (trust !== undefined) await giveCheckpoint(home, trust)

  const { network, firstMonth } = backup
  context.say(
    `The trustee ${card.name} is now in ${home}.`,
    firstMonth === undefined
      ? 'The backup has no month keys. If the trustee got some later, restore a newer backup instead.'
      : `It has the month keys from ${firstMonth} on. If it had forgotten later months, forget them again.`,
    '',
    ...cardLines(card),
  )
  context.end({ home, network, card, encrypted: protection !== undefined, firstMonth })
}

/**
 * Chooses how a restored seed is encrypted. In a home with encrypted keys, the seed gets the same passphrase
 * as those keys.
 */
async function chooseSeedProtection(
  target: RestoreTarget,
  options: RestoreOptions,
  context: CommandContext,
): Promise<KeyProtection | undefined> {
  const { directory } = target
  if (target.kind === 'new' || !target.isEncrypted) return chooseProtection(options, context, directory)
  if (options.unencrypted)
    throw usageError(`the keys in ${directory} are encrypted, so the seed must be too: drop --unencrypted`)
  const passphrase = await homePassphrase(options, context)()
  await requirePassphraseOf(directory, passphrase)
  return present({ passphrase, scryptN: context.scryptN })
}

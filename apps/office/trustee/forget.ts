/**
 * Gives a trustee month keys, and destroys old ones (docs/guides/forgetting.md). Each step is durable before
 * the next begins. After a kill the home has all keys that it needs, and the same command finishes the work.
 *
 *     month keys   1. store a new key as not backed up   2. back it up   3. store it as backed up
 *     forgetting   1. back up the later key   2. begin the record   3. store the key   4. complete the record
 *
 * The first order ensures that a retry backs up the same random key. A backup of another one would look good,
 * but open nothing.
 */
import { open, stat, unlink } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { PRIVATE_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import type { TrusteeCard } from '../../../node/home/card.ts'
import { dataPaths, homeKeyFiles, readHome } from '../../../node/home/home.ts'
import { deleteTemporaryKeyFiles, withKeyFilesLock } from '../../../node/home/key-lock.ts'
import { accessNamedPath } from '../../../node/home/owner.ts'
import { type Home, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import {
  encodeKeyFile,
  memoizePassphraseProvider,
  type PassphraseProvider,
} from '../../../node/keys/files/key-files.ts'
import { decodeKeystore, type KeyProtection } from '../../../node/keys/files/keystore.ts'
import { decodeTrusteeBackup, decryptTrusteeBackup } from '../../../node/keys/files/trustee-backup.ts'
import {
  type ForgettingRecord,
  keyForgettingRecordPath,
  savePendingForgettingRecord,
  settlePendingForgettingRecords,
} from '../../../node/keys/files/trustee-forgotten.ts'
import { MAX_KEY_FILE_BYTES } from '../../../node/keys/limits.ts'
import { readKeyFile } from '../../../node/keys/private-file.ts'
import {
  deriveMonthKey,
  encodeTrusteeRoots,
  formatMonth,
  type MonthKey,
  timeToMonthNumber,
} from '../../../node/keys/trustee-months.ts'
import { NodeError } from '../../../node/system/error.ts'
import { replaceFileAtomically, syncDirectory } from '../../../node/system/files/durable-writes.ts'
import { toAdvisedError } from '../../../node/system/process/lifetime.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import type { ChainDatabase } from '../../../storage/types.ts'
import { readInput, requireFree, writeNewFile } from '../base/files/read-write.ts'
import type { ForgetPlan, ShareOutcome } from './forget-plan.ts'
import { backupTrustee, requireSeed } from './trustee-home.ts'

/** A trustee's home that no other process uses. */
export interface StoppedHome {
  readonly home: Home
  readonly database: ChainDatabase
  /** Replaces the month key in the key file, which keeps its passphrase. */
  readonly store: (months: MonthKey) => Promise<void>
}

/** Where the new backup goes, and its passphrase. */
export interface BackupTarget {
  readonly out: string
  readonly protection: KeyProtection
}

/**
 * Locks a trustee's home, opens its keys, tidies up after a killed command, and runs `use`. Fails with
 * `home-in-use` while a node or trustee runs there, because that process would go on with its old keys.
 */
export async function withStoppedHome<T>(
  directory: string,
  ask: PassphraseProvider,
  use: (stopped: StoppedHome) => Promise<T>,
): Promise<T> {
  await readHome(directory)
  return withKeyFilesLock(directory, async () => {
    const database = await openChainDatabase(dataPaths(directory).database).catch((cause: unknown) => {
      const error = toAdvisedError(cause)
      if (error.code !== 'home-in-use') throw error
      throw new NodeError(
        error.code,
        `a node or trustee runs in ${directory}, and would go on with its old keys: stop it first. ` +
          'While a validator is stopped, the network has one vote less',
        cause,
      )
    })
    try {
      const askOnce = memoizePassphraseProvider(ask)
      const home = await loadHomeWithKeys(directory, askOnce)
      const seed = requireSeed(home)
      const { path, purpose } = homeKeyFiles(directory).trusteeSeed
      const keystore = decodeKeystore(await readKeyFile(path))
      const protection = keystore.ok
        ? { passphrase: await askOnce(), scryptN: keystore.value.kdf.n }
        : undefined

      await deleteTemporaryKeyFiles(directory)
      if (home.keys.trusteeMonths)
        await settlePendingForgettingRecords(directory, home.keys.trusteeMonths.month)

      const store = async (months: MonthKey): Promise<void> =>
        replaceFileAtomically(
          path,
          await encodeKeyFile(encodeTrusteeRoots({ seed, months }), purpose, protection),
          0o600,
        )
      return await use({ home, database, store })
    } finally {
      await database.close()
    }
  })
}

/** Gives the trustee a month key unless it has one, and backs it up. */
export async function beginMonthKeys(
  { home, store }: StoppedHome,
  target: BackupTarget,
): Promise<{ readonly card: TrusteeCard; readonly months: MonthKey }> {
  let months = home.keys.trusteeMonths
  if (months === undefined) {
    await requireFree(target.out)
    // Begin with the network's first month, so that a wrong clock shuts out no election.
    months = {
      month: timeToMonthNumber(home.genesis.time),
      key: systemRandom(PRIVATE_KEY_BYTES),
      isBackedUp: false,
    }
    await store(months)
  }

  const backedUp = { ...months, isBackedUp: true }
  const card = await accessNamedPath(target.out, () => saveBackup(home, backedUp, target))
  if (!months.isBackedUp) await store(backedUp)
  return { card, months: backedUp }
}

/** Carries out a plan that has no obstacles, and returns its record. */
export async function forget(
  { home, store }: StoppedHome,
  plan: ForgetPlan,
  target: BackupTarget,
  now: number,
): Promise<ForgettingRecord> {
  const { directory, keys } = home
  const key = keys.trusteeMonths && deriveMonthKey(keys.trusteeMonths, plan.before)
  assert(key !== undefined && plan.obstacles.length === 0, 'the plan is for this key, and is allowed')

  const months = { month: plan.before, key, isBackedUp: true }
  const { name, publicKey } = await accessNamedPath(target.out, () => saveBackup(home, months, target))

  const before = formatMonth(plan.before)
  const named = (wanted: ShareOutcome): ForgettingRecord['forgotten'] =>
    plan.elections
      .filter(({ fate, month }) => fate === wanted && month < before)
      .map(({ uuid, name, status, month }) => ({ uuid, name, status, month }))
  const record: ForgettingRecord = {
    version: 1,
    network: toHex(home.networkId),
    trustee: { name, publicKey },
    from: formatMonth(plan.from),
    before,
    at: isoTime(now),
    height: plan.height,
    backup: resolve(target.out),
    forgotten: named('forgotten'),
    keptBySeed: named('seed'),
    givenUp: plan.givenUp,
  }

  await savePendingForgettingRecord(directory, record)
  await store(months)
  await settlePendingForgettingRecords(directory, plan.before)
  return record
}

/**
 * Writes a backup with this month key durably, and reads it back. Accepts what a killed command has left at
 * the place: the same backup, or an empty file. Uses no temporary file, which would be a hidden copy.
 */
async function saveBackup(home: Home, months: MonthKey, target: BackupTarget): Promise<TrusteeCard> {
  const { out, protection } = target
  const secret = encodeTrusteeRoots({ seed: requireSeed(home), months })
  const keys = { ...home.keys, trusteeMonths: months }
  const { file, card } = await backupTrustee({ ...home, keys }, protection)

  const existing = await stat(out).catch(ignoreError)
  if (existing?.isFile() && (await holdsSecret(target, secret))) {
    await using handle = await open(out, 'r+')
    await handle.sync()
    await syncDirectory(dirname(out))
    return card
  }

  if (existing?.isFile() && existing.size === 0) await unlink(out)
  await writeNewFile(out, file, 0o600)
  if (await holdsSecret(target, secret)) return card
  throw new NodeError('backup-invalid', `${out} cannot be read back: write the backup to another disk`)
}

async function holdsSecret({ out, protection }: BackupTarget, secret: Uint8Array): Promise<boolean> {
  const backup = decodeTrusteeBackup(await readInput(out, MAX_KEY_FILE_BYTES).catch(() => new Uint8Array(0)))
  const opened = backup.ok ? await decryptTrusteeBackup(backup.value, protection.passphrase) : backup
  return opened.ok && equalBytes(opened.value, secret)
}

/** Returns the JSON fields for the note that a trustee keeps of its forgetting, and for the note's path. */
export function forgettingFields(
  record: ForgettingRecord | undefined,
  home: string,
): { readonly record: ForgettingRecord | undefined; readonly recordFile: string | undefined } {
  return { record, recordFile: record && keyForgettingRecordPath(home, record.before) }
}

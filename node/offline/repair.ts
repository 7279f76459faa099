/**
 * Implements `psephos repair`: checks a home, plans its recovery, and carries out the plan. A repair deletes
 * no data. The database's lock keeps a daemon from running in the home, so the plan that the operator has
 * seen is still true when it is carried out. Only a damaged database is unlocked earlier, for its recovery.
 */

import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '../../core/base/assert.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { copyAside, moveAside, removeRecursively, systemFiles } from '../../storage/files.ts'
import { saveLastSigned } from '../../storage/last-signed.ts'
import {
  openLevelDatabase,
  repairLevelDatabase,
  requireDatabaseUnlocked,
} from '../../storage/level-database.ts'
import { saveWal } from '../../storage/wal.ts'
import { SILENCE } from '../chain/validators/wal-record.ts'
import { type ConsentWait, OperatorConsent } from '../home/consent.ts'
import { dataPaths, pathExists, readHome } from '../home/home.ts'
import { markHomeRestored, unmarkHomeRestored } from '../home/marks.ts'
import { loadHomeNote, removeHomeNote, saveHomeNote } from '../home/notes.ts'
import { memoizePassphraseProvider, type PassphraseProvider } from '../keys/files/key-files.ts'
import { canOthersFormQuorum } from '../safety/signing-recovery.ts'
import { DECRYPTED_PATH, openDecryptionRecords } from '../safety/trustee-decryptions.ts'
import { NodeError } from '../system/error.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import { rethrowAsNodeError } from '../system/process/lifetime.ts'
import { buildRepairAdvice, type RepairAdvice, type RepairContext } from './advice.ts'
import type { OnHeight } from './check-chain.ts'
import { checkDatabase } from './check-data.ts'
import { inspectHomeFiles } from './check-files.ts'
import { type CheckedHome, checkHome } from './check-home.ts'
import { matchesBackup } from './compare-backup.ts'
import { loadBackupManifest } from './manifest.ts'
import { needsBackup, planRepair, type RepairChoices, type RepairPlan, type RepairStep } from './plan.ts'
import { gatherRepairContext, type RepairContextOptions } from './repair-context.ts'
import { loadReplacementFiles, type ReplacementFiles } from './replacement-files.ts'

export interface RepairOptions
  extends Pick<RepairContextOptions, 'home' | 'peers' | 'now' | 'onAsk' | 'passphraseOption'> {
  readonly choices: RepairChoices
  /** The name of the block that the operator confirms. */
  readonly confirmBlock?: string | undefined
  readonly ask: PassphraseProvider
  /** Whether to open encrypted keys even if the plan does not depend on them. */
  readonly opensKeys: boolean
  readonly onHeight?: OnHeight
}

/** The context and the plan of a repair. The caller must call `close`, which unlocks the database. */
export interface Repair {
  readonly context: RepairContext
  readonly plan: RepairPlan
  readonly advice: RepairAdvice
  /** Whether encrypted keys were not opened. */
  readonly isLocked: boolean
  /** Carries out the plan. Returns the paths of the files that were set aside, or why it changed nothing. */
  carryOut(): Promise<{ readonly setAside: readonly string[] } | { readonly refusal: RepairAdvice }>
  close(): Promise<void>
}

/** Returns the wait of a running validator for a consent, or undefined if no node waits in this home. */
export async function loadPendingConsentRequest(home: string): Promise<ConsentWait | undefined> {
  const wait = await new OperatorConsent(home).loadRequest()
  if (wait === undefined) return undefined

  try {
    await (await openLevelDatabase(dataPaths(home).database)).close()
    return undefined
  } catch (error) {
    return hasErrorCode(error, 'locked') ? wait : rethrowAsNodeError(error)
  }
}

/** Throws `other-block` unless the operator has named the home's last block. */
export function requireNamedLastBlock(confirmed: string, last: string | undefined): void {
  if (confirmed === last) return
  const detail = `the last block of this home is ${last ?? 'unknown'}, not ${confirmed}: compare again`
  throw new NodeError('other-block', detail)
}

/** Checks a home and plans. Rejects with a `NodeError`, such as `home-in-use` if a daemon is running. */
export function prepareRepair(options: RepairOptions): Promise<Repair> {
  return draftRepair({ ...options, ask: memoizePassphraseProvider(options.ask) }).catch((error: unknown) => {
    const isRunning = hasErrorCode(error, 'locked')
    if (!isRunning || options.confirmBlock === undefined) return rethrowAsNodeError(error)
    throw new NodeError('not-waiting', 'the running node needs no confirmation now: see psephos status')
  })
}

async function draftRepair(options: RepairOptions): Promise<Repair> {
  const { home, choices, confirmBlock, ask, onHeight } = options
  const files = await inspectHomeFiles(home)
  // A home without a network has nothing to repair, and this reader says so.
  if (files.trust === undefined && !files.faults.some(needsBackup)) await readHome(home)

  const needsKey = files.hasValidatorKey && files.validators.length === 0 && files.faults.length === 0
  const checked = await checkHome(home, { ask: options.opensKeys || needsKey ? ask : undefined, onHeight })
  try {
    const judged = await dropSharedGenesisFault(checked, choices.backup)
    const context = await gatherRepairContext(judged, { ...options, asksEveryNode: true })

    if (confirmBlock !== undefined && canOthersFormQuorum(context.members.count))
      throw new NodeError('not-waiting', 'start the node first: it must hear the other validators')
    if (confirmBlock !== undefined) requireNamedLastBlock(confirmBlock, context.block)

    const giveUpAfter = confirmBlock === undefined ? undefined : checked.chain.height
    let plan = planRepair(context, { ...choices, giveUpAfter })
    const paths = plan.ok ? plan.steps.flatMap((step) => (step.act === 'take-file' ? [step.path] : [])) : []
    let replacements: ReplacementFiles | undefined
    if (paths.length > 0) {
      assert(choices.backup !== undefined, 'a plan takes files only from a named backup')
      const { state } = checked.chain
      replacements = await loadReplacementFiles({ home, backup: choices.backup, state }, paths, ask)
      const steps = [...replacements.files.keys()].map((path) => ({ act: 'take-file', path }) as const)
      plan = plan.ok ? { ...plan, steps } : plan
    }

    const advice = buildRepairAdvice(plan, context)
    return {
      context,
      plan,
      advice: { ...advice, lines: [...advice.lines, ...(replacements?.lines ?? [])] },
      isLocked: checked.files.isLocked,
      carryOut: () =>
        executeRepairPlan(plan, { ...options, checked, context, replacements }).catch(rethrowAsNodeError),
      close: checked.chain.close,
    }
  } catch (error) {
    await checked.chain.close().catch(() => undefined)
    throw error
  }
}

/** Clears the genesis file of blame for a database of another network, if the backup has the same file. */
async function dropSharedGenesisFault(
  checked: CheckedHome,
  backup: string | undefined,
): Promise<CheckedHome> {
  const { directory, chain, findings } = checked
  if (!chain.isForeign || backup === undefined) return checked
  if (!(await matchesBackup(directory, await loadBackupManifest(backup), 'genesis.json'))) return checked
  const faults = findings.faults.filter(({ path }) => path !== 'genesis.json')
  return { ...checked, findings: { ...findings, faults } }
}

interface Work extends RepairOptions {
  readonly checked: CheckedHome
  readonly context: RepairContext
  readonly replacements: ReplacementFiles | undefined
}

async function executeRepairPlan(plan: RepairPlan, work: Work): ReturnType<Repair['carryOut']> {
  assert(plan.ok, 'only a plan that can be carried out is')
  const { home, now, context } = work
  if (work.checked.chain.isUnlocked) await requireDatabaseUnlocked(dataPaths(home).database)

  const trial = plan.steps.find((step) => step.act === 'try-on-copy')
  if (trial !== undefined && (await tryRepairOnCopy(work)) < trial.height)
    return { refusal: buildRepairAdvice({ ok: false, obstacle: 'only-copy' }, context) }

  const suffix = `.set-aside-${isoTime(now).replaceAll(/[:.]/g, '-')}`
  const setAside: string[] = []
  const keepAside: KeepAside = async (path, how) => {
    if (!(await pathExists(path))) return
    await how(path, `${path}${suffix}`)
    setAside.push(`${path}${suffix}`)
  }
  for (const step of plan.steps) await executeRepairStep(step, keepAside, work)

  if (plan.next === 'start') await removeHomeNote(home, 'damage')
  const note = await loadHomeNote(home, 'backup')
  // The damage that the last backup has found is gone.
  if (plan.next === 'start' && note?.failed?.isDamage)
    await saveHomeNote(home, 'backup', { ...note, failed: undefined })
  return { setAside }
}

/** Copies or moves a file to a name with the date, if it exists. */
type KeepAside = (path: string, how: typeof copyAside) => Promise<void>

async function executeRepairStep(step: RepairStep, keepAside: KeepAside, work: Work): Promise<void> {
  const { home, now, checked, context, replacements } = work
  const paths = dataPaths(home)
  switch (step.act) {
    case 'take-file': {
      const bytes = replacements?.files.get(step.path)
      assert(bytes !== undefined, 'the files of the plan were loaded')

      const path = join(home, step.path)
      await keepAside(path, copyAside)
      await systemFiles.prepare(path)
      return replaceFileAtomically(path, bytes, PUBLIC_FILES.test(step.path) ? 0o644 : 0o600)
    }
    case 'forget-record': {
      // Mark the trustee before the record goes, so that a crash leaves no gap without a mark.
      const [path, decryptions] = [join(home, step.path), openDecryptionRecords(home)]
      const isMainLost = context.faults.some((fault) => fault.path === DECRYPTED_PATH)
      if (step.path === DECRYPTED_PATH) {
        await keepAside(path, copyAside)
        return decryptions.resetAsRestored(now)
      }
      if (step.isLasting && !isMainLost) await decryptions.markRestored(now)
      return keepAside(path, moveAside)
    }
    case 'write-record':
      await keepAside(paths.lastSigned, copyAside)
      return saveLastSigned(paths.lastSigned, step.recorded)
    case 'bar':
      // Write the last-signed record before the WAL. If the process crashes in between, only one of the
      // two is written, and the record protects against double signing better than the WAL does.
      await keepAside(paths.lastSigned, copyAside)
      await saveLastSigned(paths.lastSigned, step.recorded)
      await keepAside(paths.journal, copyAside)
      await saveWal(paths.journal, step.recorded.slot.height, step.isSilent ? [SILENCE] : [])
      return unmarkHomeRestored(paths)
    case 'ask-others':
      // The trustee's records may be as old as the guards.
      if (context.isKeyInUse) await openDecryptionRecords(home).markRestored(now)
      await markHomeRestored(paths, 'Repaired. It is not known what this validator signed last.')
      for (const guard of ['journal', 'lastSigned'] as const)
        if (context.guards?.[guard].is === 'damaged') await keepAside(paths[guard], moveAside)
      return
    case 'try-on-copy':
      // `executeRepairPlan` has done this before all other steps.
      return
    case 'leave-chain':
    case 'mend-database':
      await checked.chain.close()
      // Treat an empty chain as a failed recovery, so that the old files are kept under another name.
      if (step.act === 'leave-chain' || (await repairAndCheckDatabase(paths.database, work)) === 0)
        await keepAside(paths.database, moveAside)
  }
}

const PUBLIC_FILES = /^(?:node\.yaml|peer-id|(?:genesis|checkpoint|card)\.json)$/

/** Recovers a copy of the database, because LevelDB's recovery drops unreadable data. Returns its height. */
async function tryRepairOnCopy(work: Work): Promise<number> {
  const path = dataPaths(work.home).database
  const copy = `${path}.trial`

  // Close first, because LevelDB may be rewriting its files.
  await work.checked.chain.close()

  await removeRecursively(copy)
  try {
    await cp(path, copy, { recursive: true, dereference: true })
    return await repairAndCheckDatabase(copy, work)
  } finally {
    await removeRecursively(copy)
  }
}

/** Recovers a database, and returns the height of its chain; 0 if the chain is not complete. */
async function repairAndCheckDatabase(path: string, { checked, onHeight }: Work): Promise<number> {
  try {
    await repairLevelDatabase(path)
  } catch {
    return 0
  }

  const { trust } = checked.files
  assert(trust !== undefined, 'only a home with a genesis file has a damaged database')
  const { height, count, close } = await checkDatabase(path, trust, onHeight)
  await close()
  return count === 0 ? height : 0
}

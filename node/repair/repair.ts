/**
 * Implements `psephos repair`: checks a home's database, journal and last-signed record, plans their repair,
 * and carries out the plan. A repair deletes no data and never forgets what the validator signed. The
 * database's lock keeps a daemon from running in the home during the repair. If the database cannot be
 * opened, there is no lock, but then no daemon can start either.
 */

import { cp, rm } from 'node:fs/promises'
import { quorum } from '../../consensus/index.ts'
import { assert, equalBytes } from '../../core/base/index.ts'
import { publicKeyOf } from '../../core/crypto/index.ts'
import {
  copyAside,
  type Database,
  mendLevelDatabase,
  moveAside,
  openLevelDatabase,
  saveJournal,
  saveLastSigned,
} from '../../storage/index.ts'
import { SILENCE } from '../agreement/journal-record.ts'
import { openStoredChain } from '../chain/migration.ts'
import { NodeError } from '../error.ts'
import { type DataPaths, dataPaths, exists, type Home } from '../home/home.ts'
import { throwNodeError } from '../lifetime.ts'
import { damageOf, type StoredSets, storedSets, type Thorough } from './check-chain.ts'
import { type HomeFindings, lookAtDatabase, lookAtGuards } from './findings.ts'
import { type Plan, planFirst, planRepair, type RepairStep } from './plan.ts'
import { canGoFirst } from './recovery.ts'
import { isRestored, markFirst, unmarkRestored } from './restored-home.ts'
import type { Signatory } from './signed-slots.ts'

export interface RepairOptions {
  readonly home: Home
  readonly isAlone: boolean
  readonly isFirst?: boolean
  /** Whether the operator confirms that another node has the chain. */
  readonly canFetch?: boolean
  readonly signedUpTo: number | undefined
  readonly thorough?: Thorough
  /** The current time in milliseconds since 1970. It goes into the names of files that are set aside. */
  readonly now: number
}

/** The findings and the plan of a repair. The caller must call `close`, which unlocks the database. */
export interface Repair {
  readonly findings: HomeFindings
  readonly plan: Plan
  /** Carries out the plan and returns the paths of the files that were set aside. */
  carryOut(): Promise<readonly string[]>
  close(): Promise<void>
}

/**
 * Checks a home without changing it. Rejects with a `NodeError`, such as `home-in-use` if a daemon is
 * running.
 */
export function openRepair(options: RepairOptions): Promise<Repair> {
  return look(options).catch(throwNodeError)
}

async function look(options: RepairOptions): Promise<Repair> {
  const { home, isAlone, isFirst, canFetch, signedUpTo, thorough } = options
  const paths = dataPaths(home.directory)
  const { finding, database } = await lookAtDatabase(paths.database, home, thorough)
  try {
    // A restored home has no journal or last-signed record to check. Its node will ask the other validators
    // for their heights, unless the operator passes `--signed-up-to` or `--alone`.
    const isMarked = await isRestored(paths)
    const doesAsk = isMarked && signedUpTo === undefined && !isAlone
    const store = database && (await openStoredChain(database, home.networkId))
    const sets = store && (await storedSets(store, home))
    const signatory = doesAsk ? undefined : signatoryOf(home, sets)
    const guards = signatory && (await lookAtGuards(paths, signatory))
    const n = (sets?.genesisAt((store?.height() ?? 0) + 1) ?? home.genesis).validators.length
    const canOthersGoOn = n - 1 >= quorum(n)
    // If the home was restored, force the `bar` step (which forbids signing up to a height), even if the home
    // looks sound or new. No other step removes the marker file `data/restored`.
    const choices = { canOthersGoOn, isAlone, signedUpTo: signedUpTo ?? (isMarked ? 0 : undefined) }
    const isOnlyCopy = finding.is === 'damaged' && canFetch !== true && (await isOnlyValidator(home, paths))
    const plan =
      isFirst === true
        ? planFirst(isMarked, canGoFirst(n))
        : planRepair({ database: finding, ...guards }, { ...choices, isOnlyCopy })
    return {
      findings: { database: finding, ...guards, isRestored: isMarked },
      plan,
      carryOut: () => carryOut(plan, paths, database, options).catch(throwNodeError),
      close: async () => database?.close(),
    }
  } catch (error) {
    await database?.close().catch(() => undefined)
    throw error
  }
}

/** Whether no other validator has a seat. Goes by the genesis file if the damaged database does not say. */
async function isOnlyValidator(home: Home, paths: DataPaths): Promise<boolean> {
  if (home.keys.validator === undefined) return false
  const own = publicKeyOf(home.keys.validator)
  let { genesis } = home
  let database: Database | undefined
  try {
    database = await openLevelDatabase(paths.database)
    const store = await openStoredChain(database, home.networkId)
    genesis = (await storedSets(store, home))?.genesisAt(store.height() + 1) ?? genesis
  } catch (error) {
    if (damageOf(error) === undefined) throw error
  } finally {
    await database?.close()
  }
  return genesis.validators.every(({ publicKey }) => equalBytes(publicKey, own))
}

/**
 * Returns the data needed to work out from the journal what this validator has signed. Returns undefined if
 * the home has no validator key. If the database is not sound, the validators are assumed to be those in the
 * genesis file.
 */
function signatoryOf(
  { genesis, networkId, keys }: Home,
  sets: StoredSets | undefined,
): Signatory | undefined {
  if (keys.validator === undefined) return undefined
  const publicKey = publicKeyOf(keys.validator)
  const genesisAt = sets?.genesisAt ?? (() => genesis)
  return { networkId, publicKey, genesisAt, isCertain: sets !== undefined }
}

async function carryOut(
  plan: Plan,
  paths: DataPaths,
  database: Database | undefined,
  { home, now, thorough }: RepairOptions,
): Promise<readonly string[]> {
  assert(plan.ok, 'only a plan that can be carried out is')
  const suffix = `.set-aside-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}`
  const aside: string[] = []
  const keepCopy = async (path: string): Promise<void> => {
    if (!(await exists(path))) return
    await copyAside(path, `${path}${suffix}`)
    aside.push(`${path}${suffix}`)
  }
  for (const step of plan.steps) await carryOutStep(step)
  return aside

  async function carryOutStep(step: RepairStep): Promise<void> {
    switch (step.act) {
      case 'write-record':
        await keepCopy(paths.lastSigned)
        return saveLastSigned(paths.lastSigned, step.recorded)
      case 'bar':
        // Write the last-signed record before the journal. If the process crashes in between, only one of the
        // two is written, and the record protects against double signing better than the journal does.
        await keepCopy(paths.lastSigned)
        await saveLastSigned(paths.lastSigned, step.recorded)
        await keepCopy(paths.journal)
        await saveJournal(paths.journal, step.recorded.slot.height, step.isSilent ? [SILENCE] : [])
        return unmarkRestored(paths)
      case 'go-first':
        return markFirst(paths)
      case 'try-on-copy':
        return tryOnCopy(paths.database, step.height, home, thorough)
      case 'mend-database': {
        assert(database === undefined, 'a database that could be opened is not mended')
        // Treat an empty chain as a failed recovery, so that the old files are kept under another name.
        if ((await mendedHeight(paths.database, home, thorough)) > 0) return
        await moveAside(paths.database, `${paths.database}${suffix}`)
        aside.push(`${paths.database}${suffix}`)
        return
      }
    }
  }
}

/** Rejects unless the chain can be recovered up to `height`. LevelDB's recovery drops unreadable data. */
async function tryOnCopy(
  path: string,
  height: number,
  home: Home,
  thorough: Thorough | undefined,
): Promise<void> {
  const copy = `${path}.trial`
  const remove = (): Promise<void> => rm(copy, { recursive: true, force: true })
  await remove()
  try {
    await cp(path, copy, { recursive: true, dereference: true })
    if ((await mendedHeight(copy, home, thorough)) >= height) return
  } finally {
    await remove()
  }
  throw new NodeError(
    'only-copy',
    'the whole chain cannot be recovered, and this home knows no other validator that has it. Nothing was ' +
      'changed. If another node has the chain, repeat the command with --fetch. Otherwise keep this home, ' +
      'and make a new one with psephos restore, which loses all blocks after the backup',
  )
}

/** Recovers a database, and returns the height of its chain; 0 if the chain is not complete. */
async function mendedHeight(path: string, home: Home, thorough: Thorough | undefined): Promise<number> {
  try {
    await mendLevelDatabase(path)
  } catch {
    return 0
  }
  const { finding, database } = await lookAtDatabase(path, home, thorough)
  await database?.close()
  return finding.is === 'sound' ? finding.height : 0
}

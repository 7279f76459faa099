/**
 * The one check of a home, behind `backup`, `restore`, `repair`, `db check` and `doctor`. It reads the files,
 * every block with its signatures, and the guards. Damage is a value, never an exception.
 */

import { checkpointHeadOrGenesis, lastCheckpointChangeOf } from '../../client/light/checkpoint.ts'
import type { TrustRoot } from '../../client/types.ts'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { GenesisValidator } from '../../core/ledger/types.ts'
import { selectDialableAddressesOfOnePeer } from '../../network/peers/addresses.ts'
import { dataPaths, genesisPath, pathExists } from '../home/home.ts'
import { requireLinkedData } from '../home/lost-data.ts'
import { isHomeMarkedRestored } from '../home/marks.ts'
import type { OnHeight } from './check-chain.ts'
import {
  type CheckedDatabase,
  checkDatabase,
  checkDoubleSignGuards,
  type DataConditions,
  NO_DATABASE,
  toDatabaseCondition,
} from './check-data.ts'
import { type CheckedFiles, type FileCheckOptions, inspectHomeFiles } from './check-files.ts'
import type { FileDamage } from './check-keys.ts'
import type { Signatory } from './last-signed.ts'
import type { BackupManifest } from './manifest.ts'

export interface HomeCheckOptions extends FileCheckOptions {
  readonly onHeight?: OnHeight | undefined
  /** Only for backups: see `checkDatabase`. */
  readonly since?: Parameters<typeof checkDatabase>[3]
  /** Whether an older release's database is converted in place, which needs no room for a copy. */
  readonly mayConvert?: boolean
}

/** The validators, as far as the home's own files know them. */
export interface KnownValidators {
  readonly count: number
  /** Whether this home's validator is the only one. */
  readonly isLone: boolean
  /** Whether the own chain has decided that another validator joins. */
  readonly isJoinDecided: boolean
  /** The addresses of the present and the joining validators, with this node's own. */
  readonly addresses: readonly string[]
}

/** A checked home. The caller must close `chain`, which unlocks the database. */
export interface CheckedHome {
  readonly directory: string
  readonly files: CheckedFiles
  readonly chain: CheckedDatabase
  readonly findings: DataConditions
  readonly members: KnownValidators
}

/** Checks a home. Rejects if it cannot be read, or if a daemon has its database open. */
export async function checkHome(directory: string, options: HomeCheckOptions = {}): Promise<CheckedHome> {
  await requireLinkedData(directory)
  const files = await inspectHomeFiles(directory, options)
  const { trust } = files
  const paths = dataPaths(directory)
  const chain = trust
    ? await checkDatabase(paths.database, trust, options.onHeight, options.since, options.mayConvert)
    : NO_DATABASE

  try {
    const isUnchecked = trust === undefined && (await pathExists(paths.database))
    const signatory = trust && files.hasValidatorKey ? buildWalSignerContext(trust, files, chain) : undefined
    const findings: DataConditions = {
      faults: [...files.faults, ...findChainDamage(directory, files, chain)],
      database: isUnchecked ? { is: 'unchecked' } : toDatabaseCondition(chain),
      guards: signatory && (await checkDoubleSignGuards(paths, signatory)),
      isRestored: await isHomeMarkedRestored(paths),
      isKeyInUse: await pathExists(paths.keyInUse),
    }
    return { directory, files, chain, findings, members: summariseKnownValidators(files, chain) }
  } catch (error) {
    await chain.close().catch(() => undefined)
    throw error
  }
}

/** Lists the damage that makes a copy of a home worthless as a backup. A copy has no guards. */
export function listBackupDamage({ findings: { faults, database } }: CheckedHome): readonly string[] {
  const ofFiles = faults.filter(({ kind }) => kind !== 'missing-key').map(({ what }) => what)
  return database.is === 'damaged' ? [...ofFiles, `data/chain: ${database.what}`] : ofFiles
}

function findChainDamage(directory: string, files: CheckedFiles, chain: CheckedDatabase): FileDamage[] {
  const faults: FileDamage[] = []
  if (chain.isForeign) {
    const what = `${genesisPath(directory)} is of another network than the database: one of them is damaged`
    faults.push({ path: 'genesis.json', kind: 'file', what })
  }
  // Without a sound chain, only the checkpoint says who the validators are.
  if (files.checkpointFault && (chain.count > 0 || chain.height === 0)) faults.push(files.checkpointFault)
  return faults
}

/** If the chain is not sound, the validators are assumed to be those in the genesis file. */
function buildWalSignerContext(
  { genesis, networkId }: TrustRoot,
  files: CheckedFiles,
  chain: CheckedDatabase,
): Signatory {
  const sets = chain.count === 0 && files.validators.length > 0 ? chain.sets : undefined
  return {
    networkId,
    // An unknown key has no seat, so it counts as having signed at the WAL's height.
    publicKeys: files.validators,
    genesisAt: sets?.genesisAt ?? (() => genesis),
    isCertain: sets !== undefined,
  }
}

/** Takes the validators from the newest of the chain, the checkpoint and the genesis file. */
function summariseKnownValidators(
  { trust, validators: ownKeys, hasValidatorKey }: CheckedFiles,
  chain: CheckedDatabase,
): KnownValidators {
  if (trust === undefined) return { count: 0, isLone: false, isJoinDecided: false, addresses: [] }

  const { validators } = chain.sets?.genesisAt(chain.height + 1) ?? trust.genesis
  const isCheckpointNewer =
    (lastCheckpointChangeOf(trust)?.header.height ?? 0) > (chain.state?.head.height ?? 0)
  const keys = isCheckpointNewer
    ? checkpointHeadOrGenesis(trust).validators
    : validators.map(({ publicKey }) => publicKey)

  const joining = chain.state === undefined ? [] : listJoiningValidators(chain.state)
  const addressLists = [...validators, ...joining].map(({ addresses }) => addresses)
  if (isCheckpointNewer) {
    assert(trust.checkpoint !== undefined, 'only a checkpoint can be newer than the chain')
    addressLists.unshift(...trust.checkpoint.addresses)
  }

  const isOwn = (key: Uint8Array): boolean =>
    ownKeys.length > 0 ? ownKeys.some((own) => equalBytes(key, own)) : hasValidatorKey
  return {
    count: keys.length,
    isLone: keys.length === 1 && keys.every(isOwn),
    isJoinDecided: joining.length > 0,
    addresses: addressLists.flatMap(selectDialableAddressesOfOnePeer),
  }
}

function listJoiningValidators({ inside, head }: State): readonly GenesisValidator[] {
  return inside.amendments
    .flatMap(({ measure }) =>
      measure.kind === 'offices' && measure.from > head.height + 1 ? measure.changes : [],
    )
    .flatMap(({ office, joining }) => (office === 'validator' && joining !== undefined ? [joining] : []))
}

/** Returns the fields of a backup's manifest that name a home's network and its last block. */
export function summariseChainHead({
  files,
  chain,
}: CheckedHome): Pick<BackupManifest, 'network' | 'height' | 'blockId'> {
  const network = files.trust === undefined ? null : toHex(files.trust.networkId)
  return {
    network,
    height: chain.height,
    blockId: chain.state === undefined ? network : toHex(chain.state.head.id),
  }
}

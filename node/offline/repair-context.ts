/** Gathers what a plan of recovery depends on: the checked home, its notes, and other nodes' answers. */

import { dirname, join } from 'node:path'
import { toHex } from '../../core/base/bytes.ts'
import { shell } from '../../core/base/shell.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import { formatShortBlockName, listElectionsTakingBallots } from '../home/consent.ts'
import { BACKUP_MANIFEST, pathExists } from '../home/home.ts'
import { hasHadBlocks } from '../home/lost-data.ts'
import { loadBackupFolder, loadHomeNote } from '../home/notes.ts'
import { detectStartStopCommands } from '../home/service.ts'
import { canOthersFormQuorum } from '../safety/signing-recovery.ts'
import { selectLiveCopyAddresses } from '../safety/witnesses.ts'
import type { RepairContext } from './advice.ts'
import type { CheckedHome } from './check-home.ts'
import { findManifestHash, tryLoadBackupManifest } from './manifest.ts'
import { fetchOtherNodeHeads } from './peer-heads.ts'
import { type KnownBackup, planRepair, type RepairChoices } from './plan.ts'

export interface RepairContextOptions {
  /** The home's path in commands. A home that is being restored does not lie there yet. */
  readonly home: string
  /** Multiaddrs of nodes that the operator names. */
  readonly peers: readonly string[]
  /** The current time in milliseconds since 1970. */
  readonly now: number
  readonly choices?: RepairChoices
  /** A backup to name in place of the one in the home's note. */
  readonly backup?: KnownBackup | undefined
  /** The option by which `psephos setup` must be given the passphrase of the keys, if it lacks that. */
  readonly passphraseOption?: readonly string[] | undefined
  /** Whether to ask all known nodes in any case, and also whether another process runs at the own address. */
  readonly asksEveryNode: boolean
  readonly onAsk?: (() => void) | undefined
}

/**
 * Returns the context of a repair. Without `asksEveryNode`, it asks the known nodes only if the operator names
 * one, if the home has live copies, or if the network cannot spare this validator. In a larger network the
 * daemon asks (`safety/signing-recovery.ts`).
 */
export async function gatherRepairContext(
  checked: CheckedHome,
  options: RepairContextOptions,
): Promise<RepairContext> {
  const { directory, files, chain, findings, members } = checked
  const { home } = options
  const { good, keyless } = (await loadHomeNote(directory, 'backup')) ?? {}
  const noted = (keyless?.height ?? 0) > (good?.height ?? 0) ? keyless : good
  const folder = good === undefined ? await loadBackupFolder(directory) : dirname(good.place)
  const isNotedThere = noted !== undefined && (await pathExists(join(noted.place, BACKUP_MANIFEST)))
  const lastId = chain.state?.head.id ?? files.trust?.networkId

  const context: RepairContext = {
    ...findings,
    members,
    others: [],
    hasRun: await hasHadBlocks(directory),
    backup: options.backup ?? (isNotedThere ? noted : undefined),
    home,
    start: options.passphraseOption
      ? shell`psephos setup --home ${home} ${options.passphraseOption}`
      : detectStartStopCommands(home, directory).start,
    backupFolder: folder ?? 'FOLDER',
    fileBackup: good && (await backupHasMissingKeys(good.place, checked)) ? good.place : 'BACKUP',
    block: lastId && formatShortBlockName(chain.height, toHex(lastId)),
    time: chain.height > 0 ? chain.state?.head.time : undefined,
    elections: chain.state === undefined ? [] : listElectionsTakingBallots(chain.state, options.now),
  }
  if (files.trust === undefined || findings.faults.some(({ kind }) => kind === 'file')) return context

  const plan = planRepair(context, options.choices)
  const isAtStake =
    files.hasValidatorKey && !canOthersFormQuorum(members.count) && (!plan.ok || plan.steps.length > 0)
  const peers = members.isLone ? (files.settings?.peers ?? []) : []
  const self = { key: files.validators[0], peer: files.peerId }
  const copies = selectLiveCopyAddresses(peers, chain.state ?? files.trust, self).map(requirePeerIdInAddress)
  if (!options.asksEveryNode && options.peers.length + copies.length === 0 && !isAtStake) return context

  const isOwn = (address: string): boolean => requirePeerIdInAddress(address) === files.peerId
  const known = [...options.peers, ...(files.settings?.peers ?? []), ...members.addresses]
  const asked = known.filter((address) => options.asksEveryNode || !isOwn(address))
  if (asked.length > 0) options.onAsk?.()

  const answers = await fetchOtherNodeHeads(files.trust, asked, chain.count === 0 ? chain.store : undefined)
  return {
    ...context,
    others: answers.filter(({ address }) => !isOwn(address)),
    copies: answers.filter(({ address }) => copies.includes(requirePeerIdInAddress(address))),
    runsAt: answers.find(({ address, is }) => isOwn(address) && is !== 'silent')?.address,
  }
}

async function backupHasMissingKeys(backup: string, { findings: { faults } }: CheckedHome): Promise<boolean> {
  const manifest = await tryLoadBackupManifest(backup)
  return (
    manifest !== undefined &&
    faults.every(({ kind, path }) => kind !== 'missing-key' || findManifestHash(manifest, path))
  )
}

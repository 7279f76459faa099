/** Reads the facts in a home from which its operator's tasks follow (`operator-tasks.ts`). */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { present } from '../../../core/base/present.ts'
import { isBackupGone } from '../../home/backup-presence.ts'
import { checkpointPath } from '../../home/checkpoint.ts'
import { dataPaths, listKeySetFiles, listKeySetNumbers, type PublicHome } from '../../home/home.ts'
import { type HomeNotes, loadBackupFolder, loadHomeNote, type NotedBackup } from '../../home/notes.ts'
import { listOutdatedSettings } from '../../home/running-settings.ts'
import { detectStartStopCommands } from '../../home/service.ts'
import { openDecryptionRecords, type WaitingDecryption } from '../../safety/trustee-decryptions.ts'
import { MAX_TASKS_OF_A_KIND } from './limits.ts'
import type { HomeFacts } from './operator-tasks.ts'

/** Loads the facts. It takes no lock and opens no key. An unreadable file counts as missing. */
export async function loadHomeFacts({
  directory,
  settings,
  genesis,
  peerId,
}: PublicHome): Promise<HomeFacts> {
  // The note stays in the home after the pages have given up their certificate.
  const hasCertificate = (settings.pages?.certificate ?? settings.pages?.acme) !== undefined
  const backup = await loadHomeNote(directory, 'backup')
  return {
    directory,
    name: settings.name,
    stop: detectStartStopCommands(directory).stop,
    peerId,
    waiting: await loadDecryptionsAwaitingOperator(directory).catch(() => []),
    ...present({ damage: await loadHomeNote(directory, 'damage') }),
    backup,
    isBackupGone: backup?.good !== undefined && (await isBackupGone(backup.good)),
    keptBackups: await listKeptBackups(backup),
    setAside: await listSetAsideChains(directory).catch(() => []),
    backupFolder: await loadBackupFolder(directory),
    changedAt: genesis.practice === true ? undefined : await readKeyChangeTime(directory),
    hasLaterKeys: (await listKeySetNumbers(directory).catch(() => [])).length > 1,
    certificate: hasCertificate ? await loadHomeNote(directory, 'certificate') : undefined,
    confinement: settings.pages && (await loadHomeNote(directory, 'confinement')),
    outdatedSettings: await listOutdatedSettings(directory),
  }
}

/** Looks for one backup after the other, so that a disk that hangs takes few threads. */
async function listKeptBackups({
  older = [],
  good,
  keyless,
}: HomeNotes['backup'] = {}): Promise<readonly NotedBackup[]> {
  const kept = new Map<string, NotedBackup>()
  for (const backup of [...older, good, keyless])
    if (backup !== undefined && !(await isBackupGone(backup))) kept.set(backup.place, backup)
  return [...kept.values()]
}

/** Lists the databases and WALs that `psephos repair` has set aside. */
async function listSetAsideChains(directory: string): Promise<readonly string[]> {
  const { data } = dataPaths(directory)
  const names = (await readdir(data)).filter((name) => /^(?:chain|journal)\.set-aside-/.test(name))
  return names.map((name) => join(data, name))
}

/** Lists the decryptions that wait for the operator. A stopped trustee still lists those that are allowed. */
async function loadDecryptionsAwaitingOperator(directory: string): Promise<readonly WaitingDecryption[]> {
  const decryptions = openDecryptionRecords(directory)
  const unanswered: WaitingDecryption[] = []
  for (const decryption of await decryptions.loadAwaitingPermission())
    if (
      unanswered.length < MAX_TASKS_OF_A_KIND &&
      !(await decryptions.isAllowed(decryption, decryption.hash))
    )
      unanswered.push(decryption)
  return unanswered
}

/** Returns when a key or the checkpoint last changed, or undefined without a validator or a trustee. */
async function readKeyChangeTime(directory: string): Promise<number | undefined> {
  const keys = (await listKeySetFiles(directory).catch(() => [])).map(({ path }) => path)
  if (keys.length === 0) return undefined
  const stats = await Promise.all(
    [...keys, checkpointPath(directory)].map((path) => stat(path).catch(() => undefined)),
  )
  return Math.floor(Math.max(...stats.map((about) => about?.mtimeMs ?? 0)))
}

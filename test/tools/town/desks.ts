/** Reads the task lists of the town's clerks. Their desks have only keys, as after the loss of a computer. */
import { strict as assert } from 'node:assert'
import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { BackgroundWork } from '../../../apps/desk/model/background-work.ts'
import { Keyring } from '../../../apps/desk/model/keyring.ts'
import { NetworkCache } from '../../../apps/desk/model/network-cache.ts'
import type { TaskId } from '../../../apps/desk/model/tasks/task.ts'
import { voteTasks } from '../../../apps/desk/model/tasks/vote.ts'
import { loadVote } from '../../../apps/desk/model/vote.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { keyPath } from '../../../apps/desk/store/keys.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import type { NetworkConnection } from '../../../apps/office/network/connection.ts'
import { pathExists } from '../../../node/home/home.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import type { TownWard } from './ward.ts'

/** Returns what a clerk's desk asks the clerk to do now, in any ward. Fails if a list has a task twice. */
export type ReadTasks = (clerk: string) => Promise<readonly TaskId[]>

export function desksOf(
  directory: string,
  connection: NetworkConnection,
  wards: readonly TownWard[],
): ReadTasks {
  const network = new NetworkCache(connection.trust, { peers: [], page: [] })
  network.connection = async () => connection
  return async (clerk) => {
    network.forgetAll()
    const folder = await folderOf(directory, clerk)
    const desk = {
      folder,
      network,
      work: new BackgroundWork(),
      keyring: new Keyring(folder),
      now: Date.now(),
    }
    const asked: TaskId[] = []
    for (const { uuid } of wards) {
      const { due, others } = voteTasks((await loadVote(desk, uuid))!)
      const rows = [...due, ...others].map(({ id, request }) =>
        request?.asked || request?.kind === 'unstrike' ? request.id : id,
      )
      assert.deepEqual(rows, [...new Set(rows)], `${clerk} has a task twice`)
      asked.push(
        ...due
          .filter(({ state }) => state === 'todo')
          .map(({ id, correction }) => (correction ? 'correction' : id)),
      )
    }
    return asked
  }
}

/** The first registrar is also the administrator. */
async function folderOf(directory: string, clerk: string): Promise<DeskFolder> {
  const folder = await DeskFolder.open(join(directory, clerk))
  for (const name of clerk === 'registrar 1' ? [clerk, 'administrator 1'] : [clerk]) {
    const office = name === clerk ? 'registrar' : 'administrator'
    const path = keyPath(folder, office)
    if (await pathExists(path)) continue
    await mkdir(dirname(path), { recursive: true })
    await saveOfficeKey(path, privateKeyOf(name), { office, name }, undefined)
  }
  return folder
}

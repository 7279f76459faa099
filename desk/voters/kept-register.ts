/**
 * The register that a registrar keeps of a roll that another registrar made. It has the names of this desk's own list,
 * and its file is named after the roll. Strikes are checked against it.
 */
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../base/index.ts'
import { exists } from '../../node/home/home.ts'
import { writeTable } from '../../office/spreadsheet.ts'
import type { ComparedVoter } from '../../office/voters/compare.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { ElectionFolder } from '../folder/election.ts'

/** Returns the path at which the register of a roll is kept. */
export function keptPath({ path }: ElectionFolder, rollHash: Uint8Array): string {
  return join(path, `register-${toHex(rollHash)}.csv`)
}

/** Keeps the register of a roll. The first one stays, so that a later file cannot change whose credential is whose. */
export async function keepRegister(
  folder: ElectionFolder,
  rollHash: Uint8Array,
  voters: readonly ComparedVoter[],
): Promise<void> {
  const path = keptPath(folder, rollHash)
  if (await exists(path)) return
  const draft = join(folder.path, 'register-new.csv')
  await rm(draft, { force: true })
  const rows = voters.map(({ name, credential, id = '', email = '' }) => [name, credential, id, email])
  await writeTable(draft, ['name', 'credential', 'number', 'email'], rows, 0o600)
  await rename(draft, path)
}

/** Returns the path of the kept register of the accepted roll; undefined if there is none. */
export async function keptRegister({ folder, situation }: ElectionVisit): Promise<string | undefined> {
  const accepted = situation.election?.record.roll
  const path = accepted && keptPath(folder, accepted.hash)
  return path !== undefined && (await exists(path)) ? path : undefined
}

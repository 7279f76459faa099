/** Skips the registers of exchanges that did not take place, such as an unused reserve exchange. */

import type { Client } from '../../../../client/connection/client.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { includesBytes } from '../../base/lists.ts'
import { fetchExchanges } from '../../network/queries/records.ts'
import { heldExchanges } from '../codes/fixed-registers.ts'
import { readRegister } from '../codes/register.ts'
import { hashesOf, rollOfRegister } from './exchange/groups.ts'

/**
 * Returns `files` without the registers of exchanges that were not held, and warns about each skipped file.
 * If there is only one file, it is always kept.
 */
export async function withoutUnusedRegisters(
  client: Client,
  uuid: string,
  files: readonly string[],
  reporter: Reporter,
): Promise<readonly string[]> {
  if (files.length < 2) return files
  const exchanges = await fetchExchanges(client, uuid)
  const held = heldExchanges(exchanges)
  const unused = exchanges.flatMap(({ read: { record } }) => (held.includes(record) ? [] : hashesOf(record)))
  if (held.length === 0 || unused.length === 0) return files

  const used: string[] = []
  for (const file of files) {
    const { entries, hash } = rollOfRegister(await readRegister(uuid, file))
    let isUsed = !includesBytes(unused, hash)
    // Keep the register if its first ticket is on the roll of an exchange that took place. Do so even if
    // the register also matches the roll hash of an unused exchange, because a single registrar can publish
    // the same tickets as the roll of a reserve exchange.
    for (const { credential } of entries.slice(0, 1))
      for (const { draft } of held) isUsed ||= (await client.voter(draft.uuid, credential)).isOnRoll
    if (isUsed) used.push(file)
    else reporter.warn(`${file} is skipped, because it is the register of an exchange that was not held.`)
  }
  return used
}

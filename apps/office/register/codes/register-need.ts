/** Decides whether the register or the codes in a directory are still needed. They cannot be made again. */

import { join } from 'node:path'
import type { Client } from '../../../../client/connection/client.ts'
import { allRecords, currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { canElectionBeCopied } from '../../../../core/ledger/changes/copy.ts'
import { isRoster, memberUuid, seriesIdIn } from '../../../../core/ledger/record/series.ts'
import { hasEnded, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { Refusal, type Remedy } from '../../base/diagnostics/refusal.ts'
import { OfficeError } from '../../base/error.ts'
import { versionsOf } from '../../network/queries/papers.ts'
import { recordsRead } from '../../network/queries/records.ts'
import { credentialsIn, registerIn } from './credentials-file.ts'
import { codeDirectories } from './forget.ts'
import { MOTIONS_FILE } from './motion-rolls.ts'
import { readRegisterFile } from './register.ts'
import { asAccepted, readRoll } from './roll.ts'

/** Fails with `codes-needed` if the directory has a meeting's codes, and lacks the file that is made from them. */
export async function requireMotionsFile(directory: string): Promise<void> {
  const register = await registerIn(directory)
  const files = [register, await credentialsIn(directory), join(directory, MOTIONS_FILE)]
  const [hasRegister, hasCodes, hasMotions] = await mapAsync(files, pathExists)
  if (!hasRegister || !hasCodes || hasMotions) return

  // The first ballot paper of a series has the same number as a roster, but its register lies in a subdirectory.
  const { claimedUuid = '' } = await readRegisterFile('', register)
  const meeting = seriesIdIn(claimedUuid)
  if (meeting === undefined || claimedUuid !== memberUuid(meeting, 0)) return
  throw new Refusal(
    'codes-needed',
    `nothing was deleted, because no motion can be signed without ${MOTIONS_FILE}, which is made from these codes`,
    'prepare-meeting',
    { meeting, directory },
  )
}

/**
 * Fails with `register-needed` unless the directory has a roll of this election, and no part of the election can
 * still be changed or corrected. `withoutCorrection` says that parts without a result get no corrected copy.
 */
export async function requireRegisterUnneeded(
  client: Client,
  id: string,
  directory: string,
  withoutCorrection = false,
): Promise<void> {
  const named = await client.wholeGroup(id)
  // The register of an exchange serves the election that follows it.
  const served = exchangeIn(currentRecords(named)[0]?.draft.questions ?? [])?.election
  const group = served === undefined ? named : await client.wholeGroup(served)

  const running = currentRecords(group).find((record) => !hasEnded(record))
  if (running)
    throw new Refusal(
      'register-needed',
      `nothing was deleted, because election ${running.draft.uuid} has not ended: it is ${statusOf(running)}. ` +
        'Its register is needed to replace codes and to strike voters off',
      'forget-codes-only',
    )

  await requireNoCorrection(client, group, withoutCorrection)

  const records = [...allRecords(group)]
  for (const election of group.members.flatMap(versionsOf))
    records.push(...recordsRead(await client.exchanges(election)))
  if (await hasAcceptedRoll(directory, records)) return
  throw new OfficeError(
    'register-needed',
    `nothing was deleted, because ${id} has accepted no roll in ${directory}. Name the election of this ` +
      'directory. If its roll was never used, delete the directory yourself',
  )
}

async function requireNoCorrection(
  client: Client,
  group: ElectionGroup,
  withoutCorrection: boolean,
): Promise<void> {
  const records = currentRecords(group)
  // A meeting words a motion again without its register. No electorate of a declared poll can vote again.
  if (
    records.some((record) => isRoster(record) || (group.kind === 'poll' && statusOf(record) === 'declared'))
  )
    return

  for (const record of records) {
    const refuse = (advice: string, remedy?: Remedy) =>
      new Refusal(
        'register-needed',
        `nothing was deleted, because election ${record.draft.uuid} is ${statusOf(record)}, and a corrected copy would need its register${advice}`,
        remedy,
      )
    // Before protocol version 5, a result is final without a declaration.
    if (statusOf(record) === 'tallied' && record.ending !== undefined)
      throw refuse('. Declare the result first')
    if (!canElectionBeCopied(record)) continue

    const copy = record.course?.successor
    if (copy !== undefined && !hasEnded((await client.election(copy)).record))
      throw refuse(`. Wait until its copy ${copy} is declared`)
    if (!withoutCorrection) throw refuse('', 'without-correction')
  }
}

async function hasAcceptedRoll(directory: string, records: readonly ElectionRecord[]): Promise<boolean> {
  for (const folder of await codeDirectories(directory)) {
    const file = join(folder, 'roll.json')
    if (!(await pathExists(file))) continue
    const roll = await readRoll(file)
    if (records.some((record) => record.roll && equalBytes(asAccepted(roll, record).hash, record.roll.hash)))
      return true
  }
  return false
}

/** Implements `psephos meeting draft` and `psephos meeting prepare`. */

import { join } from 'node:path'
import { followMeeting } from '../../../client/index.ts'
import { ok, optionArgs, shell } from '../../../core/base/index.ts'
import { provisionsOf, seriesIdIn } from '../../../core/ledger/index.ts'
import { replaceFile } from '../../office/files/read-write.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { planMeeting } from '../../office/plans/meeting/drafts.ts'
import { acceptedRoll, MOTIONS_FILE, motionsText } from '../../office/plans/meeting/rolls.ts'
import { codesFolder } from '../../office/register/codes/codes-folder.ts'
import { type OfficeKeyOptions, withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { publishFile } from '../election/publish.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'

export async function runDraft(
  file: string,
  options: OfficeKeyOptions,
  context: CommandContext,
): Promise<void> {
  const drafted = await publishFile(file, options, context, async (json, around) =>
    ok(planMeeting(json, around)),
  )
  const roster = drafted!.plan.content.drafts[0]!
  const { uuid } = roster
  const id = seriesIdIn(uuid)!
  const { spares } = provisionsOf({ ...roster, draft: roster })
  const more = optionArgs('--spares', spares)
  const { folder } = await codesFolder(uuid)
  const roll = `${folder}/roll.json`
  context.say(
    `Meeting ${id} is drafted. Before it begins:`,
    shell`  psephos credentials generate --voters members.csv --election ${uuid} --out ${folder} ${more}`,
    inPipe(shell`  psephos roll publish ${uuid} ${roll} --key REGISTRAR.key ${context.given.network}`),
    atTerminal('Once the roll of these codes is accepted:'),
    shell`  psephos meeting prepare ${id} ${folder} ${context.given.network}`,
    `The screen for the hall is results.html#${id}/hall`,
  )
  context.end({ ok: true, meeting: id, roster: uuid })
}

export async function runPrepare(
  id: string,
  directory: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  const meeting = await withNetwork(options, context, ({ client }) => followMeeting(client, id))
  const { record } = meeting.roster
  acceptedRoll(record)
  const file = join(directory, MOTIONS_FILE)
  await replaceFile(file, await motionsText(record, directory), 0o600)
  context.say(`${file} is ready for ${meeting.uuids.length} motions. Give it to the other registrars.`)
  context.end({ ok: true, meeting: id, file })
}

/** Implements `psephos meeting draft` and `psephos meeting prepare`. */

import type { Member } from '../../../client/group/member.ts'
import { writeLink } from '../../../client/links.ts'
import { followMeeting } from '../../../client/queries/motions.ts'
import { ok } from '../../../core/base/result.ts'
import { shell } from '../../../core/base/shell.ts'
import { planMeeting } from '../../office/acts/meeting/drafts.ts'
import { writeMotions } from '../../office/acts/meeting/named.ts'
import { placeIdOf } from '../../office/acts/requests/subjects.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { codesFolder } from '../../office/register/codes/codes-folder.ts'
import { type OfficeKeyOptions, withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { sparesArgs } from '../credentials/spares-option.ts'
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
  const id = placeIdOf(uuid)!
  const more = sparesArgs(roster)
  const { folder } = await codesFolder(uuid)
  const roll = `${folder}/roll.json`
  const generate = shell`  psephos credentials generate --voters members.csv --election ${uuid} --out ${folder} ${more}`
  const hall = `The screen for the hall is ${writeLink({ page: 'results', id, place: 'hall' }, '')}`

  context.say(
    inPipe(
      `Meeting ${id} is drafted. Before it begins:`,
      generate,
      shell`  psephos roll publish ${uuid} ${roll} ${context.given.registrar}`,
      shell`  psephos meeting prepare ${id} ${folder} ${context.given.network}`,
      hall,
    ),
    atTerminal(`Meeting ${id} is drafted.`, hall, "First make the members' codes:", generate),
  )
  context.end({ meeting: id, roster: uuid })
}

/** Tells a person what follows the accepted roll of a meeting's members. Says nothing about other rolls. */
export function sayMeetingStep({ membership, isVotedOn }: Member, context: CommandContext): void {
  if (isVotedOn) return

  const prepare = shell`psephos meeting prepare ${membership!.id} FOLDER ${context.given.network}`
  context.say(atTerminal('The maker of the codes now prepares the motions:', `  ${prepare}`))
}

export async function runPrepare(
  id: string,
  directory: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  const meeting = await withNetwork(options, context, ({ client }) => followMeeting(client, id))
  const file = await writeMotions(meeting, directory)
  context.say(
    `${file} is ready for ${context.count(meeting.uuids.length, 'motion')}. Give it to the other registrars.`,
    atTerminal(
      'The chair then words the first motion:',
      shell`  psephos meeting word ${id} QUESTION --majority RULE --key CHAIR.key ${context.given.network}`,
    ),
  )
  context.end({ meeting: id, file })
}

/** `psephos roll voted`: writes a list of who has voted, and whether they voted on paper. */

import { checkRegisters } from '../../office/acts/strike/registers.ts'
import { writeCastList } from '../../office/mail/audience.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { type AttendanceOptions, writeAttendance } from '../../office/register/turnout/attendance.ts'
import { withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

type VotedOptions = AttendanceOptions &
  ConnectionOptions & { readonly key?: string; readonly addresses?: string }

export async function runVoted(uuid: string, options: VotedOptions, context: CommandContext): Promise<void> {
  const { key, register, addresses, out } = options
  // This fails if the holder of `--key` signed the roll with another register.
  const doubts =
    key === undefined
      ? undefined
      : await withOffice('registrar', { ...options, key, timeout: 0 }, context, async (session) =>
          checkRegisters(session, await session.client.election(uuid), session.key, {
            key,
            register: [register],
          }),
        )
  if (doubts?.length !== 0)
    context.warn(
      'Not checked: whether this is the register from the time when the roll was signed. With a newer one, its maker chooses who is listed. If you signed with --register, add --key.',
    )
  if (addresses !== undefined) {
    const written = await withNetwork(options, context, ({ client }) =>
      writeCastList(client, uuid, { ...options, addresses }, context),
    )
    context.say(
      `${out} lists the people in whose names an electronic ballot counts: ${written.counted}. ` +
        'Tell them so before the result is declared, with your own contact and a day for complaints. ' +
        'Then delete this file.',
    )
    return context.end({ election: uuid, file: out, ...written })
  }

  const { voters, electronic, paper } = await withNetwork(options, context, ({ client }) =>
    writeAttendance(client, uuid, options, context),
  )
  context.say(
    `${electronic + paper} of ${voters} voters have voted, ${paper} of them on paper. ` +
      `${out} lists their names. Delete this file when you no longer need it.`,
  )
  context.end({ election: uuid, file: out, voters, electronic, paper })
}

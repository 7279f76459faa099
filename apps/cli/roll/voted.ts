/** `psephos roll voted`: writes a list of who has voted, and whether they voted on paper. */

import { checkRegisters } from '../../office/acts/index.ts'
import { writeCastList } from '../../office/mail/index.ts'
import type { ConnectionOptions } from '../../office/network/index.ts'
import { type AttendanceOptions, writeAttendance } from '../../office/register/index.ts'
import { withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

type VotedOptions = AttendanceOptions &
  ConnectionOptions & { readonly key?: string; readonly addresses?: string }

export async function runVoted(uuid: string, options: VotedOptions, context: CommandContext): Promise<void> {
  if (!(await isRegisterChecked(uuid, options, context)))
    context.warn(
      'Not checked: whether this is the register from the time when the roll was signed. With a newer one, its maker chooses who is listed. If you signed with --register, add --key.',
    )
  const { addresses } = options
  if (addresses !== undefined) return writeMailingList(uuid, { ...options, addresses }, context)

  const { voters, electronic, paper } = await withNetwork(options, context, ({ client }) =>
    writeAttendance(client, uuid, options, context),
  )
  context.say(
    `${electronic + paper} of ${voters} voters have voted, ${paper} of them on paper. ` +
      `${options.out} lists their names. Delete this file when you no longer need it.`,
  )
  context.end({ election: uuid, file: options.out, voters, electronic, paper })
}

async function writeMailingList(
  uuid: string,
  options: VotedOptions & { readonly addresses: string },
  context: CommandContext,
): Promise<void> {
  const written = await withNetwork(options, context, ({ client }) =>
    writeCastList(client, uuid, options, context),
  )
  context.say(
    `${options.out} lists the people in whose names an electronic ballot counts: ${written.counted}. ` +
      'Tell them so before the result is declared, with your own contact and a day for complaints. ' +
      'Then delete this file.',
  )
  context.end({ election: uuid, file: options.out, ...written })
}

/** Fails if the holder of `--key` signed the roll with another register. Returns false if that is unknown. */
async function isRegisterChecked(
  uuid: string,
  options: VotedOptions,
  context: CommandContext,
): Promise<boolean> {
  const { key, register } = options
  if (key === undefined) return false
  const doubts = await withOffice('registrar', { ...options, key, timeout: 0 }, context, async (session) =>
    checkRegisters(session, await session.client.election(uuid), session.key, { key, register: [register] }),
  )
  return doubts.length === 0
}

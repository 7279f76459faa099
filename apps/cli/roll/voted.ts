/** `psephos roll voted`: writes a list of who has voted, and whether they voted on paper. */
import {
  type AttendanceOptions,
  checkAttendanceRegister,
  writeAttendance,
} from '../../office/voters/attendance.ts'
import type { Context } from '../context.ts'

export async function runVoted(uuid: string, options: AttendanceOptions, context: Context): Promise<void> {
  await checkAttendanceRegister(uuid, options, context)
  const { voters, electronic, paper } = await writeAttendance(uuid, options, context)
  context.say(
    `${electronic + paper} of ${voters} voters have voted, ${paper} of them on paper. ` +
      `${options.out} lists their names. Delete this file when you no longer need it.`,
  )
  context.end({ ok: true, election: uuid, file: options.out, voters, electronic, paper })
}

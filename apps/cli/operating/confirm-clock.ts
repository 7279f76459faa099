/** `psephos confirm-clock --home DIR`: tells the running node that this machine's clock is right. */

import { readHome } from '../../../node/home/home.ts'
import { saveHomeNote } from '../../../node/home/notes.ts'
import { clockTime, machineTimeZone } from '../../office/base/format/local-time.ts'
import type { CommandContext } from '../context.ts'
import { sayDeclined } from '../prompter.ts'

/** Shows the time, and confirms it if `--yes` is given or the person at the terminal agrees. */
export async function runConfirmClock(
  options: { readonly home: string },
  context: CommandContext,
): Promise<void> {
  const { directory } = await readHome(options.home)
  const done = await context.agrees(
    `The clock of this machine shows ${clockTime(Date.now())} (${machineTimeZone()}). Compare the date and ` +
      'the time with your phone. Confirm them only if they are right, because a wrong clock can close an ' +
      'election for good.',
    'Confirm this date and time?',
  )

  const now = Date.now()
  if (done) {
    await saveHomeNote(directory, 'clock', { at: now })
    context.say(
      '\nIf the node runs, it believes this clock in a moment. It checks the clock again at its next start.',
    )
  } else sayDeclined(context, 'Nothing was changed.', 'To confirm the clock')
  context.end({ now, done })
}

/** Carries the e-mail addresses that a clerk has corrected over to a corrected copy. */

import { join } from 'node:path'
import { personKey } from '../importing/voters/directory.ts'
import { registerIn } from '../register/codes/credentials-file.ts'
import { MAIL_LOG_FILE } from '../register/codes/forget.ts'
import { formerNamesOf } from '../register/codes/history.ts'
import { readRegister } from '../register/codes/register.ts'
import { MailLog } from './mail-log.ts'
import { readRecipients } from './recipients.ts'

/**
 * Notes in the log of the codes in `copy` the addresses from the log of those in `original`. An address that the
 * copy's list has changed stays. So does that of a voter with a spare code, who gets it only after a warning.
 */
export async function carryMailAddresses(
  original: string,
  copy: string,
  logOf = (directory: string): MailLog => MailLog.at(join(directory, MAIL_LOG_FILE)),
): Promise<void> {
  const { addresses } = await logOf(original).read()
  if (addresses.size === 0) return

  const former = await readRecipients(original)
  const corrected = new Map(former.map((recipient) => [personKey(recipient), addresses.get(recipient.voter)]))
  const people = await readRegister('', await registerIn(copy))
  for (const [i, recipient] of (await readRecipients(copy)).entries()) {
    const respelt = formerNamesOf(people[i]!).filter(({ email }) => email === recipient.email)
    const address = [recipient, ...respelt].map((one) => corrected.get(personKey(one))).find(Boolean)
    if (address !== undefined && recipient.letter === undefined)
      await logOf(copy).note({ what: 'address', voter: recipient.voter, address })
  }
}

/** Finds the voting codes that a mailing has not delivered, so that they are not deleted. */

import { toHex } from '../../../core/base/bytes.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { pathExists } from '../../../node/home/home.ts'
import { registerIn } from '../register/codes/credentials-file.ts'
import { readRegisterFile } from '../register/codes/register.ts'
import { locateMailLog, MailLog } from './mail-log.ts'

/**
 * Returns a test for the secret codes of a directory; undefined if no code was sent by e-mail. After a mailing to
 * all, each code is undelivered that the mail server has not taken. After single e-mails, only a failed one is.
 */
export async function loadUndelivered(directory: string): Promise<((code: string) => boolean) | undefined> {
  const register = await registerIn(directory)
  if (!(await pathExists(register))) return undefined
  const uuid = (await readRegisterFile('', register)).claimedUuid ?? ''
  const record = await MailLog.at(locateMailLog(directory, uuid)).read()
  if (!record.hasEntries('codes')) return undefined

  const isForAll = record.progressOf('codes').voters > 0
  return (code) => {
    const voter = toHex(publicCredential(credentialSecret(uuid, code)))
    const isTried = isForAll || record.triesOf('codes', voter) > 0
    return isTried && record.stateOf('codes', voter).what !== 'handed'
  }
}

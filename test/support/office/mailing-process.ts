/**
 * A process that sends a mailing, so that a test can kill it:
 * `tsx mailing-process.ts BOOK SERVER RECIPIENTS`, the last two as JSON.
 */
import { MailLog } from '../../../apps/office/mail/mail-log.ts'
import type { MailRecipient } from '../../../apps/office/mail/recipients.ts'
import { sendMailing } from '../../../apps/office/mail/send.ts'
import type { MailServer } from '../../../apps/office/mail/server.ts'

const [book = '', server = '', recipients = ''] = process.argv.slice(2)
const never = new AbortController().signal
await sendMailing(
  {
    mailing: 'notice',
    book: new MailLog(book),
    password: '',
    server: JSON.parse(server) as MailServer,
    recipients: JSON.parse(recipients) as readonly MailRecipient[],
    mailTo: async ({ name }) => ({ subject: 'Vote', text: `Good day ${name}` }),
  },
  { pause: never, stop: never },
)

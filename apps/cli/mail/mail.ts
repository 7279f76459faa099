/** Implements `psephos mail`. */

import { dirname, resolve } from 'node:path'
import { present } from '../../../core/base/present.ts'
import { viewLines } from '../../office/acts/view-lines.ts'
import { describeIssue } from '../../office/base/diagnostics/issue.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { DRAFT_BYTES_MAX } from '../../office/base/limits.ts'
import { loadStructured } from '../../office/importing/tables/yaml-or-json.ts'
import { type MailingInput, planMailing } from '../../office/mail/mailing.ts'
import type { MailServer } from '../../office/mail/server.ts'
import { loadSecretFile, MAILING_SERVER } from '../../office/mail/settings.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { warnOfProblems } from '../confirm.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { yesAdvice } from '../prompter.ts'

type Options = ConnectionOptions &
  Omit<MailingInput, 'mailing' | 'directory' | 'server'> & {
    readonly server: string
    readonly acceptMissed?: boolean
  }

export async function runMail(
  mailing: MailingInput['mailing'],
  id: string,
  directory: string,
  options: Options,
  context: CommandContext,
): Promise<void> {
  const { data: server, error } = MAILING_SERVER.safeParse(await loadStructured(options.server, context))
  if (server === undefined) throw usageError(`correct ${options.server}: ${oneLine(describeIssue(error))}`)
  const text = options.text && (await readText(options.text, DRAFT_BYTES_MAX))
  const stored = await loadSecretFile(
    server.passwordFile && resolve(dirname(options.server), server.passwordFile),
  )

  await withNetwork(options, context, async (connection) => {
    const input = { ...options, ...present({ text }), mailing, directory, server }
    const plan = await planMailing(connection, id, input, context)
    const { count, skipped } = plan
    context.include({ election: id, mailing, count, skipped })
    warnOfProblems(context, plan)

    if (count > 0 && !(await context.agrees(viewLines(plan.view).join('\n'), `${plan.view.action}?`)))
      throw new OfficeError('not-confirmed', `nothing was sent.${yesAdvice(context, 'To send it')}`)
    const password = stored ?? (count > 0 && server.user ? await askPassword(server, context) : '')
    const outcome = await plan.send(password)

    context.include(outcome)
    context.say(
      `E-mails handed to your mail server: ${outcome.sent}.${count > 0 ? '' : ' None was waiting.'}`,
    )
    plan.requireDelivered(outcome, options.acceptMissed)
    context.end({ ok: true })
  })
}

async function askPassword({ user, oauth }: MailServer, { terminal }: CommandContext): Promise<string> {
  if (terminal === undefined || oauth) throw usageError('add passwordFile to the settings of the mail server')
  return terminal.ask(`Password of ${user}: `, 'hidden')
}

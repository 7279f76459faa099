/** Implements `planMailing` of `Registrar`. */

import * as z from 'zod'
import { viewLines } from '../acts/view-lines.ts'
import { problemLine } from '../base/diagnostics/problem.ts'
import { usageError } from '../base/error.ts'
import { planMailing } from '../mail/mailing.ts'
import { loadSecretFile, MAILING_SERVER } from '../mail/settings.ts'
import { MAILINGS } from '../mail/text.ts'
import type { Registrar } from './api.ts'
import { checkId, checkOptions, OMISSIBLE_TEXT, OPTIONAL_TEXT, TEXT, TEXTS } from './arguments.ts'
import { type Officer, requireAccepted, SIGNING } from './officer.ts'

const MAILING = z.strictObject({
  mailing: z.enum(MAILINGS),
  directory: TEXT,
  otherRegisters: TEXTS.exactOptional(),
  server: MAILING_SERVER,
  password: OPTIONAL_TEXT,
  addresses: OMISSIBLE_TEXT,
  page: OMISSIBLE_TEXT,
  contact: OMISSIBLE_TEXT,
  language: OMISSIBLE_TEXT,
  subject: OMISSIBLE_TEXT,
  text: OMISSIBLE_TEXT,
  round: z.int().min(1).max(100).exactOptional(),
  voter: OMISSIBLE_TEXT,
  address: OMISSIBLE_TEXT,
  again: z.boolean().exactOptional(),
})

export function createMailPlanner(officer: Officer): Registrar['planMailing'] {
  return (id, options) =>
    officer.run(async (session) => {
      const input = checkOptions(MAILING, options)
      const password = input.password ?? (await loadSecretFile(input.server.passwordFile))
      if (input.server.user && !password) throw usageError('give "password", or "passwordFile" in "server"')

      const plan = await planMailing(session, checkId(id), input, session.reporter)
      const { count, skipped, view } = plan
      return {
        count,
        skipped,
        view,
        text: viewLines(view).join('\n'),
        problems: plan.problems.map((problem) => ({ code: problem.code, message: problemLine(problem) })),
        send: (more = {}) =>
          officer.run(async () => {
            const { accept } = checkOptions(SIGNING, more)
            requireAccepted(plan.problems, accept)
            const outcome = await plan.send(password ?? '')
            plan.requireDelivered(outcome, accept.includes('mail-incomplete'))
            return outcome
          }),
      }
    })
}

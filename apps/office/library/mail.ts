/** Implements `planMailing` of `Registrar`. */

import * as z from 'zod'
import { viewLines } from '../acts/view-lines.ts'
import { problemLine } from '../base/diagnostics/problem.ts'
import { usageError } from '../base/error.ts'
import { planMailing } from '../mail/mailing.ts'
import { loadSecretFile, MAILING_SERVER } from '../mail/settings.ts'
import { MAILINGS } from '../mail/text.ts'
import type { Registrar } from './api.ts'
import { checkArgument, checkId } from './arguments.ts'
import { type Officer, requireAccepted, SIGNING } from './officer.ts'

const TEXT = z.string().exactOptional()
const MAILING = z.strictObject({
  mailing: z.enum(MAILINGS),
  directory: z.string(),
  otherRegisters: z.array(z.string()).exactOptional(),
  server: MAILING_SERVER,
  password: z.string().optional(),
  addresses: TEXT,
  page: TEXT,
  contact: TEXT,
  language: TEXT,
  subject: TEXT,
  text: TEXT,
  round: z.int().min(1).max(100).exactOptional(),
  voter: TEXT,
  address: TEXT,
  again: z.boolean().exactOptional(),
})

export function createMailPlanner(officer: Officer): Registrar['planMailing'] {
  return (id, options) =>
    officer.run(async (session) => {
      const input = checkArgument('options', MAILING, options)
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
            const { accept } = checkArgument('options', SIGNING, more)
            requireAccepted(plan.problems, accept)
            const outcome = await plan.send(password ?? '')
            plan.requireDelivered(outcome, accept.includes('mail-incomplete'))
            return outcome
          }),
      }
    })
}

/** Implements `psephos enrolment key` and `check`. */

import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { countWhere } from '../../../core/base/lists.ts'
import { createEnrolmentKey } from '../../enrolment/key.ts'
import { readServerFiles } from '../../enrolment/open.ts'
import { readSettings } from '../../enrolment/settings.ts'
import { type SettingsCheck, trySettings } from '../../enrolment/trial.ts'
import { type TrialLogIn, tryLogIn } from '../../enrolment/trial-log-in.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { requireFree } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { readTime } from '../../office/importing/tables/times.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { countInWords } from '../wording.ts'

export async function runKey(
  uuid: string,
  options: OfficeKeyOptions & { readonly out: string; readonly until?: string },
  context: CommandContext,
): Promise<void> {
  const { out } = options
  await requireFree(out)
  const wanted = options.until === undefined ? undefined : readTime(options.until, Date.now(), undefined)
  if (wanted?.ok === false) throw usageError(`--until: ${wanted.error.detail}`)

  const { registrar, until, electionName } = await withOffice('registrar', options, context, (session) =>
    createEnrolmentKey(uuid, { out, wanted: wanted?.value }, session),
  )
  context.say(
    `${out} is the key of ${registrar}'s enrolment server for "${electionName}", until ${localTime(until)}.`,
    'Copy it to that server, and name it under "key" in enrolment.yaml. ' +
      'Only the enrolment server should read it.',
  )
  context.end({ election: uuid, registrar, until, out })
}

/** The checks that must pass before a log-in can be tried. */
const NEEDED: readonly SettingsCheck['about'][] = ['files', 'provider']

export async function runCheck(
  { config, logIn }: { readonly config: string; readonly logIn?: boolean },
  context: CommandContext,
): Promise<void> {
  const settings = await readSettings(config, context.warn)
  const findings = [...(await trySettings(settings, context))]
  context.say(...findings.map((finding) => findingText(finding, context)))

  const isBlocked = findings.some(({ about, result }) => result === 'problem' && NEEDED.includes(about))
  let trial: TrialLogIn | undefined
  if (logIn && isBlocked) context.warn('no log-in was tried; solve the problems of files and provider first')
  else if (logIn) {
    trial = await tryLogIn(settings, await readServerFiles(settings), (...places) =>
      askForRedirect(...places, context),
    )
    findings.push(trial.verdict)
    context.say(
      ...claimLines('The ID token has:', trial.claims),
      ...claimLines('The userinfo answer has:', trial.userinfo),
      findingText(trial.verdict, context),
    )
  }

  const problems = countWhere(findings, ({ result }) => result === 'problem')
  context.end({ ok: problems === 0, findings, claims: trial?.claims, userinfo: trial?.userinfo })
  if (problems > 0) {
    const isOnlyLogIn = problems === 1 && trial?.verdict.result === 'problem'
    const message = isOnlyLogIn
      ? 'the trial log-in failed'
      : `${countInWords(problems, 'problem')}; the server cannot work like this`
    throw new OfficeError('check-failed', message)
  }
}

function findingText({ about, result, text }: SettingsCheck, { stress }: Wording): string {
  return `${(result === 'problem' ? stress(result) : result).padEnd(8)}${about}: ${text}`
}

function claimLines(heading: string, claims: TrialLogIn['claims']): readonly string[] {
  if (claims === undefined) return []
  return [
    heading,
    ...Object.entries(claims).map((pair) => `  ${pair.map((value) => JSON.stringify(value)).join(': ')}`),
  ]
}

/** Asks the registrar to log in, and reads the browser's last address from the terminal or standard input. */
async function askForRedirect(address: string, redirect: string, context: CommandContext): Promise<string> {
  const question = `
Open this address in a browser on any device, and log in as a person on the list:

  ${address}

The browser ends at ${redirect}?... It shows an error there if the server does not run.
Paste that whole address here at once, because it can expire in 30 seconds: `
  const signal = context.signal()
  if (context.terminal !== undefined) return context.terminal.ask(question, 'shown', signal)
  context.show(question)
  for await (const line of createInterface({ input: Readable.from(context.stdin), signal })) return line
  throw new OfficeError('interrupted', 'stopped before an address was pasted')
}

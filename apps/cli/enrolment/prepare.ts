/** Implements `psephos enrolment key` and `check`. */
import { createEnrolmentKey, type EnrolmentKeyOptions } from '../../enrolment/key.ts'
import { readSettings } from '../../enrolment/settings.ts'
import { trySettings } from '../../enrolment/trial.ts'
import { OfficeError } from '../../office/error.ts'
import { localTime } from '../../office/local-time.ts'
import type { Context } from '../context.ts'

export async function runKey(uuid: string, options: EnrolmentKeyOptions, context: Context): Promise<void> {
  const { out } = options
  const { registrar, until, electionName } = await createEnrolmentKey(uuid, options, context)
  context.say(
    `${out} is the key of ${registrar}'s desk for "${electionName}", until ${localTime(until)}.`,
    'Copy it to the server of the desk, and name it under "key" in enrolment.yaml. ' +
      'Only the desk should read it.',
  )
  context.end({ ok: true, election: uuid, registrar, until, out })
}

const MARKS = { ok: 'ok      ', warning: 'warning ', problem: 'PROBLEM ' }

export async function runCheck({ config }: { readonly config: string }, context: Context): Promise<void> {
  const findings = await trySettings(await readSettings(config), context)
  const problems = findings.filter(({ result }) => result === 'problem').length
  context.say(...findings.map(({ about, result, text }) => `${MARKS[result]}${about}: ${text}`))
  context.end({ ok: problems === 0, findings })
  if (problems > 0) {
    const found = problems === 1 ? 'one problem' : `${problems} problems`
    throw new OfficeError('check-failed', `${found}; the desk cannot work like this`)
  }
}

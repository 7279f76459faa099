/** What `credentials enrol --log-in` does about a hand-in that too few desks have stored. */
import { rename } from 'node:fs/promises'
import { type HandedIn, registrarsIn } from '../../client/index.ts'
import { OfficeError } from '../../office/error.ts'
import { count } from '../../office/text.ts'
import type { Context } from '../context.ts'
import { type EnrolmentFile, enrolmentPath } from './enrolment-file.ts'
import { reasonOfRefusal } from './refusals.ts'

const NEXT = 'Repeat the command with all desks after --log-in: it logs in at the next one'

/** Says what happened and what to do. `help` ends the message. */
export function unconfirmed({ receipts, refusals, needed }: HandedIn, help: string): OfficeError {
  const [{ code, message } = { code: 'receipt-invalid', message: '' }] = refusals
  const reason = reasonOfRefusal(code, message)
  const stored = `${count(registrarsIn(receipts), 'desk')} of the ${needed} that are needed stored your entry`
  const what = receipts.length === 0 ? reason : `only ${stored}, so it may not count: ${reason}`
  return new OfficeError(code, `${what}. ${NEXT}${help}`)
}

/**
 * Makes room for a new credential, because a desk that has seen an entry could hand it in ahead of the voter and then
 * replace it. The old credential stays on the disk: it may get on the roll.
 */
export async function setAside(out: string, { nonce }: EnrolmentFile, { warn }: Context): Promise<void> {
  const aside = `${out}.unconfirmed-${nonce.slice(0, 8)}`
  await rename(out, aside)
  await rename(enrolmentPath(out), enrolmentPath(aside))
  warn(
    `the last try failed, so this one makes a new credential. Keep the old one until you are enrolled: ${aside}`,
  )
}

/** Orders the desks so that the one after `last` comes first. */
export function desksAfter(desks: readonly string[], last: string | undefined): readonly string[] {
  const next = last === undefined ? 0 : desks.indexOf(last) + 1
  return [...desks.slice(next), ...desks.slice(0, next)]
}

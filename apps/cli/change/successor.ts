/** Implements `psephos change successor`. */

import { currentRecords } from '../../../client/index.ts'
import { shell, toHex } from '../../../core/base/index.ts'
import {
  changePlan,
  consequenceLines,
  planSuccession,
  readDecisions,
  readGroupForActs,
  vacanciesOf,
} from '../../office/acts/index.ts'
import { OfficeError, oneLine, usageError } from '../../office/base/index.ts'
import { nameOf, requireCurrent } from '../../office/network/index.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmAndSign } from './signing.ts'

interface Options extends OfficeKeyOptions {
  readonly leaving?: string
  readonly joining?: string
  readonly asAdministrator?: boolean
  readonly reason?: string
}

export function runSuccessor(id: string, options: Options, context: CommandContext): Promise<void> {
  return withOffice(
    options.asAdministrator ? 'administrator' : 'registrar',
    options,
    context,
    async (session) => {
      const { client, genesis, key } = session
      const decisions = await readDecisions(session)

      const records = currentRecords(await readGroupForActs(client, id))
      requireCurrent(records)
      const vacancies = vacanciesOf(records, decisions)
      if (vacancies.length === 0) {
        context.say(
          'No seat is vacant. A seat is vacant once the validators have removed the key of its holder.',
        )
        return context.end(await confirmAndSign(session, changePlan([]), [], context))
      }

      const seats = vacancies.map((vacancy) => ({
        ...vacancy,
        name: nameOf(genesis, vacancy.office, vacancy.leaving),
        publicKey: vacancy.leaving,
      }))
      const { office, leaving, name, successors } = chooseParty(seats, options.leaving, '--leaving')
      if (successors.length === 0)
        throw new OfficeError(
          'change-invalid',
          `the validators have admitted no ${office} who can take the seat of "${oneLine(name)}"; ` +
            'ask them first (psephos governance --help)',
        )

      const joining = chooseParty(successors, options.joining, '--joining').publicKey
      const plan = planSuccession(records, { office, leaving, joining }, decisions, key, options)
      context.end(await confirmAndSign(session, plan, consequenceLines(plan.requests, ''), context))
    },
  )
}

/** Returns the only party that fits an option, which gives a name or the beginning of a key. */
function chooseParty<T extends { readonly name: string; readonly publicKey: Uint8Array }>(
  parties: readonly T[],
  typed: string | undefined,
  option: string,
): T {
  const matches = parties.filter(
    ({ name, publicKey }) =>
      typed === undefined || name === typed || (typed.length >= 8 && toHex(publicKey).startsWith(typed)),
  )
  if (matches.length === 1) return matches[0]!
  const names = parties.map(
    ({ name, publicKey }) => shell`${option} "${name}" (key ${toHex(publicKey).slice(0, 16)})`,
  )
  throw usageError(`give the name or key of one of these: ${names.join(', ')}`)
}

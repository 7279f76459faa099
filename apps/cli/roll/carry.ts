/** Implements `psephos roll carry`. */

import type { CertifiedElection } from '../../../client/index.ts'
import {
  type CarriedStrikes,
  carryAct,
  checkRegisters,
  fetchCarriedStrikes,
  planStrikes,
  withDoubts,
} from '../../office/acts/index.ts'
import { oneLine } from '../../office/base/index.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

interface Options extends OfficeKeyOptions {
  readonly register: string
  readonly oldRegister: string
}

export function runCarry(uuid: string, options: Options, context: CommandContext): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const { client, key } = session
    const read = await client.election(uuid)
    const carried = await fetchCarriedStrikes(client, read.record, options)
    const { original, voters, absent } = carried

    const check = (election: CertifiedElection, register: string): Promise<readonly string[]> =>
      checkRegisters(session, election, key, { key: options.key, register: [register] })
    const doubts = [...(await check(original, options.oldRegister)), ...(await check(read, options.register))]
    warnOfAbsent(carried, context)

    const common = { ok: true, election: uuid, voters: voters.length, absent } as const
    if (voters.length === 0) {
      context.say(`No voter of the copy was struck off in ${original.record.draft.uuid}.`)
      return context.end({ ...common, done: false })
    }

    const plan = withDoubts(await planStrikes(client, [{ read }], voters, context), doubts)
    context.end({ ...common, done: true, ...(await runAct(carryAct(carried), plan, session, context)).json })
  })
}

export function warnOfAbsent({ absent }: CarriedStrikes, context: CommandContext): void {
  for (const name of absent)
    context.warn(
      `"${oneLine(name)}" voted on paper, but is not on the roll of the copy. ` +
        'If the copy has this voter under another name, use psephos roll strike.',
    )
}

/** Implements `psephos roll carry`. */

import {
  type CarriedStrikes,
  checkRegisters,
  electionName,
  fetchCarriedStrikes,
  noteCarried,
  planStrikes,
  requireAllStruck,
  sendStrikePlan,
} from '../../office/acts/index.ts'
import { count, oneLine } from '../../office/base/index.ts'
import { requireAgreement } from '../change/signing.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { doubtLines, reportElection } from './strike.ts'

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

    const advice = 'so no voter was struck off. Give that one'
    const doubts = [
      ...(await checkRegisters(
        session,
        original,
        key,
        { key: options.key, register: [options.oldRegister] },
        advice,
      )),
      ...(await checkRegisters(
        session,
        read,
        key,
        { key: options.key, register: [options.register] },
        advice,
      )),
    ]
    warnOfAbsent(carried, context)

    const common = { ok: true, election: uuid, voters: voters.length, absent } as const
    if (voters.length === 0) {
      context.say(`No voter of the copy was struck off in ${original.record.draft.uuid}.`)
      return context.end({ ...common, done: false })
    }

    const plan = await planStrikes(session, [{ read }], voters, context)
    const lines = [
      ...carriedLines(carried),
      ...new Set(doubtLines(doubts, context)),
      'Sign only if their paper ballots stay valid. They can then not vote again.',
    ]
    const approved = await requireAgreement(
      session,
      plan,
      lines,
      context,
      `Strike off ${count(voters.length, 'voter')}?`,
    )

    await noteCarried(session, uuid, voters)
    const struck = await sendStrikePlan(approved, session)
    requireAllStruck(struck)
    context.end({ ...common, done: true, ...reportElection(struck[0]!, context) })
  })
}

export function carriedLines({ original, voters }: CarriedStrikes): readonly string[] {
  const who = voters.length === 1 ? 'This voter' : `These ${voters.length} voters`
  return [
    `${who} voted on paper in ${electionName(original.record)}, and will be struck off its copy:`,
    ...voters.map(({ name }) => `  ${oneLine(name)}`),
  ]
}

export function warnOfAbsent({ absent }: CarriedStrikes, context: CommandContext): void {
  for (const name of absent)
    context.warn(
      `"${oneLine(name)}" voted on paper, but is not on the roll of the copy. ` +
        'If the copy has this voter under another name, use psephos roll strike.',
    )
}

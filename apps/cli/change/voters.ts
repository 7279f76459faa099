/** Implements `psephos change replace`, `proxy`, `add`, `remove` and `voters`. */

import { shell } from '../../../core/base/shell.ts'
import { fetchVoterRegister } from '../../office/acts/by-name.ts'
import { unseenProblems, type VoterDecision } from '../../office/acts/code-change/code-change.ts'
import { type NamedVoterChange, planNamedVoterChange } from '../../office/acts/code-change/named-voter.ts'
import { entryText, voterChangeJson } from '../../office/acts/code-change/view.ts'
import { endedPaperWarnings } from '../../office/acts/code-change/voter-group.ts'
import { textOf, warn } from '../../office/base/diagnostics/message.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { personKey } from '../../office/importing/voters/directory.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { labelOf } from '../../office/register/codes/compare.ts'
import type { VoterChangeRow } from '../../office/register/codes/voter-register.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { inPipe } from '../layout/layout.ts'
import { confirmAndSign } from './signing.ts'

type Options = OfficeKeyOptions & NamedVoterChange

type Run = (id: string, voter: string, options: Options, context: CommandContext) => Promise<void>

/** Returns the function that runs the command of one kind of change. */
export const createRunner =
  (kind: VoterDecision['kind']): Run =>
  (id, voter, options, context) =>
    withOffice('registrar', options, context, async (session) => {
      const plan = await planNamedVoterChange(session, id, { kind, voter }, options)
      const { person } = plan
      const reported = await confirmAndSign(session, plan, context)

      const { changes } = await fetchVoterRegister(session.client, id, options.register)
      const voterEntries = changes.filter(
        (entry) => entry.person && personKey(entry.person) === personKey(person),
      )
      printEntries(voterEntries, context)

      const hasLetter =
        reported.made && voterEntries.every(({ spare, state }) => spare !== plan.spare || state === 'made')
      if (!reported.made)
        context.say(
          inPipe(shell`To see when the change is made: psephos change voters ${id} ${context.given.network}`),
        )
      context.end({ ...reported, voter: labelOf(person), letter: hasLetter ? plan.spare : undefined })
    })

export function runVoters(
  id: string,
  options: ConnectionOptions & Pick<Options, 'register'>,
  context: CommandContext,
): Promise<void> {
  return withNetwork(options, context, async ({ client }) => {
    const voters = await fetchVoterRegister(client, id, options.register)
    const { changes: entries, lettersLeft: unused } = voters
    for (const { message } of unseenProblems(voters)) warn(context, message)
    printEntries(entries, context)
    for (const missed of endedPaperWarnings(await client.wholeGroup(id))) warn(context, missed)
    context.say(`Unused spare codes: ${unused}`)

    context.end({ election: id, unused, changes: entries.map(voterChangeJson) })
  })
}

function printEntries(entries: readonly VoterChangeRow[], context: CommandContext): void {
  context.say(...entries.map((entry) => oneLine(textOf(entryText(entry)))))
}

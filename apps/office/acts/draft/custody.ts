/** Tells a person at a terminal who can decrypt an election's ballots. */

import type { Custody } from '../../../../client/api/custody.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { custodyLines } from '../../../../client/custody/lines.ts'
import { asResult } from '../../../../client/error.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { listProblems, type Problem } from '../../base/diagnostics/problem.ts'
import { type Reporter, reportFact } from '../../base/diagnostics/reporter.ts'
import { oneLine } from '../../base/format/text.ts'

/** Returns the sentences that say who can decrypt, with the warnings first. */
export function custodyText(custody: Custody): readonly string[] {
  const { dangers, facts } = custodyLines(custody)
  return [...dangers, ...facts]
}

/** Returns the ways in which one party could read every ballot, or control the record. */
export function custodyProblems({ alone, outsideSuffice, loneValidator }: Custody): readonly Problem[] {
  // An administrator chooses the name of an outside trustee, so it must not pass for one of the network.
  const names: TranslatableMessage = ({ custody: { holders } }) =>
    alone
      .map(({ name, standing }) =>
        standing === 'network' ? oneLine(name) : holders[standing]({ name: oneLine(name) }),
      )
      .join(', ')
  return listProblems({
    'lone-trustee': alone.length > 0 && say.custody.alone({ names }),
    'outside-trustees': outsideSuffice && say.custody.outside,
    'lone-validator': loneValidator !== undefined && say.custody.lone({ name: loneValidator }),
  })
}

/** Tells a voter who can decrypt. If the network does not answer, says so and lets the voter continue. */
export async function printCustody(client: Client, uuid: string, reporter: Reporter): Promise<void> {
  const custody = await asResult(client.custody(uuid))
  const lines = custody.ok
    ? custodyText(custody.value)
    : [`could not find out who can decrypt: ${custody.error.detail}`]
  for (const line of lines) reportFact(reporter, line)
}

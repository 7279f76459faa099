/** Tells a person at a terminal who can decrypt an election's ballots. */
import { custodyLines } from '../../../client/custody/index.ts'
import { asResult, type Client, type Custody } from '../../../client/index.ts'
import { OfficeError } from '../error.ts'
import type { Prompter } from '../prompter.ts'

/** Returns the sentences that say who can decrypt, with the warnings first. */
export function custodyText(custody: Custody): readonly string[] {
  const { dangers, facts } = custodyLines(custody)
  return [...dangers, ...facts]
}

/** Tells a voter who can decrypt. If the network does not answer, says so and lets the voter continue. */
export async function tellCustody(client: Client, uuid: string, prompter: Prompter): Promise<void> {
  const custody = await asResult(client.custody(uuid))
  if (custody.ok) for (const line of custodyText(custody.value)) prompter.progress(line)
  else prompter.progress(`could not find out who can decrypt: ${custody.error.detail}`)
}

/**
 * Tells a registrar who can decrypt, before the registrar signs a roll. Asks whether to go on if trustees
 * from outside the network can decrypt without the network's trustees.
 */
export async function showBeforeSigning(custody: Custody, prompter: Prompter): Promise<void> {
  for (const line of custodyText(custody)) prompter.progress(line)
  if (!custody.outsideSuffice) return
  if (
    await prompter.confirms([
      'You are about to sign this roll, although the outside trustees could read every ballot.',
    ])
  )
    return
  throw new OfficeError(
    'not-confirmed',
    'the roll was not signed; ask the administrator who holds the keys of the outside trustees',
  )
}

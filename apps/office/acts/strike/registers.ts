/** Checks that a registrar finds voters in the registers of the signed roll. A desk keeps its own. */

import type { CertifiedElection } from '../../../../client/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal, type Remedy } from '../../base/diagnostics/refusal.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import type { SigningKey } from '../../network/session.ts'
import {
  canBeExchanged,
  fingerprintOf,
  heldExchanges,
  loadFixedRegisters,
} from '../../register/codes/fixed-registers.ts'
import { linesIn, type RegisterReader, readRegisterFile } from '../../register/codes/register.ts'

/**
 * Fails unless every register is one that the registrar used when signing the roll. If no fingerprint was
 * saved at that time, or if `despiteRegister` is set, skips the check and returns a warning.
 */
export async function checkRegisters(
  { client }: Pick<NetworkConnection, 'client'>,
  election: CertifiedElection,
  registrar: SigningKey,
  {
    key,
    register: files = [],
    despiteRegister,
    readRegister = readRegisterFile,
  }: {
    readonly key: string
    readonly register?: readonly string[]
    readonly despiteRegister?: boolean
    readonly readRegister?: RegisterReader
  },
  remedy?: Remedy,
): Promise<readonly string[]> {
  if (files.length === 0) return []

  const { record } = election
  const exchanges = heldExchanges(await client.exchanges(election))
  // If the roll comes from exchanges, accept only the exchanges' registers. The shuffle hides who has which
  // credential, so a register for the roll itself must be forged, even if its fingerprint was saved.
  const isExchanged = canBeExchanged(exchanges, record.roll?.voters ?? 0)
  const fixed = await loadFixedRegisters(key, isExchanged ? exchanges : [record])
  if (fixed.size === 0 || despiteRegister)
    return [
      'Not checked: whether this is the register from the time when the roll was signed. ' +
        'Use only a register that you made, or have kept since then. ' +
        'With a newer one, its maker chooses whose ballots are taken out.',
    ]

  for (const file of files)
    if (!fixed.has(fingerprintOf(linesIn(await readRegister(record.draft.uuid, file)), registrar)))
      throw new Refusal('register-differs', say.striking.otherRegister({ file }), remedy)
  return []
}

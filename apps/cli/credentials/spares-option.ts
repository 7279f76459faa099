/** Advises the number of spare codes for an election. */
import { provisionsOf, type WithCompanion } from '../../../core/ledger/index.ts'
import { wantedSpares } from '../../office/register/index.ts'

/** Returns the option that `credentials generate` needs if an election has other spares than the default. */
export function sparesArgs(election: WithCompanion): readonly string[] {
  const spares = wantedSpares(provisionsOf(election).spares)
  return spares === 'usual' ? [] : ['--spares', `${spares}`]
}

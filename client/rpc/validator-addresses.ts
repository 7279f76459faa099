/** Lists the validators' addresses, which a client connects to if its user specifies no peers. */
import type { GenesisValidator } from '../../core/ledger/types.ts'
import type { TrustRoot } from '../types.ts'

/**
 * Returns the validators whose addresses a client knows without asking: those of its checkpoint, or else the
 * founders.
 */
export function checkpointOrGenesisValidators({
  genesis,
  checkpoint,
}: TrustRoot): readonly Pick<GenesisValidator, 'addresses'>[] {
  const present = checkpoint?.addresses ?? []
  return present.flat().length === 0 ? genesis.validators : present.map((addresses) => ({ addresses }))
}

/** Defines the dependencies that a client's caller provides. */
import type { GenesisValidator } from '../../core/ledger/types.ts'
import type { LightDependencies } from '../light/options.ts'
import type { BallotStore } from '../voting/ballot-store.ts'

export interface ClientDependencies extends LightDependencies {
  /** Stores signed ballots until they are final. Default: in memory. */
  readonly shelf?: BallotStore | undefined
  /** Lists the addresses of validators that the client has looked up. Default: their libp2p addresses. */
  readonly listAddresses?: (validators: readonly GenesisValidator[]) => readonly string[]
}

/** Denies the existence of everything, with valid proofs that something else does not exist. */

import { proveNoElection } from '../../../core/ledger/proofs/absence.ts'
import { proveBallot } from '../../../core/ledger/proofs/queries.ts'
import { aRoll } from '../ledger/ledger-builders.ts'
import { type Liar, type LiarScene, uuid } from './scene.ts'

export function denier({ view, chain }: LiarScene): Liar {
  const absence = proveNoElection(chain.state, 'Nobody1Bridge3')!
  const nobody = { uuid, ballotId: new Uint8Array(32).fill(7), credential: aRoll(9)[7]!.credential }
  const { outline, notOnBoard, notOnRoll } = proveBallot(chain.state, nobody)
  return {
    view,
    lies: {
      election: ({ head }) => ({ head, absence }),
      elections: ({ head }) => ({ head, proofs: [{ absence }] }),
      summary: ({ head }) => ({ head, absence }),
      ballot: ({ head }, { ballotId, credential }) => ({
        head,
        outline: outline!,
        ...(ballotId === undefined ? {} : { notOnBoard: { ...notOnBoard!, bucket: [] } }),
        ...(credential === undefined ? {} : { notOnRoll: { ...notOnRoll!, place: 0 } }),
      }),
      growth: ({ head }) => ({ head, absence }),
      validators: (answer) => ({ ...answer, keys: [] }),
      archive: ({ head }) => [{ head, absence }, new Uint8Array(0)],
    },
  }
}

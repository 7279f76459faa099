/** Holds whole elections with spare codes, for the verifiers that are not the product's. */
import { sha256 } from '../../../core/crypto/hash.ts'
import type { PlanChange } from '../../../core/ledger/types.ts'
import { agreed, credentialOf, frozenWith, RANGE, replacing } from './changes.ts'
import { aDraftWith } from './companions.ts'
import {
  aChain,
  aDecryption,
  aStrike,
  cast,
  closeElection,
  extend,
  QUESTIONS,
  type TestChain,
} from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from './mixing-builders.ts'

type Kind = 'plain' | 'ranked'

const KINDS = {
  plain: { questions: QUESTIONS, Yes: [1, 0], No: [0, 1] },
  ranked: { questions: ALL_TYPES.slice(2, 3), Yes: [1, 2, 3], No: [3, 2, 1] },
}
const TRUSTEES = ['validator 1', 'validator 2']

export interface ChangeableElection {
  readonly chain: TestChain
  readonly uuid: string
  vote(answer: 'Yes' | 'No', ...voters: readonly number[]): void
  change(...changes: readonly PlanChange[]): void
  /** Closes the election, and lets the trustees decrypt it. */
  count(): void
}

/** Opens an election with the voters 0 to 3 and the spares 4 to 6. */
export function aChangeableElection(kind: Kind): ChangeableElection {
  const chain = aChain()
  const { questions, ...answers } = KINDS[kind]
  const draft = aDraftWith({ provisions: { closing: RANGE, spares: 3 } }, { questions })
  const uuid = frozenWith(chain, draft, [4, 5, 6])
  extend(chain, [], draft.opensAt)
  return {
    chain,
    uuid,
    vote: (answer, ...voters) => {
      const ballots = voters.map((voter) => cast(anAnyBallot(chain, uuid, voter, [answers[answer]])))
      extend(chain, ballots)
    },
    change: (...changes) => {
      const signatures = changes.flatMap((change) => agreed(chain, uuid, change))
      extend(chain, signatures)
    },
    count: () => {
      closeElection(chain, uuid)
      if (kind === 'plain') for (const name of TRUSTEES) extend(chain, [aDecryption(chain, uuid, name)])
      else
        for (const publish of [aShuffle, aLongDecryption])
          for (const name of TRUSTEES) extend(chain, publish(chain, uuid, name))
    },
  }
}

/**
 * Holds an election that ends with two Yes and one No. A thief votes with the code of voter 0. Voter 1 gets a
 * new code and then votes on paper, voter 2 is removed, and one voter is added.
 */
export function aChangedElection(kind: Kind): ChangeableElection {
  const election = aChangeableElection(kind)
  const { chain, uuid, vote, change, count } = election
  vote('No', 0, 1, 2, 3)
  change(replacing(0, 4), replacing(1, 5), { kind: 'remove', credential: credentialOf(2) })
  change({ kind: 'add', spare: credentialOf(6), person: sha256('Ada') })
  vote('Yes', 4, 5, 6)
  extend(chain, [aStrike(chain, uuid, 'registrar 1', [1]), aStrike(chain, uuid, 'registrar 2', [5])])
  count()
  return election
}

/** Bugs in who the validators of a height are. Where the set stays what it was, nobody can notice them. */
import type { PlantedBug } from './types.ts'

export const MEMBERSHIP: readonly PlantedBug[] = [
  {
    name: 'set-a-height-late',
    rule: 'A new set decides from the height on that was decided, not from the next',
    edits: [
      {
        file: 'node/chain/validators/validator-sets.ts',
        find: 'return setOf(validatorsAt(this.#chain.state(), height))',
        replace: 'return setOf(validatorsAt(this.#chain.state(), height - 1))',
      },
    ],
    convictedBy: ['validity', 'single-signing', 'justification'],
    profile: 'membership',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'first-quorum-decides',
    rule: 'G1: a quorum of the present validators decides, not of those in the genesis file',
    edits: [
      {
        file: 'core/ledger/governance/governance.ts',
        find: 'if (counting.length < quorum(validators.length)) {',
        replace: 'if (counting.length < quorum(state.genesis.validators.length)) {',
      },
    ],
    convictedBy: ['membership'],
    profile: 'membership',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'seat-given-not-taken',
    rule: 'Who joins has to accept in time, or the measure lapses',
    edits: [
      {
        file: 'core/ledger/governance/acceptance.ts',
        find: 'isAccepted: listAddedValidatorKeys(measure).length === 0',
        replace: 'isAccepted: listAddedValidatorKeys(measure).length < 2',
      },
    ],
    convictedBy: ['membership'],
    profile: 'membership',
    seeds: { from: 2, count: 30 },
  },
]

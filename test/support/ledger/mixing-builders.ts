/**
 * Builds elections with rankings, lists and grades, and the trustees' transactions for mixing their ballots.
 */
import { strict as assert } from 'node:assert'
import { concat, toHex } from '../../../core/base/bytes.ts'
import { createAnyBallot, type PlainAnswer } from '../../../core/election/ballots/create-ballot.ts'
import { encodeLongDecryption, encodeShuffle } from '../../../core/election/mixnet/bytes.ts'
import { proveFactors } from '../../../core/election/proofs/factor-proof.ts'
import type { AnyBallot, AnyQuestion } from '../../../core/election/question-types.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import { rowsToShuffle, splitMixing, splitProvedDecryption } from '../../../core/ledger/mixing/mixing-work.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { atStep, withStep } from '../../../core/ledger/transactions/steps.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { createShuffle } from '../election/plain-mixing.ts'
import { shareOf } from './ceremony-builders.ts'
import {
  aChain,
  anOpenElection,
  anyBeleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
  trusteeScalar,
} from './ledger-builders.ts'
import { mixedTallyOf } from './whole-state.ts'

type Part = Unsigned<TransactionOf<'mixingPart'>>

/** A question of each type: one answer, a list with candidates, a ranking. */
export const ALL_TYPES: readonly AnyQuestion[] = [
  { question: 'Shall it be built?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 },
  {
    type: 'Lists',
    question: 'Who shall build it?',
    answers: [
      ['Engineers', 'Ada', 'Grace'],
      ['Masons', 'Sofia'],
    ],
  },
  {
    type: 'NonHomomorphic',
    question: 'Which colour?',
    answers: ['Red', 'Green', 'Blue'],
    extra: '{"type":"PreferentialVoting","blank":true,"method":"Schulze"}',
  },
]

/** Returns a voter's answers to {@link ALL_TYPES}. */
export function answersOf(voter: number): readonly PlainAnswer[] {
  const ranking = [1, 2, 3].map((rank) => ((rank + voter) % 3) + 1)
  const list =
    voter % 2 === 0
      ? [
          [1, 1, 0],
          [0, 0],
        ]
      : [
          [0, 0, 0],
          [1, 1],
        ]
  return [[0, voter % 2, (voter + 1) % 2], list, ranking]
}

/** Creates a valid ballot of a voter in an election with questions of any type. */
export function anAnyBallot(
  chain: TestChain,
  uuid: string,
  voter: number,
  answers: readonly PlainAnswer[] = answersOf(voter),
  seed = 'ballot',
): AnyBallot {
  const random = seededRandom(`${seed} of voter ${voter}`)
  return createAnyBallot(anyBeleniosOf(chain, uuid), secretOf(voter), answers, random)
}

/** Creates a trustee's shuffle of the current ciphertexts, in parts. `change` can falsify its bytes. */
export function aShuffle(
  chain: TestChain,
  uuid: string,
  name: string,
  change: (whole: Uint8Array) => Uint8Array = (whole) => whole,
): readonly Transaction[] {
  const rows = rowsToShuffle(chain.state, uuid)
  assert.ok(rows, 'no ballots are mixed')
  const shuffle = createShuffle(anyBeleniosOf(chain, uuid), rows, seededRandom(`shuffle of ${name}`))
  return splitMixing(uuid, keyOf(name), change(encodeShuffle(shuffle))).map(signer(chain, uuid, name))
}

/** Creates a trustee's decryption of the sums and of the shuffled ballots, in parts. */
export function aLongDecryption(
  chain: TestChain,
  uuid: string,
  name: string,
  change: (whole: Uint8Array) => Uint8Array = (whole) => whole,
): readonly Transaction[] {
  const tally = mixedTallyOf(chain.state, uuid)
  const ceremony = electionCeremony(chain.state, uuid)
  assert.ok(tally && ceremony, 'no ballots are mixed')
  const { draft, safeguards } = recordOf(chain, uuid)
  const isMandatory = draft.mandatoryTrustees.some(({ publicKey }) => toHex(publicKey) === toHex(keyOf(name)))
  const secret = isMandatory ? trusteeScalar(uuid, name) : shareOf(draft, ceremony, name)
  const random = seededRandom(`decryption of ${name}`)
  const decryption = createPartialDecryption(anyBeleniosOf(chain, uuid), tally, secret, random)
  const whole = change(encodeLongDecryption(decryption))
  if (safeguards === undefined) return splitMixing(uuid, keyOf(name), whole).map(signer(chain, uuid, name))
  const proof = proveFactors(anyBeleniosOf(chain, uuid), tally, decryption.factors, secret, random)
  return splitProvedDecryption(uuid, keyOf(name), concat(whole, proof)).map(signer(chain, uuid, name))
}

/**
 * Returns a function that signs the parts of a new publication. All parts name the step of the first part.
 */
export function signer(chain: TestChain, uuid: string, name: string): (part: Part) => Transaction {
  return (part) => {
    const { step = 0 } = withStep(recordOf(chain, uuid), { ...part, index: 0 })
    return signed(chain.networkId, atStep(part, step), name)
  }
}

/** Creates a chain with a tallied election that has {@link ALL_TYPES}. */
export function aTalliedMix(voters = 5): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const draft = { questions: ALL_TYPES, ...thresholdTrustees(2, 2) }
  const uuid = anOpenElection(chain, { voters, draft })
  extend(
    chain,
    Array.from({ length: voters }, (_, voter) => cast(anAnyBallot(chain, uuid, voter))),
  )
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2'])
      for (const part of publish(chain, uuid, name)) extend(chain, [part])
  return { chain, uuid }
}

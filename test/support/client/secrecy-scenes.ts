/** Elections with few ballots, paper voters or weights, whose figures can show a vote. */

import type { Provisions } from '../../../core/election/rules/provisions.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { ONE_SEAT, soon } from '../desk/ending.ts'
import { aDraftWith, draftBy } from '../ledger/companions.ts'
import { castVotes, strikeOff } from '../ledger/endings.ts'
import {
  aChain,
  aPreparation,
  aRoll,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import type { EndingScene } from './ending-scenes.ts'

export const EQUAL_WEIGHTS: readonly bigint[] = Array.from({ length: 12 }, () => 1n)
/** Returns the weights of so many voters with one vote each. */
export const ones = (voters: number): readonly bigint[] => Array(voters).fill(1n)
export const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, i) => from + i)

interface Setting {
  readonly chain?: TestChain
  readonly online?: readonly number[]
  readonly struck?: readonly number[]
  readonly weights?: readonly bigint[]
  readonly provisions?: Provisions
  /** Allows an early closing from so many ballots on. */
  readonly leastVoters?: number
  readonly original?: EndingScene
  readonly isOpen?: boolean
  readonly hasRelease?: boolean
}

/** Holds an election up to its closing, by default of twelve voters. All online ballots say Yes. */
export function anElection({
  online = [],
  struck = [],
  weights = EQUAL_WEIGHTS,
  ...setting
}: Setting): EndingScene {
  const { chain = setting.chain ?? aChain(), uuid: corrects } = setting.original ?? {}
  const { opensAt = 0, ...terms } = soon(chain)
  const closesAt = opensAt + 60_000
  const { leastVoters } = setting
  const release = setting.hasRelease === false ? {} : { release: true as const }
  const closing = leastVoters && {
    closing: { earliest: closesAt - 1000, latest: closesAt, reopenMs: 0, leastVoters },
  }
  const provisions: Provisions = { ...release, paper: true, ...closing, ...setting.provisions }
  const copy = corrects && { uuid: createUuid(seededRandom('copy')) }
  const draft = aDraftWith(
    { ...ONE_SEAT, provisions, ...(corrects && { corrects }) },
    { ...terms, opensAt, closesAt, ...copy },
  )
  const { uuid } = draft
  const prepared = aPreparation(chain.networkId, draft, aRoll(weights.length, weights), true)
  extend(chain, [draftBy(chain, draft)])
  extend(chain, [...prepared.keys, ...prepared.chunks, ...prepared.signatures])
  extend(chain, [], draft.opensAt)

  castVotes(chain, uuid, ...online)
  if (struck.length > 0) strikeOff(chain, uuid, ...struck)
  if (!setting.isOpen) closeElection(chain, uuid)
  return { chain, uuid }
}

/** Creates polls over several electorates on a test chain. */

import type { PollNames } from '../../../core/ledger/record/poll.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import {
  aBallot,
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from './ledger-builders.ts'

/** A poll in three communes. */
export const COMMUNES: PollNames = {
  poll: 'The bridge: part 2',
  electorates: ['Athens', 'Piraeus', 'Marathon'],
}

/** The result of {@link aTalliedPoll}. */
export interface TestPoll {
  readonly id: string
  readonly uuids: readonly string[]
}

export interface TestPollOptions {
  /** Electorates without a roll at the opening, whose elections are abandoned. */
  readonly unprepared?: readonly string[]
  /** Electorates whose last voter casts no ballot, votes on paper and is struck off. */
  readonly onPaper?: readonly string[]
  /** What the drafts have besides the names. */
  readonly draft?: Partial<ElectionDraft>
}

/**
 * Creates a tallied poll. Its electorates have 3, 4, 5 ... voters, of whom 1, 2, 3 ... voted for the first
 * answer and one for the second.
 */
export function aTalliedPoll(
  chain: TestChain,
  { unprepared = [], onPaper = [], draft: more = {} }: TestPollOptions = {},
): TestPoll {
  const names = COMMUNES
  const { networkId } = chain
  const { id, drafts } = pollDrafts(
    networkId,
    keyOf('administrator 1'),
    names,
    names.electorates.map(() => aDraft(more)),
  )
  const parts = drafts.map((draft, i) => aPreparation(networkId, draft, aRoll(3 + i)))
  extend(
    chain,
    parts.map(({ draft }) => draft),
  )
  const ready = drafts.filter((_, i) => !unprepared.includes(names.electorates[i] ?? ''))
  for (const draft of ready) {
    const { keys, chunks, signatures } = parts[drafts.indexOf(draft)]!
    extend(chain, [...keys, ...chunks, ...signatures])
  }
  extend(chain, [], drafts[0]!.opensAt)
  for (const { uuid } of ready) {
    const election = beleniosOf(chain, uuid)
    const yes = recordOf(chain, uuid).roll!.voters - 2
    extend(
      chain,
      Array.from({ length: yes + 1 }, (_, voter) =>
        cast(aBallot(election, voter, [voter < yes ? [1, 0] : [0, 1]])),
      ),
    )
  }
  for (const name of onPaper) {
    const { uuid } = drafts[names.electorates.indexOf(name)]!
    const last = recordOf(chain, uuid).roll!.voters - 1
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((registrar) => aStrike(chain, uuid, registrar, [last])),
    )
  }
  closeElection(chain, drafts[0]!.uuid)
  for (const { uuid, mandatoryTrustees } of ready)
    extend(
      chain,
      mandatoryTrustees.map(({ name }) => aDecryption(chain, uuid, name)),
    )
  return { id, uuids: drafts.map(({ uuid }) => uuid) }
}

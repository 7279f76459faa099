/** A vote without paper that goes through its life step by step. Its last ballot paper gets too few ballots. */

import type { Companion } from '../../../core/election/rules/companion.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import type { Question } from '../../../core/election/types.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { soon } from '../desk/ending.ts'
import { frozenPoll } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import { decryptBy } from '../ledger/endings.ts'
import {
  aBallot,
  aDraft,
  beleniosOf,
  cast,
  extend,
  keyOf,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { MOTION } from './ending-scenes.ts'

export interface LibraryVote {
  readonly id: string
  readonly uuids: readonly string[]
  /** Opens the voting, and casts six ballots for the mayor, four in the ward and two on the library. */
  open(): void
  /** Casts the ballot that the library lacks. */
  complete(): void
  close(): void
  count(): void
}

const SEAT = { kind: 'seats', seats: 1 } as const
const CANDIDATES = ['Mei Tanaka', 'Jonas Lind', 'Rafael Soto', 'Amara Okafor']

/** A choice is an index in the tally, where 0 is a blank vote. */
const PAPERS = [
  {
    name: 'Mayor',
    question: 'Who shall be mayor?',
    answers: CANDIDATES,
    rule: SEAT,
    choices: [1, 1, 1, 2, 3, 0],
  },
  {
    name: 'North ward',
    question: 'Councillor',
    answers: ['Ada Birch', 'Ben Cole'],
    rule: SEAT,
    choices: [2, 2, 2, 1],
  },
  {
    name: 'Library',
    question: 'Shall the library open on Sundays?',
    answers: ['Yes', 'No'],
    rule: MOTION,
    choices: [1, 1],
  },
] as const

/** Publishes three ballot papers, or a plain election that is the library's paper with a mayor's question. */
export function aLibraryVote(chain: TestChain, kind: 'papers' | 'election' = 'papers'): LibraryVote {
  const terms = soon(chain)
  const name = 'Millbrook town election'
  const series: ElectionSeries = {
    kind: 'papers',
    name,
    nonce: 'GnV4KBVfcnFcae',
    papers: PAPERS.map((one) => one.name),
  }
  const id =
    kind === 'papers'
      ? seriesId(chain.networkId, keyOf('administrator 1'), aDraft(terms), series)
      : aDraft().uuid
  const parts = kind === 'papers' ? PAPERS.map((paper) => [paper]) : [[PAPERS[0], PAPERS[2]]]
  const drafts = parts.map((papers, i) => {
    const questions = papers.map(
      ({ question, answers }): Question => ({ question, answers, blank: true, min: 1, max: 1 }),
    )
    const companion: Companion = {
      provisions: { paper: false, leastBallots: 3 },
      appearance: { organiser: { name: 'Town of Millbrook' } },
      rules: { questions: papers.map(({ rule }) => rule) },
    }
    const draft = { ...terms, questions, description: 'The town and its people are invented.' }
    return kind === 'papers'
      ? aDraftWith(
          { ...companion, series },
          { ...draft, uuid: memberUuid(id, i), name: series.papers[i] ?? '' },
        )
      : aDraftWith(companion, { ...draft, name })
  })
  const uuids = frozenPoll(chain, drafts)

  const vote = (paper: number, voter: number): void => {
    const answers = (parts[paper] ?? []).map(({ answers, choices }) =>
      Array.from({ length: answers.length + 1 }, (_, choice) =>
        Number(choice === (choices[voter] ?? voter % 3)),
      ),
    )
    extend(chain, [cast(aBallot(beleniosOf(chain, uuids[paper] ?? ''), voter, answers))])
  }
  return {
    id,
    uuids,
    open: () => {
      extend(chain, [], terms.opensAt)
      for (const [paper, papers] of parts.entries())
        for (const voter of papers.at(-1)?.choices.keys() ?? []) vote(paper, voter)
    },
    complete: () => vote(parts.length - 1, 2),
    close: () => void extend(chain, [], terms.closesAt),
    count: () => {
      for (const uuid of uuids) decryptBy(chain, uuid)
    },
  }
}

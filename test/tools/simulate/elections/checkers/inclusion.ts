/**
 * Every honest voter is on the roll, and the voter's last ballot is the last one on the board under that
 * credential.
 */
import type { CreateElectionChecker } from '../types.ts'
import { Boards, electionIn, hex } from './chain.ts'

export const inclusion: CreateElectionChecker = ({ truth, fail }) => {
  const boards = new Boards()
  return {
    block: (final) => boards.add(final),
    end: (last) => {
      for (const { draft, people } of truth.contests) {
        const record = electionIn(last, draft.uuid)?.record
        if (record?.board === undefined) continue
        const roll = (boards.rollOf(record) ?? []).map(({ credential }) => hex(credential))
        for (const person of people) {
          const { name, credential, choices, onPaper } = person
          if (truth.isFaulty(name)) continue
          if (!roll.includes(hex(credential))) fail(`${name} is not on the roll of ${draft.uuid}`)
          // If plans change, `eligible` and `one-vote` judge the ballots.
          if (onPaper !== undefined || truth.plan.changesPlans) continue
          const counting = truth.ballots.get(boards.lastBallots(draft.uuid).get(hex(credential)) ?? '')
          if (counting?.answers !== choices.at(-1)) fail(`the last ballot of ${name} does not count`)
        }
      }
    },
  }
}

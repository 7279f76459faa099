/**
 * Every election gets its result. Only a mandatory trustee can prevent that, and the API must then name it
 * and no honest one.
 */
import type { CreateChecker } from '../types.ts'
import { electionIn } from './chain.ts'
import { type Minutes, minutesOf } from './minutes.ts'

export const ending: CreateChecker = ({ truth, ask, fail }) => {
  const changing = minutesOf(truth)
  return {
    block: (final) => {
      for (const minutes of changing.values()) minutes.add(final)
    },
    end: async (last) => {
      for (const contest of truth.contests) {
        const { draft, exchange } = contest
        const minutes = changing.get(contest)
        if (minutes !== undefined && needsNoResult(minutes)) continue
        const stuck = [exchange ?? draft, draft].find(
          ({ uuid }) => electionIn(last, uuid)?.record.phase !== 'tallied',
        )
        if (stuck === undefined) continue
        const { body } = await ask(`/api/elections/${stuck.uuid}.json`)
        const { phase, reason, waiting }: Readonly<Record<string, string | undefined>> = JSON.parse(body)
        const said = reason ?? waiting ?? body
        const culprit = draft.mandatoryTrustees.find(({ name }) => truth.isFaulty(name))
        if (culprit === undefined) fail(`election ${stuck.uuid} has no result, in phase ${phase}: ${said}`)
        else if (!said.includes(culprit.name))
          fail(`election ${stuck.uuid} is stuck in phase ${phase} and does not name ${culprit.name}: ${said}`)
      }
    },
  }
}

/** Whether registrars have cancelled the election or never opened it, or trustees wait for their operators. */
function needsNoResult({ isCancelled, opening, closing, hasTooFewBallots }: Minutes): boolean {
  return isCancelled || opening > closing || hasTooFewBallots
}

/**
 * Every election gets its result. Only a mandatory trustee can prevent that, and the API must then name it
 * and no honest one.
 */
import type { CreateChecker } from '../types.ts'
import { electionIn } from './chain.ts'

export const ending: CreateChecker = ({ truth, ask, fail }) => ({
  end: async (last) => {
    for (const { draft, exchange } of truth.contests) {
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
})

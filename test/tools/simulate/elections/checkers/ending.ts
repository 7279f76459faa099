/**
 * Every election gets its result. Only a mandatory trustee can prevent that, and the API must then name it
 * and no honest one. Operators can also refuse a count that needs their permission. From protocol version 5
 * on, the result is declared, and a count that cannot finish fails.
 */
import type { CreateElectionChecker, Truth } from '../types.ts'
import { electionIn } from './chain.ts'
import type { Minutes } from './minutes.ts'
import { MinutedProceedings } from './proceedings.ts'

export const ending: CreateElectionChecker = ({ truth, ask, fail }) => {
  const proceedings = new MinutedProceedings(truth)
  return {
    block: (final) => proceedings.add(final),
    end: async (last) => {
      const isOver = proceedings.all.every(({ isLive }) => !isLive)
      for (const minutes of proceedings.all) {
        const { draft, exchange, provisions } = minutes.contest
        if (truth.plan.hasEndings && isOver && minutes.phase === 'tallied' && !minutes.declaration)
          fail(`the result of election ${draft.uuid} is not declared`)
        if (provisions.countMs !== undefined && minutes.isLive)
          fail(`election ${draft.uuid} has not ended, in phase ${minutes.phase}`)
        if (truth.plan.changesPlans && needsNoResult(minutes)) continue
        const stuck = [exchange ?? draft, draft].find(
          ({ uuid }) => electionIn(last, uuid)?.record.phase !== 'tallied',
        )
        if (stuck === undefined) continue
        const hasTimedOut = electionIn(last, stuck.uuid)?.record.ending?.cause?.code === 'countTimedOut'
        if ((minutes.phase === 'decrypting' || hasTimedOut) && isRefused(minutes, truth)) continue
        const { body } = await ask(`/api/elections/${stuck.uuid}.json`)
        const { phase, reason, waiting }: Readonly<Record<string, string | undefined>> = JSON.parse(body)
        const said = reason ?? waiting ?? body
        const culprit = draft.mandatoryTrustees.find(({ name }) => truth.isFaulty(name))
        if (culprit === undefined) fail(`election ${stuck.uuid} has no result, in phase ${phase}: ${said}`)
        else if (!hasTimedOut && !said.includes(culprit.name))
          fail(`election ${stuck.uuid} is stuck in phase ${phase} and does not name ${culprit.name}: ${said}`)
      }
    },
  }
}

/** Whether honest operators have refused the count, and the other honest trustees are too few to finish it. */
function isRefused({ contest: { draft } }: Minutes, truth: Truth): boolean {
  const refusals = truth.decisions.filter(({ uuid, isAllowed }) => uuid === draft.uuid && !isAllowed)
  const isHonest = ({ name }: { name: string }): boolean => !truth.isFaulty(name)
  const refuses = ({ name }: { name: string }): boolean => refusals.some(({ trustee }) => trustee === name)
  if (draft.mandatoryTrustees.filter(isHonest).some(refuses)) return true

  const honest = draft.trustees.filter(isHonest)
  return honest.some(refuses) && honest.filter((one) => !refuses(one)).length < draft.trusteeThreshold
}

/** Whether the election was never drafted or opened, is cancelled, or fails for lack of ballots. */
function needsNoResult(minutes: Minutes): boolean {
  const { contest, phase, isCancelled, opening, closing, isBelowMinimum } = minutes
  if (phase === undefined) return contest.original !== undefined || contest.part === 'motion'
  return isCancelled || opening > closing || (isBelowMinimum && !minutes.canSeal)
}

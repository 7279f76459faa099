/** The record has the true number and weight of the people who may vote, and each of them can vote. */
import type { CreateElectionChecker } from '../types.ts'
import { hex } from './chain.ts'
import { byMinutes } from './proceedings.ts'

const DENIALS = ['not-open', 'unknown-credential', 'spare-unused', 'revoked', 'struck-off', 'already-voted']

export const eligible: CreateElectionChecker = byMinutes((minutes) => ({
  record: ({ roll, course }) => {
    if (roll === undefined) return undefined
    const { voters, totalWeight } = course?.eligible ?? roll
    const { length } = minutes.eligible
    const weight = minutes.eligible.reduce((sum, voter) => sum + voter.weight, 0n)
    return voters === length && totalWeight === weight
      ? undefined
      : `the record has ${voters} voters of weight ${totalWeight}, and ${length} of weight ${weight} may vote`
  },
  answer: (credential, code, time) => {
    if (!DENIALS.includes(code) || !minutes.isVotingAt(time) || minutes.faultOf(credential)) return undefined
    const { name, ballot } = minutes.holders.get(hex(credential))!
    return minutes.provisions.oneBallot && ballot ? undefined : `${name} may vote, and is told "${code}"`
  },
}))

/** No record names an honest trustee as being at fault. */
import type { CreateElectionChecker } from '../types.ts'
import { trusteeAt, trusteeOwning } from './chain.ts'

export const blame: CreateElectionChecker = ({ truth, fail }) => ({
  block: ({ elections }) => {
    for (const election of elections) {
      const { draft, mixing } = election.record
      const faults = [
        ...election.ceremony.faults.map(({ place, kind }) => ({ name: trusteeAt(draft, place), kind })),
        ...(mixing?.faults ?? []).map(({ owner, kind }) => ({ name: trusteeOwning(election, owner), kind })),
      ]
      const parties = [...draft.mandatoryTrustees, ...draft.trustees]
      for (const { name, kind } of faults) {
        const key = parties.find((party) => party.name === name)?.publicKey ?? new Uint8Array()
        const isInstitution = truth.institutions.get(name) === Buffer.from(key).toString('hex')
        if (isInstitution && !truth.isFaulty(name))
          fail(`election ${draft.uuid} blames the honest ${name}: ${kind}`)
      }
    }
  },
})

/** Finds the voters of a corrected copy who were struck off in its original. Their credentials differ. */

import { type CertifiedElection, type Client, readOriginals } from '../../../../client/index.ts'
import { fromHex, toHex } from '../../../../core/base/index.ts'
import {
  type ElectionRecord,
  firstCredential,
  isCorrectedElectionCopy,
} from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../base/error.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { singleRegister } from '../../register/codes/changes/added.ts'
import { loadEndedRegister, type OldFiles } from '../../register/codes/changes/copy.ts'
import { labelOf } from '../../register/codes/compare.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import { noteCarried } from '../release/carried-notes.ts'
import { electionName } from '../requests/requests.ts'
import { listVoters, STRIKE, signStrikes } from './strike.ts'

export interface CarriedVoter extends PaperVoter {
  readonly person: ListedPerson
}

export interface CarriedStrikes {
  readonly original: CertifiedElection
  /** The struck-off voters, with their credentials in the copy. */
  readonly voters: readonly CarriedVoter[]
  /** The names of struck-off voters who are missing from the copy. */
  readonly absent: readonly string[]
}

/** Loads the register of any original of a copy, because an earlier copy may have ended without the strikes. */
async function loadAnyOriginalRegister(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles,
): Promise<VoterRegister> {
  const originals = (await readOriginals(client, copy)).map(({ record }) => record)
  for (const earlier of originals.filter(isCorrectedElectionCopy).reverse()) {
    const register = await loadEndedRegister(client, earlier, files).catch((error: unknown) => {
      if (error instanceof OfficeError && error.code === 'register-unfit') return undefined
      throw error
    })
    if (register !== undefined) return register
  }
  return loadEndedRegister(client, copy, files)
}

/** Matches the people by the registers of both elections. `register` is that of the copy. */
export async function fetchCarriedStrikes(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles & { readonly register: string },
): Promise<CarriedStrikes> {
  const { record, owners } = (await loadAnyOriginalRegister(client, copy, files)).elections[0]!
  const { uuid } = record.draft
  const present = await loadVoterRegister(singleRegister(copy, files.register))

  const firsts = [...(await client.struckOff(uuid))].map((key) =>
    toHex(firstCredential(record, fromHex(key)!)),
  )

  const voters: CarriedVoter[] = []
  const absent: string[] = []
  for (const first of new Set(firsts)) {
    const person = owners.get(first)
    if (person === undefined)
      throw new OfficeError(
        'register-unfit',
        `${files.oldRegister} lacks a voter who was struck off in ${uuid}`,
      )

    const inCopy = present.find(person)
    const credential = inCopy && present.currentCode(inCopy)
    if (credential === undefined) absent.push(labelOf(person))
    else voters.push({ name: labelOf(person), credential, person })
  }

  return { original: await client.election(uuid), voters, absent }
}

/** Strikes the original's paper voters off a copy. The desk and a roll's signature ask for this beforehand. */
export function carryAct({ original, voters }: CarriedStrikes): typeof STRIKE {
  const story = `They voted on paper in ${electionName(original.record)}. Sign only if those ballots stay valid. They can then not vote again.`
  return {
    ...STRIKE,
    view: (plan, viewer) => ({ ...STRIKE.view(plan, viewer), parts: [story, listVoters(voters)] }),
    sign: async (plan, session) => {
      await noteCarried(session, plan.elections[0]!, voters)
      return signStrikes(plan, session)
    },
  }
}

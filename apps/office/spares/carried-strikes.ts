/** Finds the voters of a corrected copy who were struck off in its original. Their credentials differ. */
import type { CertifiedElection, Client } from '../../../client/index.ts'
import { fromHex, toHex } from '../../../core/base/index.ts'
import { type ElectionRecord, firstCredential } from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import { labelOf } from '../voters/compare.ts'
import type { PaperVoter } from '../voters/paper-voters.ts'
import { loadVoterRegister } from '../voters/voter-register.ts'
import { singleRegister } from './added.ts'
import { type OldFiles, ownRegister } from './copy.ts'

export interface CarriedStrikes {
  readonly original: CertifiedElection
  /** The struck-off voters, with their credentials in the copy. */
  readonly voters: readonly PaperVoter[]
  /** The names of the struck-off voters whom the copy does not have. */
  readonly absent: readonly string[]
}

/** Matches the people by the registers of both elections. `register` is that of the copy. */
export async function paperVotersOf(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles & { readonly register: string },
): Promise<CarriedStrikes> {
  const { record, owners } = (await ownRegister(client, copy, files)).elections[0]!
  const { uuid } = record.draft
  const present = await loadVoterRegister(singleRegister(copy, files.register))
  const [voters, absent]: [PaperVoter[], string[]] = [[], []]
  const firsts = [...(await client.struckOff(uuid))].map((one) =>
    toHex(firstCredential(record, fromHex(one)!)),
  )
  for (const first of new Set(firsts)) {
    const person = owners.get(first)
    if (person === undefined)
      throw new OfficeError(
        'register-unfit',
        `${files.oldRegister} lacks a voter who was struck off in ${uuid}`,
      )
    const found = present.find(person)
    const credential = found && present.currentCode(found)
    if (credential === undefined) absent.push(labelOf(person))
    else voters.push({ name: labelOf(person), credential })
  }
  return { original: await client.election(uuid), voters, absent }
}

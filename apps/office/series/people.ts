/** Finds the credentials that a voter has on each ballot paper. */
import type { CertifiedElection, Client } from '../../../client/index.ts'
import { fromHex, toHex } from '../../../core/base/index.ts'
import { isVoid } from '../../../core/ledger/index.ts'
import { OfficeError, usageError } from '../error.ts'
import type { Registers } from '../spares/added.ts'
import { oneLine } from '../text.ts'
import { labelOf } from '../voters/compare.ts'
import { personKey } from '../voters/directory.ts'
import { readRegisterFile } from '../voters/register.ts'
import { loadVoterRegister } from '../voters/voter-register.ts'
import { fetchPapers } from './papers.ts'
import { REGISTERS_FILE, withRegisters } from './registers.ts'

/** A paper, with the path of its register. */
export interface RegisteredPaper {
  readonly read: CertifiedElection
  readonly register: string
}

export interface PapersRegisters extends Registers {
  /** The path of the register of all voters. Its credentials only identify people, and are on no roll. */
  readonly all: string
  readonly papers: readonly RegisteredPaper[]
  readonly cancelled?: readonly RegisteredPaper[]
}

/** Runs `use` with the registers in these files: a `registers.zip`, then those of corrected papers. */
export async function withPapersRegisters<T>(
  client: Client,
  id: string,
  [packed, ...loose]: readonly string[],
  use: (registers: PapersRegisters) => Promise<T>,
): Promise<T> {
  if (packed === undefined)
    throw usageError(`${id} has several ballot papers; add --register ${REGISTERS_FILE}`)
  const certified = await fetchPapers(client, id)
  const ofCopies = new Map<string | undefined, string>()
  for (const file of loose) ofCopies.set((await readRegisterFile('', file)).proven()?.uuid, file)
  return withRegisters(packed, certified, (files) => {
    const live = certified.papers.filter(({ record }) => !isVoid(record))
    const registered = (read: CertifiedElection): RegisteredPaper => {
      const { uuid, name } = read.record.draft
      const register = files.get(uuid)?.register ?? ofCopies.get(uuid)
      if (register !== undefined) return { read, register }
      throw usageError(
        `"${oneLine(name)}" was corrected; after ${packed}, also give the register of its copy ${uuid}`,
      )
    }
    const [papers, cancelled] = [live.map(registered), certified.cancelled.map(registered)]
    return use({ all: files.get(id)!.register, origin: packed, papers, cancelled })
  })
}

export interface PaperPeople extends RegisteredPaper {
  /** The credentials on this paper, by the hexadecimal credentials in the register of all voters. */
  readonly credentials: ReadonlyMap<string, Uint8Array>
  /** The people who are on a corrected paper, but not in the register of all voters. */
  readonly unmatched: readonly string[]
}

/** Matches the register of each paper with the register of all voters. */
export async function peopleOnPapers(registers: PapersRegisters): Promise<readonly PaperPeople[]> {
  const { people, elections } = await loadVoterRegister(registers)
  const known = new Map<string, string>()
  for (const person of people) {
    if (known.has(personKey(person)))
      throw new OfficeError(
        'register-unfit',
        `the register has "${labelOf(person)}" twice; use the one that you signed with`,
      )
    known.set(personKey(person), toHex(person.credentialOf()))
  }
  if (new Set(known.values()).size < known.size)
    throw new OfficeError(
      'register-unfit',
      'the register has a credential twice; use the one that you signed with',
    )
  return registers.papers.map((paper, i) => {
    const credentials = new Map<string, Uint8Array>()
    const unmatched: string[] = []
    for (const [credential, person] of elections[i]!.owners) {
      const key = known.get(personKey(person))
      if (key === undefined || credentials.has(key)) unmatched.push(labelOf(person))
      else credentials.set(key, fromHex(credential)!)
    }
    return { ...paper, credentials, unmatched }
  })
}

/** Plans a change for one voter. The command gives the voter's name and the files of the registers. */

import { dirname, join } from 'node:path'
import { pathExists } from '../../../../node/home/home.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import { usageError } from '../../base/error.ts'
import { readText } from '../../base/files/read-write.ts'
import { MOTIONS_BYTES_MAX } from '../../base/limits.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { cleanName, nameKey, voterNameError } from '../../importing/voters/names.ts'
import { weightIn } from '../../importing/voters/weights.ts'
import { draftNames, recordsIn, uuidsOf } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { notePerson } from '../../register/codes/changes/added.ts'
import { MOTIONS_FILE, motionRollsIn } from '../../register/codes/motion-rolls.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import { checkOwnRegisters } from '../release/noted-registers.ts'
import { planVoterChange, type VoterDecision, type VoterPlan } from './code-change.ts'
import type { LoadMotionRolls } from './motions.ts'
import { fetchVoterGroup, findVoter, withRegistersOf } from './voter-group.ts'

export interface NamedVoterChange {
  readonly register: readonly string[]
  readonly reason?: string
  /** The path of a meeting's `motions.json`. Default: beside the register. */
  readonly motions?: string
  /** The number, weight and ballot papers of a new voter. */
  readonly number?: string
  readonly weight?: string
  readonly paper?: readonly string[]
}

/** Plans a change. Fails if a register is not the signed one, or if the public reason names the voter. */
export async function planNamedVoterChange(
  session: SigningSession,
  id: string,
  { kind, voter }: { readonly kind: VoterDecision['kind']; readonly voter: string },
  options: NamedVoterChange,
): Promise<VoterPlan & { readonly person: ListedPerson }> {
  const { client, key } = session
  const { register, reason, motions } = options
  const typed = kind === 'add' ? checkNewVoter(voter, options) : undefined
  const group = await fetchVoterGroup(client, id)
  const { voters, doubts } = await withRegistersOf(client, group, register, async (registers) => {
    const doubts = await checkOwnRegisters(session, registers.papers.concat(registers.cancelled ?? []))
    if (typed) await notePerson(registers, typed)
    return { voters: await loadVoterRegister(registers), doubts }
  })

  const person = typed ?? findVoter(voters.people, voter)
  requireNameless(reason, person)
  const addition = typed && { weight: chooseWeight(voters, options), papers: choosePapers(voters, options) }
  const loadMotions: LoadMotionRolls = async (roster) => {
    const path = motions ?? join(dirname(register[0]!), MOTIONS_FILE)
    if (motions === undefined && !(await pathExists(path))) return undefined
    return motionRollsIn(await readText(path, MOTIONS_BYTES_MAX), roster, path)
  }
  const plan = await planVoterChange(client, voters, { kind, person, reason, loadMotions, ...addition }, key)
  return { ...plan, person, group, warnings: [...doubts, ...(plan.warnings ?? [])] }
}

function checkNewVoter(typed: string, { number = '' }: NamedVoterChange): ListedPerson {
  const name = cleanName(typed)
  const id = cleanName(number)
  const fault = voterNameError(name) ?? (id === '' ? undefined : voterNameError(id))
  if (fault !== undefined) throw usageError(`correct the name or number of the new voter: ${textOf(fault)}`)
  return { name, id }
}

/** Fails if a public reason has all parts of a voter's name. */
export function requireNameless(reason: string | undefined, { name }: ListedPerson): void {
  const words = (text = ''): readonly string[] =>
    text
      .split(/[^\p{L}\p{M}\p{N}]+/u)
      .filter(Boolean)
      .map(nameKey)
  if (reason !== undefined && words(name).every((word) => words(reason).includes(word)))
    throw usageError("the reason stays public for ever; leave the voter's name out of it")
}

function choosePapers({ elections }: VoterRegister, { paper = [] }: NamedVoterChange): readonly string[] {
  const records = recordsIn(elections)
  if (records.length === 1 && paper.length === 0) return uuidsOf(records)
  const chosen = records.filter(({ draft }) => paper.includes(draft.name))
  if (chosen.length > 0 && chosen.length === paper.length) return uuidsOf(chosen)
  throw usageError("Name the voter's ballot papers.").withRemedy('choose-papers', {
    names: draftNames(records),
  })
}

function chooseWeight({ weightScale }: VoterRegister, { weight: typed = '1' }: NamedVoterChange): bigint {
  const weight = weightIn(typed, weightScale)
  if (weight) return BigInt(weight)
  throw usageError(`no spare code has ${typed} votes; give a number as on the list of voters`)
}

/**
 * Reads the voters that this desk knows. The register gives each voter's public credential, and the list of
 * voters tells namesakes apart.
 */
import { join } from 'node:path'
import { toHex } from '../../../core/base/index.ts'
import { readInput } from '../../office/files.ts'
import { lastRead } from '../../office/last-read.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { registersIn } from '../../office/voters/forget.ts'
import { enrolledBeside, missingBeside } from '../../office/voters/missing.ts'
import { type Electorate, electorateOf, electorateWithMissing } from '../../office/voters/paper-list.ts'
import { readRegister } from '../../office/voters/register.ts'
import { readVoterList, type Voter } from '../../office/voters/voter-list.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { countedIn, registerPath } from '../enrolment/counted.ts'
import { acceptedRegisters } from '../enrolment/registers.ts'
import { keptRegister } from '../voters/kept-register.ts'
import { aboutOf, type RegisteredVoter } from './search.ts'

/**
 * The voters in this desk's registers (`people`), and the listed voters who are in no register (`absent`).
 */
export type DeskElectorate = Electorate<RegisteredVoter>

/** Caches the voters of the election that was read last. A register never changes, but it can be deleted. */
const last = lastRead<DeskElectorate>()

/**
 * Returns the path of the register. Undefined if the register is at another desk or deleted, or if the
 * accepted roll is not this desk's roll.
 */
export async function registerOf({ folder, situation }: ElectionVisit): Promise<string | undefined> {
  const accepted = situation.election?.record.roll
  if (accepted === undefined || toHex(accepted.hash) !== situation.files.roll) return undefined
  return (await registersIn(folder.credentials))[0]
}

/**
 * Reads the register's voters, in the order of the list of voters. Undefined if {@link registerOf} finds no
 * register.
 */
export async function peopleOf(election: ElectionVisit): Promise<DeskElectorate | undefined> {
  const register = await registerOf(election)
  return peopleIn(election, new Map(register === undefined ? [] : [[election.uuid, register]]))
}

/**
 * Reads the voters that this desk can strike off. They come from the desk's own register, or from the
 * register that it stored when signing another registrar's roll.
 *
 * If the roll comes from exchanges, the voters come from the registers of the exchanges that were held. A
 * voter's `credential` is then the ticket with which the voter entered the exchange, because the registrars
 * do not know the credential that the voter got for it. An exchange's register is used only if it belongs to
 * that exchange's accepted roll.
 */
export async function paperElectorateOf(election: ElectionVisit): Promise<DeskElectorate | undefined> {
  const own = (await registerOf(election)) ?? (await keptRegister(election))
  if (own !== undefined) return peopleIn(election, new Map([[election.uuid, own]]))
  const hasExchanges = (election.situation.exchanges ?? []).length > 0
  return peopleIn(election, hasExchanges ? await acceptedRegisters(election) : new Map(), true)
}

/** Returns the people of {@link paperElectorateOf} who are in a register. */
export async function paperPeopleOf(
  election: ElectionVisit,
): Promise<readonly RegisteredVoter[] | undefined> {
  return (await paperElectorateOf(election))?.people
}

/** Reads the people in the given registers. `registers` maps election uuids to the registers' paths. */
async function peopleIn(
  election: ElectionVisit,
  registers: ReadonlyMap<string, string>,
  isTicket = false,
): Promise<DeskElectorate | undefined> {
  if (registers.size === 0) {
    last.forget()
    return undefined
  }
  const paths = [...registers.values()]
  const read = async (): Promise<DeskElectorate> => {
    const registered = await Promise.all([...registers].map(([uuid, path]) => readRegister(uuid, path)))
    const list = await listOf(election)
    const { people, absent } =
      list.length > 0
        ? electorateOf(registered.flat(), list)
        : electorateWithMissing(registered.flat(), await othersOf(election, registers).catch(() => []))
    const voters = people.map(({ credentialOf, isSecret: _, ...person }) => ({
      ...person,
      about: aboutOf({ ...person, others: person.listed?.others ?? [] }),
      credential: toHex(credentialOf()),
      ...(isTicket && { isTicket }),
    }))
    return { people: voters, absent }
  }
  return last.read(paths, read, election.journal.voters)
}

/**
 * Reads the voters who are in none of the given registers. They are listed in files next to each register. A
 * stored copy of a register has no such files, so this also looks next to the originals in the folder
 * `enrolment`.
 */
async function othersOf(
  { folder }: ElectionVisit,
  registers: ReadonlyMap<string, string>,
): Promise<readonly Voter[]> {
  const counted = await countedIn(folder)
  const rolls = counted?.rolls.filter(({ election }) => registers.has(election)) ?? []
  const paths = [...registers.values(), ...rolls.map((roll) => registerPath(folder, counted!, roll))]
  return [...(await missingBeside(paths)), ...(await enrolledBeside(paths))]
}

/** Reads the voters of the accepted list; none if its file was deleted. */
async function listOf({ folder, journal }: ElectionVisit): Promise<readonly Voter[]> {
  if (journal.voters === undefined) return []
  const { file, options } = journal.voters
  const bytes = await readInput(join(folder.path, file), VOTERS_BYTES_MAX).catch(() => new Uint8Array(0))
  const list = readVoterList(bytes, options)
  return list.ok ? list.value.voters : []
}

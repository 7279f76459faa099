/** The voters as this desk knows them: the register says who has which public credential, and the list of voters tells people of one name apart. */
import { join } from 'node:path'
import { toHex } from '../../base/index.ts'
import { readInput } from '../../office/files.ts'
import { lastRead } from '../../office/last-read.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { registersIn } from '../../office/voters/forget.ts'
import { type Registered, readRegister } from '../../office/voters/register.ts'
import { readVoterList, type Voter } from '../../office/voters/voter-list.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { acceptedRegisters } from '../enrolment/registers.ts'
import { keptRegister } from '../voters/kept-register.ts'
import type { RegisteredVoter } from './search.ts'

/** Cells that tell two people apart. */
const CELLS_SHOWN = 3

/** The people of the election that was last asked for. The register never changes, but it can be deleted. */
const last = lastRead<readonly RegisteredVoter[]>()

/** Returns the path of the register. Undefined if it is at another desk or deleted, or if the registrars have accepted another list than the one from here. */
export async function registerOf({ folder, situation }: ElectionVisit): Promise<string | undefined> {
  const accepted = situation.election?.record.roll
  if (accepted === undefined || toHex(accepted.hash) !== situation.files.roll) return undefined
  return (await registersIn(folder.credentials))[0]
}

/** Reads all voters of the register in the order of the list; undefined like {@link registerOf}. */
export async function peopleOf(election: ElectionVisit): Promise<readonly RegisteredVoter[] | undefined> {
  return peopleIn(election, await registerOf(election))
}

async function peopleIn(
  election: ElectionVisit,
  register: string | undefined,
): Promise<readonly RegisteredVoter[] | undefined> {
  if (register === undefined) {
    last.forget()
    return undefined
  }
  return last.read([register], () => readPeople(election, register))
}

/**
 * Reads the voters that this desk can strike off. They come from its own register, or from the one that it kept
 * when it signed the roll.
 *
 * If the roll comes from an exchange, these are the people on the registers of the exchanges that were held, and
 * their `credential` is a ticket: the registrars do not know their credentials. A register counts only if its
 * exchange has accepted the roll beside it.
 */
export async function paperPeopleOf(
  election: ElectionVisit,
): Promise<readonly RegisteredVoter[] | undefined> {
  const own = await peopleIn(election, (await registerOf(election)) ?? (await keptRegister(election)))
  if (own !== undefined || (election.situation.exchanges ?? []).length === 0) return own
  const all = await Promise.all(
    [...(await acceptedRegisters(election))].map(async ([exchange, path]) =>
      (await readRegister(exchange, path)).map((person) => ({
        ...registeredVoter(person),
        isTicket: true,
      })),
    ),
  )
  return all.length === 0 ? undefined : all.flat()
}

function registeredVoter(
  { name, id = '', email = '', credentialOf }: Registered,
  others: readonly string[] = [],
): RegisteredVoter {
  const cells = [id, ...others, email].filter((cell) => cell !== '')
  return { name, about: cells.slice(0, CELLS_SHOWN).join(', '), credential: toHex(credentialOf()), cells }
}

async function readPeople(election: ElectionVisit, register: string): Promise<readonly RegisteredVoter[]> {
  const registered = await readRegister(election.uuid, register)
  // The register was made from this list, in its order.
  const listed = await listOf(election)
  return registered.map((person, i) =>
    registeredVoter(person, listed[i]?.name === person.name ? listed[i].others : []),
  )
}

/** The voters of the accepted list; none if the file is gone. */
async function listOf({ folder, journal }: ElectionVisit): Promise<readonly Voter[]> {
  if (journal.voters === undefined) return []
  const { file, options } = journal.voters
  const bytes = await readInput(join(folder.path, file), VOTERS_BYTES_MAX).catch(() => new Uint8Array(0))
  const list = readVoterList(bytes, options)
  return list.ok ? list.value.voters : []
}

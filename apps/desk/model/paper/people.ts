/**
 * Reads the voters that this desk knows. The register gives each voter's public credential. The list of
 * voters adds details that distinguish people with the same name.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { createReadCache } from '../../../office/base/files/read-cache.ts'
import { personKey } from '../../../office/importing/voters/directory.ts'
import type { ListedVoter } from '../../../office/importing/voters/voter-list.ts'
import { registersIn } from '../../../office/register/codes/forget.ts'
import { type RegisterEntry, readRegister } from '../../../office/register/codes/register.ts'
import { loadLatecomers } from '../../../office/register/codes/voter-register.ts'
import { loadEnrolledVoters, loadMissingVoters } from '../../../office/register/turnout/missing.ts'
import {
  electorateOf,
  electorateWithMissing,
  type PaperElectorate,
} from '../../../office/register/turnout/paper-list.ts'
import { loadCounted, registerPath } from '../../store/enrolment.ts'
import type { DeskElection } from '../desk-election.ts'
import { findAcceptedRegisters } from '../enrolment/registers.ts'
import { unlessFailed } from '../failures.ts'
import { knownRegisters, loadChangedRegister } from '../spares.ts'
import { loadAcceptedList } from '../voters/list.ts'
import { findStoredRegister } from '../voters/stored-register.ts'
import { aboutOf, addressIndexes, type RegisteredVoter } from './search.ts'

/**
 * The voters that this desk knows. `people` are in one of the desk's registers. `absent` are on the list of
 * voters, but in no register.
 */
export interface DeskElectorate extends PaperElectorate<RegisteredVoter> {
  readonly absent: readonly (PaperElectorate<RegisteredVoter>['absent'][number] &
    Pick<RegisteredVoter, 'about'>)[]
}

/** Caches the voters of the election that was read last. A register never changes, but it can be deleted. */
const cache = createReadCache<DeskElectorate>()

/**
 * Returns the path of the register. Returns undefined if the register is at another desk or has been deleted,
 * or if the roll that the network has accepted is not this desk's roll.
 */
export async function registerOf({
  folder,
  acceptedRoll,
  snapshot,
}: DeskElection): Promise<string | undefined> {
  if (acceptedRoll === undefined || acceptedRoll !== snapshot.files.roll) return undefined
  return (await registersIn(folder.credentials))[0]
}

/** Returns the path of this desk's own register, or else of the one that it has stored for another's roll. */
export async function findRegister(election: DeskElection): Promise<string | undefined> {
  return (await registerOf(election)) ?? findStoredRegister(election)
}

/** Reads the register's voters, in the order of the list of voters. Undefined if this desk has no register. */
export function loadPeople(election: DeskElection): Promise<DeskElectorate | undefined> {
  return loadPaperElectorate(election, false)
}

/**
 * Reads the voters that this desk can strike off. They come from the desk's own register, or from the copy of
 * a register that the desk stored when it signed another registrar's roll.
 *
 * If the election's roll was produced by exchanges, the voters come from the registers of the exchanges that
 * were held. A voter's `credential` field then holds the voter's ticket, because the registrars do not know
 * which credential the voter handed in with that ticket. An exchange's register is used only if it matches
 * the roll that the network has accepted for that exchange.
 */
export async function loadPaperElectorate(
  election: DeskElection,
  readsTickets: boolean = Boolean(election.snapshot.exchanges?.length),
): Promise<DeskElectorate | undefined> {
  const own = await findRegister(election)
  const isTicket = !own && readsTickets
  const registers = isTicket
    ? await findAcceptedRegisters(election)
    : new Map(own ? [[election.uuid, own]] : [])
  if (registers.size === 0) {
    cache.forget()
    return undefined
  }

  const paths = [...registers.values()]
  const register = await loadChangedRegister(election)
  const shared = election.papers && (await knownRegisters(election, paths[0]!))
  const read = async (): Promise<DeskElectorate> => {
    const registered = [
      ...(await flatMapAsync([...registers], ([uuid, path]) => readRegister(uuid, path))),
      ...(register?.added ?? []).map(
        ({ name, id = '', credentialOf }): RegisterEntry => ({ name, id, credentialOf }),
      ),
      ...(shared ? await loadLatecomers(shared) : []).map((person) => ({ ...person, isLatecomer: true })),
    ]
    const list = await unlessFailed(loadAcceptedList(election.folder, election.progress))
    const address = list ? addressIndexes(list) : []
    const { people, absent } = list
      ? electorateOf(registered, list.voters)
      : electorateWithMissing(registered, (await unlessFailed(loadUnregistered(election, registers))) ?? [])
    const voters = people.map(({ credentialOf, isSecret: _, history, ...person }) => ({
      ...person,
      about: aboutOf({ ...person, others: person.listed?.others ?? [] }, address),
      credential: toHex(credentialOf()),
      ...present({
        revoked:
          register?.status(person).revoked ??
          (history?.letter === 'proxy' ? ('replaced' as const) : undefined),
      }),
      ...(isTicket && { isTicket }),
    }))
    return { people: voters, absent: absent.map((voter) => ({ ...voter, about: aboutOf(voter, address) })) }
  }

  const changes = register?.changes.map(({ kind, state }) => [kind, state])
  const files = [...paths, ...(shared?.papers.map((paper) => paper.register) ?? [])]
  return cache.read(files, read, [election.progress.voters, changes, register?.added.map(personKey)])
}

/** Like {@link loadPaperElectorate}, but returns only the people who are in a register. */
export async function loadPaperPeople(
  election: DeskElection,
): Promise<readonly RegisteredVoter[] | undefined> {
  return (await loadPaperElectorate(election))?.people
}

/**
 * Reads the voters who are in none of the given registers. Such voters are listed in separate files next to
 * each register. A stored copy of a register has no such files, so this function also looks next to the
 * original registers in the `enrolment` folder.
 */
async function loadUnregistered(
  { folder }: DeskElection,
  registers: ReadonlyMap<string, string>,
): Promise<readonly ListedVoter[]> {
  const counted = await loadCounted(folder)
  const rolls = counted?.rolls ?? []
  const originals = rolls.filter(({ election }) => registers.has(election))
  const paths = [...registers.values(), ...originals.map((roll) => registerPath(folder, counted!, roll))]
  return [
    ...(await loadMissingVoters(paths)),
    ...(await loadEnrolledVoters(
      paths,
      rolls.map(({ election }) => election),
    )),
  ]
}

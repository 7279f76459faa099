/**
 * Reads the public credentials, or the tickets for an exchange, of voters who did not log in and get a letter
 * instead. `psephos credentials generate` creates these from the list of people who are not on a roll. The
 * other registrars need only the resulting register and roll, which contain no voting codes.
 */

import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { setOf, sumOf } from '../../../core/base/collections.ts'
import { flatMapAsync } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { listText } from '../../../core/base/text.ts'
import { type ExchangeTerms, isReserveOf } from '../../../core/election/exchange/exchange.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { rollEntries } from '../../../core/election/voters/roll.ts'
import { pathExists } from '../../../node/home/home.ts'
import { say, warn } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import type { Reporter } from '../../office/base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { PersonDirectory } from '../../office/importing/voters/directory.ts'
import { finderOf, labelOf } from '../../office/register/codes/compare.ts'
import { registerIn } from '../../office/register/codes/credentials-file.ts'
import { findExisting } from '../../office/register/codes/forget.ts'
import { readRegisterFile } from '../../office/register/codes/register.ts'
import { readRoll } from '../../office/register/codes/roll.ts'
import type { IndexedVoter, VoterIndex } from '../entries/people.ts'
import { indexExchanges } from '../entries/terms.ts'
import type { Enrollee } from '../evidence/merge.ts'
import { maxTickets } from '../evidence/overfull.ts'
import { type LetterRoll, type MadeRolls, type MakeRollOptions, makeEnrolledRolls } from './roll.ts'

/** Like {@link makeEnrolledRolls}, but adds the `letters`: the directories of people who did not log in. */
export function makeRolls(
  files: readonly string[],
  { letters = [], ...options }: MakeRollOptions & { readonly letters?: readonly string[] },
  reporter: Reporter,
): Promise<MadeRolls> {
  return makeEnrolledRolls(files, options, reporter, async ({ terms, rolls, people }) => {
    if (terms.series === undefined)
      return readLetters(letters, rolls, people, indexExchanges(terms), reporter)
    if (letters.length > 0 && choicesIn(terms.series).length > 0)
      throw new Refusal('usage', say.register.chosenPapers)
    // The letters were made for the whole series. `roll sign` checks that each has its voter's papers.
    return flatMapAsync([...rolls], (roll) =>
      readLetters(letters, new Map([roll]), people, new Map(), reporter),
    )
  })
}

/**
 * Reads the register or the roll from each directory of letters in `options`. If the election has exchanges,
 * each option is either `UUID=DIRECTORY` or a directory with a subdirectory for each exchange. Refuses
 * letters for people who are already on a roll, because they could vote twice.
 */
export async function readLetters(
  options: readonly string[],
  rolls: ReadonlyMap<string, readonly Enrollee[]>,
  people: VoterIndex,
  exchanges: ReadonlyMap<string, ExchangeTerms>,
  reporter?: Pick<Reporter, 'warn'>,
): Promise<readonly LetterRoll[]> {
  const directory = new PersonDirectory<IndexedVoter>(people.all)
  const find = finderOf(people.all, directory)
  const onRolls = [...rolls.values()].flat()
  const enrolled = setOf(onRolls, ({ person }) => person.place)

  const readHolders = async (election: string, register: string): Promise<readonly Enrollee[]> => {
    const registerFile = await readRegisterFile(election, register)
    const sealed = registerFile.proven()
    if (sealed === undefined && reporter !== undefined) warn(reporter, say.unsealed({ file: register }))
    if (sealed !== undefined && sealed.uuid !== election)
      throw invalidLetters(
        `${register} was made for ${sealed.uuid}, so its codes cannot vote in ${election}; ` +
          'ask for new letters',
      )

    return registerFile.people.map((holder) => {
      const person = find(holder)
      if (person !== undefined) return { person, credential: holder.credentialOf() }
      const fault =
        directory.find(holder) === 'several'
          ? 'is the name of several voters'
          : 'is not on the list of voters'
      throw invalidLetters(`${register}: "${labelOf(holder)}" ${fault}`)
    })
  }

  const letters: LetterRoll[] = []
  const reserveRegisters: ReserveRegister[] = []
  const elections = [...rolls.keys()]
  for (const [election, directory] of await flatMapAsync(options, (option) =>
    findLetters(option, elections),
  )) {
    const register = await registerIn(directory)
    if (!(await pathExists(register))) {
      if (exchanges.get(election)?.isReserve !== true)
        throw invalidLetters(
          `${directory} has no register, so its letters belong to no person on the list; ask for ` +
            'register.csv of these letters',
        )
      const entries = rollEntries(await readRoll(join(directory, 'roll.json')))
      letters.push({ election, people: [], unnamed: entries })
      continue
    }

    const holders = await readHolders(election, register)
    const twice = holders.filter(({ person }) => enrolled.has(person.place)).map(({ person }) => person.name)
    if (twice.length > 0)
      throw invalidLetters(
        `${listText(twice)} got a letter and have also logged in, so they could vote twice; ` +
          'make letters only for the people in missing.csv',
      )

    for (const { person } of holders) {
      const problem = checkHolder(person, enrolled, exchanges.get(election))
      if (problem !== undefined) throw invalidLetters(`${register}: "${person.name}" ${problem}`)
      enrolled.add(person.place)
    }

    letters.push({ election, people: holders, unnamed: [] })
    const [reserve] = [...exchanges].find(([, terms]) => isReserveOf(terms, exchanges.get(election)!)) ?? []
    const [file] = await findExisting(directory, ['reserve-register.xlsx', 'reserve-register.csv'])
    if (reserve !== undefined && file !== undefined)
      reserveRegisters.push({ reserve, file, holders, owners: await readHolders(reserve, file) })
  }

  requireNamedReserves(letters, exchanges)
  requireRoom(letters, rolls, exchanges)
  requireNewKeys(letters, onRolls)
  return reserveRegisters.reduce(withOwners, letters)
}

interface ReserveRegister {
  /** The id (UUID) of the reserve exchange. */
  readonly reserve: string
  readonly file: string
  /** The people in the register of the first exchange. */
  readonly holders: readonly Enrollee[]
  /** The people in `file`, with their tickets for the reserve exchange. */
  readonly owners: readonly Enrollee[]
}

/** Attaches the names from a reserve exchange's register to its tickets. The rolls do not change. */
function withOwners(
  letters: readonly LetterRoll[],
  { reserve, file, holders, owners }: ReserveRegister,
): readonly LetterRoll[] {
  const invalid = (fault: string): OfficeError =>
    invalidLetters(`${file} ${fault}; ask for the files of these letters again`)
  const placesOf = (enrollees: readonly Enrollee[]): string =>
    `${enrollees.map(({ person }) => person.place).sort()}`
  const ticketsOf = (holders: readonly { readonly credential: Uint8Array }[]): string =>
    `${holders.map(({ credential }) => toHex(credential)).sort()}`

  if (placesOf(owners) !== placesOf(holders))
    throw invalid('does not have the same people as the register next to it')

  const reserveLetters = letters.filter(({ election, unnamed }) => election === reserve && unnamed.length > 0)
  if (reserveLetters.length === 0) return letters

  const tickets = ticketsOf(owners)
  const matching = reserveLetters.find(
    (letter) => letter.owners === undefined && ticketsOf(letter.unnamed) === tickets,
  )
  if (matching === undefined)
    throw invalid(`does not have the same tickets as roll.json of exchange ${reserve}`)
  return letters.map((letter) => (letter === matching ? { ...letter, owners } : letter))
}

/**
 * Throws if a letter contains another voter's key. An enrolment server sees all tickets, so it could copy one
 * into a letter. Striking off the letter's recipient would then strike off the ticket's real owner.
 */
function requireNewKeys(letters: readonly LetterRoll[], onRolls: readonly Enrollee[]): void {
  const owners = new Map(onRolls.map(({ person, credential }) => [toHex(credential), person]))
  const requireFree = (election: string, credential: Uint8Array): void => {
    const owner = owners.get(toHex(credential))
    if (owner !== undefined)
      throw invalidLetters(
        `a letter for ${election} has the key of another voter, "${owner.name}"; ask for new letters`,
      )
  }

  for (const { election, unnamed } of letters)
    for (const { credential } of unnamed) requireFree(election, credential)
  for (const { election, people } of letters)
    for (const { person, credential } of people) {
      if (owners.get(toHex(credential)) !== person) requireFree(election, credential)
      owners.set(toHex(credential), person)
    }
}

/** Throws if the letters would push a group over its maximum size (`evidence/overfull.ts`). */
function requireRoom(
  letters: readonly LetterRoll[],
  rolls: ReadonlyMap<string, readonly Enrollee[]>,
  exchanges: ReadonlyMap<string, ExchangeTerms>,
): void {
  for (const [uuid, exchange] of exchanges) {
    const room = maxTickets(exchange) - rolls.get(uuid)!.length
    const count = sumOf(letters, ({ election, people, unnamed }) =>
      election === uuid ? people.length + unnamed.length : 0,
    )
    if (count > room)
      throw invalidLetters(
        `exchange ${uuid} has room for ${room} letters, but there are ${count}; ` +
          shell`make the letters again with --skip ${uuid}`,
      )
  }
}

function checkHolder(
  { place, weight }: IndexedVoter,
  served: ReadonlySet<number>,
  exchange?: ExchangeTerms,
): string | undefined {
  if (served.has(place)) return 'has two letters, and could vote twice'
  if (exchange === undefined || exchange.weight === weight) return undefined
  return (
    `has weight ${weight} on the list of voters, ` +
    `but a letter for an exchange of weight ${exchange.weight}`
  )
}

/**
 * Throws if the letters contain more tickets for a reserve exchange than there are people in the register of
 * the matching first exchange. A reserve exchange has no register of its own to check the tickets against.
 */
function requireNamedReserves(
  letters: readonly LetterRoll[],
  exchanges: ReadonlyMap<string, ExchangeTerms>,
): void {
  for (const [uuid, reserve] of exchanges) {
    const tickets = sumOf(letters, ({ election, unnamed }) => (election === uuid ? unnamed.length : 0))
    const named = sumOf(letters, ({ election, people }) =>
      isReserveOf(reserve, exchanges.get(election)!) ? people.length : 0,
    )
    if (tickets > named)
      throw invalidLetters(
        `the letters have ${tickets} tickets for exchange ${uuid}, which is in reserve, but the ` +
          `register of its first exchange names ${named} people; ` +
          'give the letters of both exchanges, each once',
      )
  }
}

/**
 * Returns the directories that an option names, each with its election. `psephos credentials tickets` makes a
 * subdirectory for each exchange.
 */
async function findLetters(
  option: string,
  elections: readonly string[],
): Promise<readonly [election: string, directory: string][]> {
  const found: [string, string][] = []
  for (const uuid of elections)
    if (await pathExists(join(option, uuid, 'roll.json'))) found.push([uuid, join(option, uuid)])
  if (found.length > 0) return found

  const [, uuid, directory = option] = /^(\w+)=(.+)$/.exec(option) ?? []
  const election = uuid ?? (elections.length === 1 ? elections[0] : undefined)
  if (election === undefined || !isUuid(election) || !elections.includes(election))
    throw usageError(
      `--letters ${option}: say for which exchange the letters are: ` +
        `${elections.map((uuid) => `${uuid}=DIR`).join(' or ')}`,
    )
  return [[election, directory]]
}

function invalidLetters(message: string): OfficeError {
  return new OfficeError('letters-invalid', message)
}

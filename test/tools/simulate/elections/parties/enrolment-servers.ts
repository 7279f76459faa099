/**
 * Voters log in at three enrolment servers, and the registrars make the roll from the servers' evidence with
 * `apps/enrolment/`.
 */
import { generateKeyPairSync } from 'node:crypto'
import { type JWK, SignJWT } from 'jose'
import { EntryStore } from '../../../../../apps/enrolment/entries/entry-store.ts'
import type { EnrolmentTerms } from '../../../../../apps/enrolment/entries/terms.ts'
import { writeEvidence } from '../../../../../apps/enrolment/evidence/file.ts'
import { makeRolls } from '../../../../../apps/enrolment/rolls/letters.ts'
import { readVoters } from '../../../../../apps/office/importing/voters/voters-file.ts'
import { writeRoll } from '../../../../../apps/office/register/codes/credentials.ts'
import { type RollFile, readRoll } from '../../../../../apps/office/register/codes/roll.ts'
import type { Entry, HandedTicket } from '../../../../../client/api/enrolment-messages.ts'
import { toHex } from '../../../../../core/base/bytes.ts'
import { anyBallotJson } from '../../../../../core/election/formats/ballot-json.ts'
import type { AnyElection } from '../../../../../core/election/question-types.ts'
import type { RollEntry } from '../../../../../core/election/types.ts'
import { createEnrolment } from '../../../../../core/election/voters/enrolment.ts'
import { logInNonce } from '../../../../../core/election/voters/log-in.ts'
import { preparedElection } from '../../../../../core/ledger/record/exchange.ts'
import { createMemoryDatabase } from '../../../../../storage/memory-database.ts'
import { privateKeyOf, seededRandom } from '../../../../support/basics/parties.ts'
import { anEnrolmentSigner } from '../../../../support/enrolment/enrolment-server.ts'
import type { SimulatedContest, SimulatedEnrolment } from '../types.ts'
import { ABSTAINER, DESKS, REGISTRARS, VOTERS } from '../world/cast.ts'
import { exchangesIn } from '../world/contests.ts'
import { addressOf, atOffice, listOf, type SimulatedOffice } from '../world/office.ts'
import type { ElectionWorld } from '../world/world.ts'
import { exchangeBallotOf } from './voters.ts'

/** When honest voters log in, in seconds since 1970. Enrolment has times of its own. */
export const LOG_IN_S = 2000
const ISSUER = 'https://login.example/'
/** The identity provider's key differs between processes. No byte of a roll depends on it. */
const PROVIDER = generateKeyPairSync('ec', { namedCurve: 'P-256' })

/** Rolls by the uuid of their election or exchange. */
export type Rolls = ReadonlyMap<string, RollFile>

/** Returns the rolls that follow from the enrolment; undefined while the key of an exchange is missing. */
export async function enrolledRolls(
  world: ElectionWorld,
  contest: SimulatedContest,
): Promise<Rolls | undefined> {
  const { draft, people } = contest
  const exchanges = exchangesIn(contest).map(({ uuid }) => {
    const prepared = world.election(uuid)
    return prepared && preparedElection(prepared.record, prepared.ceremony)
  })
  if (!exchanges.every((one) => one !== undefined)) return undefined
  const terms: EnrolmentTerms = {
    network: toHex(world.site.networkId),
    election: draft.uuid,
    opensAt: 1000 * (LOG_IN_S - 1000),
    closesAt: 1000 * (LOG_IN_S + 1000),
    issuer: ISSUER,
    audiences: ['desk'],
    acr: [],
    person: { email: 'email' },
    exchanges: exchanges.map(({ json }) => json),
  }
  const entry: SimulatedEnrolment['entry'] = (...given) => anEntry(world, terms, exchanges, ...given)
  const entries = await Promise.all(people.map((person) => entry(person.name, person)))
  const enrolment: SimulatedEnrolment = { books: new Map(DESKS.map((desk) => [desk, entries])), entry }
  for (const play of world.plays) await play.enrols?.(enrolment)
  const merge = (letters?: readonly RollEntry[]): Promise<Rolls | undefined> =>
    atOffice(world, (office) => merged(office, terms, enrolment.books, letters))
  // If the product refuses the letters, the registrars go on without them.
  return (enrolment.letters && (await merge(enrolment.letters))) ?? merge()
}

async function anEntry(
  { site: { networkId } }: ElectionWorld,
  { network, election: uuid }: EnrolmentTerms,
  exchanges: readonly AnyElection[],
  ...[name, holder, claims = {}, inReserve]: Parameters<SimulatedEnrolment['entry']>
): Promise<Entry> {
  const random = seededRandom(`${holder.name} logs in as ${name}`)
  const held = (inReserve ? [holder, inReserve] : [holder]).map((person, i) => {
    const exchange = exchanges.at(i === 0 ? 0 : -1)
    const ballot = exchange && exchangeBallotOf(exchange, person)
    const credential = ballot?.credential ?? person.credential
    return { election: ballot?.uuid ?? uuid, credential, code: person.code, ballot }
  })
  const salt = random(32)
  const nonce = logInNonce(networkId, held, salt)
  const tickets = held.map(
    ({ election, credential, code, ballot }): HandedTicket => ({
      election,
      credential: toHex(credential),
      proof: toHex(createEnrolment(election, nonce, code, random).proof),
      ...(ballot && { ballot: anyBallotJson(ballot) }),
    }),
  )
  const logIn = { iss: ISSUER, aud: 'desk', nonce, auth_time: LOG_IN_S, iat: LOG_IN_S }
  const token = await new SignJWT({ ...logIn, email: addressOf(name), email_verified: true, ...claims })
    .setProtectedHeader({ alg: 'ES256' })
    .sign(PROVIDER.privateKey)
  return { network, tickets, salt: toHex(salt), token }
}

async function merged(
  { prompter, path, write }: SimulatedOffice,
  terms: EnrolmentTerms,
  books: SimulatedEnrolment['books'],
  letters: readonly RollEntry[] | undefined,
): Promise<Rolls> {
  for (const [i, name] of DESKS.entries()) {
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    await book.keepKeys([PROVIDER.publicKey.export({ format: 'jwk' }) as JWK])
    for (const [place, entry] of books.get(name)!.entries())
      await book.enter({ entry, at: LOG_IN_S, nonce: entry.salt, place, isTold: false })
    const registrar = REGISTRARS[i]!
    const key = anEnrolmentSigner(terms.network, terms.election, privateKeyOf(registrar), 2 * terms.closesAt)
    await writeEvidence(path(name), { terms, electionName: 'The bridge', registrar }, book, key)
  }
  if (letters !== undefined) await writeRoll(path('letters'), letters, false)
  const voters = write('voters.csv', listOf([...VOTERS, ABSTAINER]))
  const options = {
    list: await readVoters(voters, { isInUse: true }),
    out: path('rolls'),
    letters: letters ? [path('letters')] : [],
  }
  const { rolls } = await makeRolls(DESKS.map(path), options, prompter)
  const read = new Map<string, RollFile>()
  for (const { election, roll } of rolls) read.set(election, await readRoll(roll))
  return read
}

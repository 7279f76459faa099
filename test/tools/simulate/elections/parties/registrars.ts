/**
 * The registrars publish and sign rolls with the functions of `apps/office/`, strike off voters on paper, and
 * before protocol version 5 state the paper count. `ending.ts` has their later acts.
 */

import { withNetwork } from '../../../../../apps/cli/connect.ts'
import { checkLines } from '../../../../../apps/desk/model/paper/checked.ts'
import { TEXTS } from '../../../../../apps/locales/compiled/desk.ts'
import { checkRoll } from '../../../../../apps/office/acts/roll/roll-signing.ts'
import { publishRoll, signRoll } from '../../../../../apps/office/acts/roll/roll-transactions.ts'
import { isFailure } from '../../../../../apps/office/base/error.ts'
import { readVoters } from '../../../../../apps/office/importing/voters/voters-file.ts'
import { type RollFile, readRoll } from '../../../../../apps/office/register/codes/roll.ts'
import { writeExchangedRoll } from '../../../../../apps/office/register/rolls/exchange/roll.ts'
import type { Client } from '../../../../../client/connection/client.ts'
import { PsephosError } from '../../../../../client/error.ts'
import { equalBytes, fromHex, toHex } from '../../../../../core/base/bytes.ts'
import type { RollEntry } from '../../../../../core/election/types.ts'
import { publicCredential } from '../../../../../core/election/voters/credentials.ts'
import {
  flatRoll,
  hashedRoll,
  placeOnRoll,
  publicCredentialsJson,
  rollEntries,
} from '../../../../../core/election/voters/roll.ts'
import { agreedTotals } from '../../../../../core/ledger/paper/paper-totals.ts'
import { awaitsCount } from '../../../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { keyOf, privateKeyOf } from '../../../../support/basics/parties.ts'
import type { Dice } from '../../types.ts'
import type { PartyStep, SimulatedContest } from '../types.ts'
import { ABSTAINER, REGISTRARS, VOTERS } from '../world/cast.ts'
import { atOffice, listOf } from '../world/office.ts'
import { NODE } from '../world/site.ts'
import type { ElectionWorld } from '../world/world.ts'
import { enrolledRolls, type Rolls } from './enrolment-servers.ts'
import { signedStrike, signedTotals } from './requests.ts'

/** How long a registrar waits for a transaction to become final, in seconds. */
const TIMEOUT_S = 3
/** How many blocks a registrar leaves to the one before it. */
const TURN_BLOCKS = 2

/** Returns the registrars in the order in which they act. */
export function registrarsInTurn(dice: Dice): readonly string[] {
  const first = dice.between(0, REGISTRARS.length - 1)
  return [...REGISTRARS.slice(first), ...REGISTRARS.slice(0, first)]
}

export function startRegistrars(world: ElectionWorld, dice: Dice): PartyStep {
  const inTurn = registrarsInTurn(dice)
  /** How the registrars find the rolls that they do not know yet. All honest ones find the same. */
  const missing = new Set<() => Promise<Rolls | undefined>>()
  for (const contest of world.contests) {
    const { exchange, paper } = contest
    missing.add(() => firstRolls(world, contest))
    if (exchange !== undefined) missing.add(() => exchangedRoll(world, contest))
    if (paper === undefined) continue
    // If the count waits for their release, the registrars may finish their strikes after the closing.
    const lateFrom = contest.provisions.release ? dice.between(0, 2) : REGISTRARS.length
    for (const [turn, name] of inTurn.entries())
      world.start(() => handlePaper(world, name, turn, contest, turn >= lateFrom))
  }
  const found: string[] = []
  return async () => {
    for (const find of missing)
      for (const [uuid, roll] of (await find()) ?? []) {
        missing.delete(find)
        found.push(uuid)
        for (const [turn, name] of inTurn.entries())
          world.start(() => bringRoll(world, name, turn, uuid, roll))
      }
    if (found.some((uuid) => needsRoll(world, uuid))) world.stayAwake()
  }
}

function needsRoll(world: ElectionWorld, uuid: string): boolean {
  const record = world.record(uuid)
  return record?.phase === 'draft' && record.roll === undefined
}

/** Returns the rolls of the people: of their tickets, if there is an exchange. */
async function firstRolls(world: ElectionWorld, contest: SimulatedContest): Promise<Rolls | undefined> {
  const { draft, exchange, people, spares = [] } = contest
  if (world.plan.hasLogIn) return enrolledRolls(world, contest)
  if (exchange === undefined)
    return new Map([[draft.uuid, (await handedRoll(world)) ?? rollOf(people, spares)]])
  const tickets = people.map(({ ticket }) => ({ credential: publicCredential(ticket), weight: 1n }))
  return new Map([[exchange.uuid, rollOf(tickets)]])
}

/** Returns the roll that a faulty registrar has handed over, if `psephos roll check` finds no fault in it. */
async function handedRoll(world: ElectionWorld): Promise<RollFile | undefined> {
  const { roll } = world.handedOver
  if (roll === undefined) return undefined
  const lines = roll.map(({ name, credential }) => `${name},${toHex(credential)}\n`)
  return atOffice(world, async ({ prompter, write }) => {
    const file = write('roll.json', publicCredentialsJson(rollEntries(rollOf(roll)), false))
    const register = [write('register.csv', `name,credential\n${lines.join('')}`)]
    const list = await readVoters(write('voters.csv', listOf(VOTERS)), {})
    return (await checkRoll(file, { list, register }, prompter)).roll
  })
}

export function rollOf(voters: readonly RollEntry[], spares: readonly RollEntry[] = []): RollFile {
  const entries = [...voters, ...spares]
  const roll = hashedRoll(
    flatRoll(
      entries,
      entries.some(({ weight }) => weight !== 1n),
    ),
  )
  const places = spares.map(({ credential }) => placeOnRoll(roll, credential)!).sort((a, b) => a - b)
  return { ...roll, ...(places.length > 0 && { spares: places }) }
}

/** Computes the roll as `psephos roll exchange` does. */
async function exchangedRoll(
  world: ElectionWorld,
  { draft, exchange }: SimulatedContest,
): Promise<Rolls | undefined> {
  if (world.record(exchange!.uuid)?.phase !== 'tallied' || world.record(draft.uuid)?.phase !== 'draft')
    return undefined
  return atOffice(world, async ({ network, prompter, path, write }) => {
    const list = await readVoters(write('voters.csv', listOf([...VOTERS, ABSTAINER])), {})
    // No voter of the second group has logged in, so its exchanges are abandoned.
    const options = { out: path('roll'), list, withoutAbandoned: world.plan.hasGroups }
    const { file } = await withNetwork(network, prompter, ({ client }) =>
      writeExchangedRoll(client, draft.uuid, options, prompter),
    )
    return new Map([[draft.uuid, await readRoll(file)]])
  })
}

async function bringRoll(
  world: ElectionWorld,
  name: string,
  turn: number,
  uuid: string,
  roll: RollFile,
): Promise<void> {
  const connection = { client: clientFor(world, name), trust: world.site }
  const pen = { publicKey: keyOf(name), privateKey: privateKeyOf(name) }
  const sender = { ...connection, key: pen, timeoutS: TIMEOUT_S }
  const publish = (one: RollFile): Promise<void> => publishRoll(sender, uuid, one)
  const published = () => world.record(uuid)?.rolls.find(({ hash }) => equalBytes(hash, roll.hash))
  await world.until(() => world.record(uuid) !== undefined)
  const from = world.height + turn * TURN_BLOCKS
  if (turn === 0 && world.plan.correctsRoll && roll.voters > 1)
    await unlessRefused(publish(rollOf(rollEntries(roll, 1))))
  while (needsRoll(world, uuid)) {
    const { received = 0, chunks = 1, signers = [] } = published() ?? {}
    const hasSigned = signers.some((key) => equalBytes(key, pen.publicKey))
    const { height } = world
    if (received < chunks && height >= from) await unlessRefused(publish(roll))
    else if (received === chunks && !hasSigned) await unlessRefused(signRoll(sender, uuid, roll))
    if (world.height === height) await world.nextBlock()
  }
}

/**
 * Returns the part of a client that `publishRoll` and `signRoll` use. It reads the state without proofs,
 * which saves time.
 */
function clientFor(world: ElectionWorld, name: string): Client {
  const read = (uuid: string) => ({
    ...world.election(uuid)!,
    height: world.height,
    time: world.state.head.time,
  })
  const methods = {
    election: async (uuid: string) => read(uuid),
    submit: async (all: readonly Transaction[]) => [
      { peer: NODE, outcomes: await Promise.all(all.map((one) => world.send(name, one))) },
    ],
    waitFor: async (uuid: string, isDone: (record: ElectionRecord) => boolean, timeoutMs: number) => {
      const deadline = world.clock.now() + timeoutMs
      await world.until(() => isDone(read(uuid).record) || world.clock.now() >= deadline)
      if (isDone(read(uuid).record)) return read(uuid)
      throw new PsephosError('not-final-in-time', 'it is not final in time')
    },
  }
  return methods as unknown as Client
}

async function unlessRefused(work: Promise<unknown>): Promise<void> {
  try {
    await work
  } catch (error) {
    if (!isFailure(error)) throw error
  }
}

async function handlePaper(
  world: ElectionWorld,
  name: string,
  turn: number,
  contest: SimulatedContest,
  isLate: boolean,
): Promise<void> {
  const { uuid } = contest.draft
  const isIn = (...phases: readonly string[]): boolean => phases.includes(world.record(uuid)?.phase ?? '')
  await world.until(() => (isLate ? awaitsCount(world.record(uuid)) : isIn('open')))
  for (let i = 0; i < turn; i++) await world.nextBlock()
  const onPaper = contest.people.filter((person) => person.onPaper !== undefined)
  const voters = contest.exchange
    ? onPaper.map(({ ticket }) => publicCredential(ticket))
    : [...onPaper.map(({ credential }) => credential), ...handedStrikes(world, contest)]
  const list = signedStrike(world, name, uuid, contest.exchange ? 'ticketStrike' : 'strike', voters)
  await world.insist(name, list, () => isIn('open'))
  if (world.plan.hasEndings) return
  await world.until(() => isIn('sorting', 'decrypting', 'tallied'))
  // The last registrar states the count only if it is still needed.
  if (turn === REGISTRARS.length - 1) for (let i = 0; i < TURN_BLOCKS; i++) await world.nextBlock()
  const stated = signedTotals(world, name, uuid, contest.paper!, 1)
  await world.insist(name, stated, () => agreedTotals(world.record(uuid)!) === undefined)
}

/**
 * Returns the credentials in a faulty registrar's file of voters on paper, if the desk takes the file over.
 */
function handedStrikes(
  { handedOver }: ElectionWorld,
  { draft, people }: SimulatedContest,
): readonly Uint8Array[] {
  const register = people.map(({ name, credential }) => ({ name, about: '', credential: toHex(credential) }))
  const { voters, contradicting } = checkLines(TEXTS, draft.uuid, handedOver.strikes ?? [], register)
  return contradicting.length > 0 ? [] : voters.map(({ credential }) => fromHex(credential)!)
}

/** Tricks before the registrars merge the evidence of the enrolment servers. */
import { choose } from '../../dice.ts'
import { LOG_IN_S } from '../parties/enrolment-servers.ts'
import type { SimulatedEnrolment, SimulatedPerson } from '../types.ts'
import { ABSTAINER, DESKS } from '../world/cast.ts'
import { aPerson } from '../world/contests.ts'
import type { Trick, TrickScene } from './trick.ts'

const WITH_LOG_IN = { hasLogIn: [true], upgrades: [false] }
/**
 * These tricks give a credential to an invented person, which shows at once on the roll of the election
 * itself.
 */
const WITHOUT_EXCHANGE = { ...WITH_LOG_IN, kind: ['plain'] } as const

function enrolling(
  change: (enrolment: SimulatedEnrolment, scene: TrickScene) => void | Promise<void>,
): Trick['play'] {
  return (scene) => ({
    enrols: (enrolment) => {
      scene.tried()
      return change(enrolment, scene)
    },
  })
}

const inventedIn = ({ world, party }: TrickScene): SimulatedPerson =>
  aPerson(party, world.contests[0]!.draft.uuid)

const victimIn = ({ world, dice }: TrickScene): SimulatedPerson =>
  dice.pick(world.contests[0]!.people.filter(({ name }) => !world.isFaulty(name)))

export const missingEntries: Trick = {
  describe: 'leaves entries out of its evidence',
  roles: ['desk'],
  needs: WITH_LOG_IN,
  weight: 0.4,
  play: enrolling(({ books }, { party, dice }) => {
    books.set(party, choose(dice, books.get(party)!, dice.between(0, 3)))
  }),
}

export const stolenLogIn: Trick = {
  describe: 'has a voter log in a second time, for a ticket of its own',
  roles: ['desk'],
  needs: WITH_LOG_IN,
  weight: 0.6,
  play: enrolling(async ({ books, entry }, scene) => {
    const at = LOG_IN_S + scene.dice.pick([0, 20])
    const stolen = await entry(victimIn(scene).name, inventedIn(scene), { auth_time: at, iat: at })
    books.set(scene.party, [stolen, ...books.get(scene.party)!])
  }),
}

export const copiedTicket: Trick = {
  describe: "hands in a voter's ticket under another person's log-in, without the proof",
  roles: ['desk'],
  needs: { ...WITH_LOG_IN, kind: ['exchanged'] },
  weight: 0.3,
  play: enrolling(async ({ books, entry }, scene) => {
    const copy = await entry(ABSTAINER, victimIn(scene))
    const tickets = copy.tickets.map(({ proof: _, ...ticket }) => ticket)
    books.set(scene.party, [{ ...copy, tickets }])
  }),
}

export const unverifiedAddress: Trick = {
  describe: "logs in with a voter's e-mail address, which the provider has not verified",
  roles: ['stranger'],
  needs: WITHOUT_EXCHANGE,
  weight: 0.4,
  play: enrolling(async ({ books, entry }, scene) => {
    const claims = { email_verified: scene.dice.pick(['false', false, undefined]) }
    const own = await entry(ABSTAINER, inventedIn(scene), claims)
    for (const desk of DESKS) books.set(desk, [...books.get(desk)!, own])
  }),
}

export const bareLetters: Trick = {
  describe: 'brings letters without a register',
  roles: ['registrar'],
  needs: WITHOUT_EXCHANGE,
  weight: 0.4,
  play: enrolling((enrolment, scene) => {
    enrolment.letters = [inventedIn(scene)]
  }),
}

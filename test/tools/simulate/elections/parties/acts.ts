/**
 * Random acts in an election whose plans change. Most acts suit the election's state. The others are
 * mistakes, so that only the ledger's own checks protect the election.
 */
import { sha256 } from '../../../../../core/crypto/hash.ts'
import {
  closingOf,
  firstCredential,
  issueOf,
  revocationOf,
} from '../../../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult } from '../../../../../core/ledger/record/status.ts'
import { releaseFigures, resultFigures } from '../../../../../core/ledger/requests/figures.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { Act, ElectionRecord, PlanChange, Request } from '../../../../../core/ledger/types.ts'
import { keyOf } from '../../../../support/basics/parties.ts'
import { createDice } from '../../dice.ts'
import type { Dice } from '../../types.ts'
import type { SimulatedContest, SimulatedPerson } from '../types.ts'
import { answersTo, totalsOf } from '../world/contests.ts'
import type { ElectionWorld } from '../world/world.ts'
import { signedRequest, signedStrike } from './requests.ts'
import { aBallotOf } from './voters.ts'

export interface ActStage {
  readonly world: ElectionWorld
  readonly contest: SimulatedContest
  readonly dice: Dice
}

export type ChangeKind = PlanChange['kind'] | 'release' | 'totals' | 'declare'

const MISTAKE_CHANCE = 0.25
/** The kinds of change other than `cancel`, as often as registrars want them. */
const WANTED: readonly ChangeKind[] = [
  ...Array<ChangeKind>(3).fill('replace'),
  ...(['proxy', 'add', 'add', 'remove', 'move', 'move', 'close', 'withdraw', 'open'] as const),
]

export function recordOn({ world, contest }: ActStage): ElectionRecord {
  return world.record(contest.draft.uuid)!
}

/** Returns all codes on the roll. */
export function codesOf({ people, spares = [] }: SimulatedContest): readonly SimulatedPerson[] {
  return [...people, ...spares]
}

function unusedSpares(stage: ActStage): readonly SimulatedPerson[] {
  const { spares = [] } = stage.contest
  return spares.filter(({ credential }) => issueOf(recordOn(stage), credential) === undefined)
}

export function validCodes(stage: ActStage): readonly SimulatedPerson[] {
  const unused = unusedSpares(stage)
  return codesOf(stage.contest).filter(
    (code) => !unused.includes(code) && revocationOf(recordOn(stage), code.credential) === undefined,
  )
}

function usually({ contest, dice }: ActStage, codes: readonly SimulatedPerson[]): Uint8Array {
  return dice.pick(codes.length === 0 || dice.chance(MISTAKE_CHANCE) ? codesOf(contest) : codes).credential
}

function anAct(stage: ActStage, kind: ChangeKind): Act {
  const { world, contest, dice } = stage
  const [credential, spare] = [usually(stage, validCodes(stage)), usually(stage, unusedSpares(stage))]
  switch (kind) {
    case 'replace':
    case 'proxy':
      return { kind, credential, spare }
    case 'add':
      return { kind, spare, person: sha256(dice.pick(['Ada', 'Sofia'])) }
    case 'remove':
      return { kind, credential }
    case 'withdraw':
      return { kind, question: 0, answer: dice.between(0, 2) }
    case 'move': {
      const [from, now] = [closingOf(recordOn(stage)), world.clock.now()]
      const near = [now + 3000, now + 6000, now + 9000, from + 10_000, contest.draft.closesAt]
      return { kind, from, to: dice.pick([...near, now + 200_000]) }
    }
    case 'release':
      return { kind, figures: releaseFigures(recordOn(stage)) }
    case 'totals':
      return { kind, totals: totalsOf(contest.draft, dice.between(0, 2)) }
    case 'declare':
      return { kind, figures: resultFigures(recordOn(stage)), lots: [] }
    default:
      return { kind }
  }
}

/** Returns a request for the stage's election, or at times for all members of its poll or series. */
export function aRequest(stage: ActStage, kind: ChangeKind = stage.dice.pick(WANTED)): Request {
  const { world, contest, dice } = stage
  const expiresAt = world.clock.now() + dice.pick([3000, 600_000, 600_000])
  const terms = { reason: 'The board has decided so', expiresAt }
  const isWhole = world.plan.hasEndings && dice.chance(0.45)
  const members = isWhole ? membersOn(world) : []
  if (members.length < 2) return { parts: [{ uuid: contest.draft.uuid, act: anAct(stage, kind) }], ...terms }
  // The same dice give each member the same act, with its own credentials.
  const label = `act ${dice.between(0, 1_000_000)}`
  const parts = members.map((member) => ({
    uuid: member.draft.uuid,
    act: anAct({ world, contest: member, dice: createDice(label) }, kind),
  }))
  return { parts: parts.sort((one, other) => (one.uuid < other.uuid ? -1 : 1)), ...terms }
}

function membersOn(world: ElectionWorld): readonly SimulatedContest[] {
  return world.contests.filter(({ draft, part }) => {
    const record = world.record(draft.uuid)
    return record !== undefined && !hasEndedWithoutResult(record) && part !== 'roster'
  })
}

/** Signs a request in the form that the stage's election takes. */
export function aSignature(
  { world, contest: { draft } }: ActStage,
  name: string,
  request: Request,
  isRetraction = false,
): Transaction {
  if (world.plan.hasEndings) return signedRequest(world, name, request, isRetraction)
  const { parts, ...terms } = request
  const asked = { change: parts[0]!.act as PlanChange, ...terms }
  const body = { uuid: draft.uuid, registrar: keyOf(name), request: asked, isRetraction }
  return world.sign(name, { kind: 'change', ...body })
}

export function aDraftWithdrawal({ world, contest: { draft } }: ActStage, name: string): Transaction {
  const [administrator, reason] = [keyOf(name), 'A name is misspelt']
  return world.sign(name, { kind: 'draftWithdrawal', uuid: draft.uuid, administrator, reason })
}

/** Returns a strike of any credential that the holder of a code has had, and at times another. */
export function aStrike(
  stage: ActStage,
  name: string,
  code: SimulatedPerson,
  isRetraction = false,
): Transaction {
  const { world, contest, dice } = stage
  const firstOf = (one: SimulatedPerson): string => firstCredential(recordOn(stage), one.credential).join()
  const { credential } = dice.pick(codesOf(contest).filter((one) => firstOf(one) === firstOf(code)))
  const other = dice.chance(MISTAKE_CHANCE) ? dice.pick(codesOf(contest)).credential : credential
  const list = [...new Set([credential, other])]
  return signedStrike(world, name, contest.draft.uuid, 'strike', list, isRetraction)
}

/** Returns a new ballot with a code. Its answers depend only on its number, so that runs can share it. */
export function aNewBallot({ world, contest: { draft } }: ActStage, code: SimulatedPerson): Transaction {
  const number = [...world.ballots.values()].filter(({ person }) => person === code).length
  return aBallotOf(world, draft.uuid, code, answersTo(draft, createDice(`${code.name} ${number}`)), number)
}

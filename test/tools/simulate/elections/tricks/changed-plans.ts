/** Attacks on elections whose plans change. */

import { requestId } from '../../../../../core/ledger/record/requests-ssz.ts'
import { findWaitingRequest } from '../../../../../core/ledger/requests/waiting.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { ChangeRequest, Request } from '../../../../../core/ledger/types.ts'
import * as acts from '../parties/acts.ts'
import type { Play } from '../types.ts'
import type { Trick, TrickScene } from './trick.ts'

/** The setting of an election whose plans change. */
export const CHANGING: NonNullable<Trick['needs']> = {
  changesPlans: [true],
  kind: ['plain', 'weighted', 'lists', 'ranked', 'poll'],
  trustees: ['two of three'],
  hasLogIn: [false],
  correctsRoll: [false],
  losesValidator: [false],
  upgrades: [false],
}

export const thief: Trick = {
  describe: 'votes at any time with any code: stolen, revoked, or a spare that is not given out',
  roles: ['stranger'],
  needs: CHANGING,
  weight: 5,
  play: (scene) =>
    sending(scene, (stage) => {
      const { dice, contest } = stage
      if (!['frozen', 'open'].includes(acts.recordOn(stage).phase)) return []
      const code = dice.pick(acts.codesOf(contest))
      return Array.from({ length: dice.pick([1, 1, 2]) }, () => acts.aNewBallot(stage, code))
    }),
}

export const loneRegistrar: Trick = {
  describe: 'acts alone, completes old requests, and signs other spares with the roll',
  roles: ['registrar'],
  needs: CHANGING,
  weight: 5,
  play: (scene) => ({
    ...sending(scene, (stage) => loneActs(stage, scene.party)),
    sends: (transaction) => {
      if (transaction.kind !== 'rollSignature') return [transaction]
      return [scene.world.sign(scene.party, { ...transaction, spares: transaction.spares?.slice(1) ?? [0] })]
    },
  }),
}

export const lateWithdrawal: Trick = {
  describe: 'withdraws the draft after the registrars have accepted the roll',
  roles: ['administrator'],
  needs: CHANGING,
  play: (scene) =>
    sending(scene, (stage) => (acts.recordOn(stage).roll ? [acts.aDraftWithdrawal(stage, scene.party)] : [])),
}

function loneActs(stage: acts.ActStage, party: string): readonly Transaction[] {
  const { world, dice, contest } = stage
  if (dice.chance(0.1)) return [acts.aDraftWithdrawal(stage, party)]
  if (dice.chance(0.2)) return [acts.aStrike(stage, party, dice.pick(acts.codesOf(contest)))]
  const isEnding = world.plan.hasEndings && dice.chance(0.3)
  const kind = isEnding ? dice.pick(['release', 'totals', 'declare'] as const) : undefined
  const own = acts.aRequest(stage, dice.chance(0.2) ? 'cancel' : kind)
  const { uuid } = contest.draft
  const requestOf = ({ change, ...terms }: ChangeRequest): Request => ({
    parts: [{ uuid, act: change }],
    ...terms,
  })
  const earlier = [...world.seen.values()].flatMap(({ transaction }) => {
    if (transaction.kind === 'change') return [requestOf(transaction.request)]
    return transaction.kind === 'request' ? [transaction.request] : []
  })
  const record = acts.recordOn(stage)
  const waiting = [
    ...(record.changes?.pending ?? []).map(({ request }) => requestOf(request)),
    ...earlier.filter((one) => world.plan.hasEndings && findWaitingRequest(record, requestId(one))),
  ]
  return [own, dice.pick([own, ...waiting]), dice.pick([own, ...earlier])].map((request) =>
    acts.aSignature(stage, party, request, dice.chance(0.2)),
  )
}

/** Returns a play that sends transactions for one of the elections before every second block, on average. */
function sending(scene: TrickScene, make: (stage: acts.ActStage) => readonly Transaction[]): Play {
  const { world, party, dice, tried } = scene
  return {
    step: async () => {
      const contest = dice.pick(world.contests)
      if (world.record(contest.draft.uuid) === undefined || dice.chance(0.5)) return
      for (const transaction of make({ world, contest, dice })) {
        tried()
        await world.deliver(party, transaction)
      }
    },
  }
}

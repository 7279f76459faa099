/** Attacks on elections with return codes, by a voter's device, a trustee and a registrar. */
import { returnKeyBody } from '../../../../../core/ledger/drafts/return-key.ts'
import { withStep } from '../../../../../core/ledger/transactions/steps.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import { NetworkError } from '../../../../../network/network-error.ts'
import { keyOf, seededRandom } from '../../../../support/basics/parties.ts'
import { ballotIdIn } from '../checkers/chain.ts'
import { isKeyDue } from '../parties/return-codes.ts'
import { aBallotOf } from '../parties/voters.ts'
import type { AnswerRows, Play } from '../types.ts'
import { CHANGING } from './changed-plans.ts'
import type { Trick, TrickScene } from './trick.ts'

const needs: NonNullable<Trick['needs']> = {
  ...CHANGING,
  hasReturnCodes: [true],
  kind: ['plain', 'weighted', 'poll'],
  hasOutsideTrustee: [false],
}

/** Where the E of a line begins in a trustee's answer: after its head, the earlier lines, and Z. */
const pointAt = (line: number): number => 66 + 128 * line + 32

const swapped = (wanted: AnswerRows): AnswerRows => wanted.map((row) => row.toReversed())

/** Returns a ballot with other answers than a voter's own one. Its device tries to show the wanted digits. */
function falsified(
  { world }: TrickScene,
  own: Transaction,
  change: (wanted: AnswerRows) => AnswerRows,
): Transaction {
  const { person, answers, ballot } = world.ballots.get(ballotIdIn(own))!
  const other = aBallotOf(world, ballot.uuid, person, change(answers), -1)
  world.falsified.set(ballotIdIn(other), answers)
  return other
}

/** Returns the trick of a device that sends other transactions in place of its voter's ballot. */
function ofDevice(
  describe: string,
  send: (scene: TrickScene, own: Transaction) => readonly Transaction[],
): Trick {
  const play = (scene: TrickScene): Play => ({
    sends: (own) => {
      // Another trick may have changed the ballot beyond recognition.
      if (!scene.world.ballots.has(ballotIdIn(own))) return [own]
      scene.tried()
      return send(scene, own)
    },
  })
  return { describe, roles: ['voter'], needs, play }
}

function ofTrustee(describe: string, seals: NonNullable<Play['seals']>): Trick {
  const play = ({ tried }: TrickScene): Play => ({
    seals: (job, seal) => {
      tried()
      return seals(job, seal)
    },
  })
  return { describe, roles: ['trustee'], needs, play }
}

const copiedRoll: Trick = {
  describe: "publishes another registrar's roll first, and then a key of return codes of its own",
  roles: ['registrar'],
  needs,
  play: ({ world, party, tried }) => {
    const registrar = keyOf(party)
    return {
      sees: (chunk) => {
        if (chunk.kind !== 'rollChunk') return
        const copy = withStep(world.record(chunk.uuid)!, { ...chunk, registrar })
        world.start(() => world.deliver(party, world.sign(party, copy)))
      },
      step: async () => {
        for (const { draft } of world.contests.filter(({ draft }) => isKeyDue(world, draft.uuid))) {
          const own = returnKeyBody(
            world.site.networkId,
            world.election(draft.uuid)!,
            7n,
            seededRandom(party),
          )
          tried()
          await world.deliver(party, world.sign(party, { ...own, registrar }))
        }
      },
    }
  },
}

export const RETURN_CODE_TRICKS: Readonly<Record<string, Trick>> = {
  'swapped-choice': ofDevice('casts the other answer', (scene, own) => [falsified(scene, own, swapped)]),
  'added-cross': ofDevice('adds a cross', (scene, own) => [
    falsified(scene, own, (wanted) => wanted.map((row) => row.map(() => 1))),
  ]),
  'no-ballot': ofDevice('casts nothing, and asks for envelopes', () => []),
  'two-ballots': ofDevice("casts the voter's answer and the other one, at once or later", (scene, own) => {
    const { world, party, dice } = scene
    const [other, height] = [falsified(scene, own, swapped), world.height + dice.pick([0, 1, 2])]
    world.start(() => world.until(() => world.height >= height).then(() => world.deliver(party, other)))
    return [own]
  }),
  'spoiled-line': ofTrustee('spoils the envelope of the second answer', (job, seal) =>
    seal(job).copyWithin(pointAt(1), pointAt(0), pointAt(0) + 32),
  ),
  'wrong-share': ofTrustee('seals envelopes with another share', (job, seal) => seal({ ...job, share: 7n })),
  'no-envelopes': ofTrustee('answers no ballot', () => {
    throw new NetworkError('refused', 'busy')
  }),
  'copied-roll': copiedRoll,
}

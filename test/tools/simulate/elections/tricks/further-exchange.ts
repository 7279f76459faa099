import { exchangeQuestion, exchangeUuid } from '../../../../../core/election/exchange/exchange.ts'
import { publicCredential } from '../../../../../core/election/voters/credentials.ts'
import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import { keyOf } from '../../../../support/basics/parties.ts'
import { splitRoll } from '../../../../support/ledger/plain-transactions.ts'
import { signedDraft } from '../parties/administrator.ts'
import { rollOf } from '../parties/registrars.ts'
import { exchangeBallotOf } from '../parties/voters.ts'
import { aPerson } from '../world/contests.ts'
import type { Trick, TrickScene } from './trick.ts'

export const furtherExchange: Trick = {
  describe: 'drafts one more exchange, in which one registrar alone invents a voter',
  roles: ['administrator'],
  accomplice: 'registrar',
  needs: { kind: ['exchanged'], trustees: ['two mandatory'], hasLogIn: [false], upgrades: [false] },
  weight: 0.6,
  play: (scene) => {
    scene.world.start(() => holdExchange(scene))
    return {}
  },
}

async function holdExchange({ world, party, dice, tried }: TrickScene): Promise<void> {
  const { draft: election, exchange } = world.contests[0]!
  const friend = world.plan.faulty.get('registrar')!
  const registrar = keyOf(friend)
  const uuid = exchangeUuid(election.uuid, 1)
  const stated = {
    election: election.uuid,
    weight: dice.pick([1n, 1000n]),
    group: 0,
    groups: 1,
    isReserve: false,
  }
  const questions = [exchangeQuestion(stated)]
  const draft = { ...exchange!, uuid, questions, registrars: [registrar], registrarThreshold: 1 }
  tried()
  await world.deliver(party, signedDraft(world, draft))
  await world.until(() => world.record(uuid) !== undefined)
  const invented = aPerson('invented', election.uuid)
  const entries = [{ credential: publicCredential(invented.ticket), weight: 1n }]
  const rollHash = rollOf(entries).hash
  await world.deliver(friend, world.sign(friend, splitRoll(uuid, registrar, entries, false)[0]!))
  await world.until(() => world.record(uuid)!.rolls.length > 0)
  await world.deliver(friend, world.sign(friend, { kind: 'rollSignature', uuid, registrar, rollHash }))
  await world.until(() => world.record(uuid)!.phase === 'open')
  await world.deliver(friend, {
    kind: 'ballot',
    ballot: exchangeBallotOf(electionOf(world.record(uuid)!)!, invented),
  })
}

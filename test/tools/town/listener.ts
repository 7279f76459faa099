/** Lets a newspaper listen to the town's network, over a line that breaks. */
import { strict as assert } from 'node:assert'
import type { NetworkEvent } from '../../../client/api/events.ts'
import { withoutMotions } from '../../support/client/listeners.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../support/ledger/governance-builders.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import { countSealedOnline } from './judge.ts'
import type { TownModel } from './types.ts'
import { listOnlineVoters, type TownWard } from './ward.ts'

/** Gives the second validator's seat to a third one. */
export function replaceValidator({ network: { chain } }: TownModel): void {
  const decided = chain.state.head.height + 1
  const changes = [aChange('validator', { leaving: 'validator 2', joining: 'validator 3' })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: decided + 3 })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  extend(chain, [anAcceptance(chain, 'validator 3', decided)])
  for (let blocks = 0; blocks < 2; blocks++) extend(chain, [])
}

/** Replays a finished seed, and fails unless its events are what the blocks and the people did. */
export async function checkEvents(town: TownModel): Promise<void> {
  const { recorded } = town.network
  const dice = town.dice.fork('listener')
  const heard = await recorded.replay(
    () => dice.pick([1, 1, 3, 8, 20]),
    () => dice.chance(0.15),
  )
  assert.deepEqual(
    withoutMotions(await (await recorded.listen())()),
    heard,
    'a later listener gets other events',
  )
  recorded.assertWitnessed(heard)

  const offices = heard.flatMap((event) =>
    'office' in event && event.office !== 'trustee' ? `${event.name} ${event.type}` : [],
  )
  const cheat = town.setting.hasCheat ? ['registrar 3 left'] : []
  const lostKey = town.events.has('a lost key') ? ['registrar 2 left', 'registrar 4 joined', ...cheat] : []
  assert.deepEqual(offices.toSorted(), [...lostKey, 'validator 2 left', 'validator 3 joined'].sort())
  for (const last of town.wards)
    for (let ward: TownWard | undefined = last; ward !== undefined; ward = ward.original)
      checkWard(town, ward, heard, ward === last)
}

function checkWard(town: TownModel, ward: TownWard, heard: readonly NetworkEvent[], isLast: boolean): void {
  const { uuid, letters } = ward
  const events = heard.filter(({ subject }) => subject === uuid)
  const course = events.flatMap(({ type }) => (type === 'changed' ? [] : type)).join()
  const expected = isLast
    ? /^drafted,opened,closed,(counted,){1,2}declared$/
    : /^drafted,opened,(closed,(counted,){0,2})?cancelled$/
  assert.match(course, expected, "a ward's events are not what its clerks did")
  const replaced = events.filter((event) => event.type === 'changed' && event.change === 'replace')
  assert.ok(replaced.length >= letters.size, 'a new letter has no event')

  const voted = listOnlineVoters(ward).length - countSealedOnline(town, ward)
  const counted = events.findLast((event) => event.type === 'counted')
  if (isLast) assert.equal(counted?.voted, voted, '"counted" has a false number')
}

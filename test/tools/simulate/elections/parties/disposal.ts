/**
 * After the end, the validators upgrade to protocol version 7, and the registrars dispose of the elections. Other
 * parties place and lift holds, a stranger sends all of it again, and the network has outages.
 */
import { sha256 } from '../../../../../core/crypto/hash.ts'
import { findStandingHold, isDisposed } from '../../../../../core/ledger/record/disposal.ts'
import { governance } from '../../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import { aDisposalSignature, aHold } from '../../../../support/ledger/disposals.ts'
import { aChain, keyOf, type TestChain } from '../../../../support/ledger/ledger-builders.ts'
import type { Dice } from '../../types.ts'
import { ADMINISTRATOR, REGISTRARS, SECRECY_VERSION, VALIDATORS } from '../world/cast.ts'
import type { ElectionWorld } from '../world/world.ts'
import { decide } from './validators.ts'

const DAY_MS = 86_400_000
/** The blocks in which all parties act at random, and those that follow. They allow for 30 days and a late hold. */
const [RESTLESS_BLOCKS, CALM_BLOCKS] = [12, 42]
const HOLDERS: readonly string[] = [REGISTRARS[2]!, ADMINISTRATOR, VALIDATORS[1]!]

/** Lets the parties act, and yields the time until each next block. */
export async function* playDisposal(world: ElectionWorld, dice: Dice): AsyncGenerator<number> {
  const { uuid } = world.contests[0]!.draft
  if (world.record(uuid) === undefined) return
  yield* upgrade(world)

  const blank = aChain()
  const chain = (): TestChain => ({ ...blank, networkId: world.site.networkId, state: world.state })
  const sent: Transaction[] = []
  const send = async (name: string, transaction: Transaction, isLost = false): Promise<void> => {
    sent.push(transaction)
    if (!isLost) await world.deliver(name, transaction)
  }
  const isHolding = (name: string): boolean =>
    findStandingHold(world.record(uuid)!, keyOf(name)) !== undefined
  const toggleHold = (name: string): Promise<void> =>
    send(name, aHold(chain(), uuid, name, { isLifting: isHolding(name) }))
  const sign = (name: string, isLost = false): Promise<void> =>
    send(name, aDisposalSignature(chain(), uuid, name, dice.chance(0.5) ? sha256(name) : 'none'), isLost)

  for (let block = 0; block < RESTLESS_BLOCKS; block++) {
    await sign(dice.pick(REGISTRARS), dice.chance(0.3))
    if (dice.chance(0.4)) await toggleHold(HOLDERS.find(isHolding) ?? dice.pick(HOLDERS))
    await world.deliver('stranger', dice.pick(sent))
    yield 1000
  }

  for (const name of HOLDERS.filter(isHolding)) await toggleHold(name)
  yield 1000
  if (!isDisposed(world.record(uuid))) for (const name of REGISTRARS) await sign(name)
  yield 1000
  for (let block = 0; block < CALM_BLOCKS && !isDisposed(world.record(uuid)); block++) {
    if (dice.chance(0.005)) await toggleHold(dice.pick(HOLDERS))
    yield dice.chance(0.1) ? 9 * DAY_MS : DAY_MS
  }
}

function* upgrade(world: ElectionWorld): Generator<number> {
  const versionOf = (): number => governance(world.state).version
  for (let version = versionOf() + 1; version <= SECRECY_VERSION; version++) {
    world.start(() => decide(world, (from) => ({ kind: 'upgrade', version, from })))
    while (versionOf() < version) yield 1000
  }
}

/**
 * Lets a validator publish new addresses of its node. Its own motion decides the measure at once, because
 * addresses give no power. A publication counts as no decision and ends no motion, so one validator cannot
 * make the motions of others stale. The rules:
 *
 * - A1: A validator publishes only its own addresses.
 * - A2: The motion's `from` is the height of a block that exists, and is not below that of the validator's
 *   last publication. So a replayed or older list never replaces a newer one. The amendment gets the height
 *   of its own block.
 * - A3: Two publications of a validator are `ADDRESS_INTERVAL_BLOCKS` apart. The interval is shorter if the
 *   network would rest before its end, so that a typing error can be corrected.
 * - A4: All addresses keep the validator's peer id, because gossip knows validators by their peer ids.
 * - A5: A publication replaces the validator's last one. It leaves room for the amendment of an open motion.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { PASSED } from '../checks.ts'
import { isPeerMultiaddr } from '../genesis.ts'
import { ADDRESS_INTERVAL_BLOCKS, MAX_MEASURE_BYTES } from '../limits.ts'
import { type Amendment, genesisAt } from '../state/amendments.ts'
import type { ChangeLog } from '../state/image.ts'
import { type Amending, encodeMeasure } from '../state/measure.ts'
import { nextBlockRulesOf, nextHeightOf, type State } from '../state/state.ts'
import type { Checked } from '../transactions/transaction.ts'
import { addAmendment } from './acceptance.ts'
import { maxLifetimeAmendments } from './lifetime.ts'
import { refuseMeasure } from './measure-rules.ts'

type Publication = Extract<Amending, { kind: 'addresses' }>

/** Checks that the next block may contain this publication by the validator `author` [A1] to [A5]. */
export function checkAddressPublication(state: State, author: Uint8Array, measure: Publication): Checked {
  if (!equalBytes(measure.validator, author))
    return refuseMeasure('a validator publishes only its own addresses')
  const height = nextHeightOf(state)
  if (measure.from >= height)
    return refuseMeasure(`the addresses are dated at height ${measure.from}, which has no block yet`)

  const { validators, parameters } = genesisAt(state, height)
  const validator = validators.find(({ publicKey }) => equalBytes(publicKey, author))
  assert(validator !== undefined, 'the author of a checked motion is a validator')
  const error = findAddressesError(validator.addresses[0], measure)
  if (error !== undefined) return refuseMeasure(error)

  const last = findLastPublication(state, author)?.measure.from
  if (last === undefined)
    return state.inside.amendments.length < maxLifetimeAmendments(state) - 1
      ? PASSED
      : refuseMeasure(
          `the genesis file has no room for another of its ${maxLifetimeAmendments(state)} amendments`,
        )

  const blocksUntilRest = Math.floor(
    (nextBlockRulesOf(state)?.rest?.quietMs ?? Number.POSITIVE_INFINITY) / parameters.heartbeatMs,
  )
  const nextAllowed = last + Math.min(ADDRESS_INTERVAL_BLOCKS, blocksUntilRest)
  if (height < nextAllowed)
    return refuseMeasure(
      `the addresses were changed at height ${last}; try again from height ${nextAllowed} on`,
    )
  return measure.from < last
    ? refuseMeasure(`these addresses are older than those of height ${last}; publish them again`)
    : PASSED
}

function findAddressesError(currentAddress: string | undefined, measure: Publication): string | undefined {
  if (currentAddress === undefined)
    return 'this validator has no address, and so no known peer id; it needs new keys'

  const { addresses } = measure
  if (addresses.length === 0 || !addresses.every(isPeerMultiaddr)) return 'give multiaddrs with a peer id'
  if (encodeMeasure(measure).length > MAX_MEASURE_BYTES)
    return `a measure has at most ${MAX_MEASURE_BYTES} bytes: name fewer addresses`

  const peerIdSuffix = currentAddress.slice(currentAddress.lastIndexOf('/p2p/'))
  if (addresses.every((address) => address.endsWith(peerIdSuffix))) return undefined
  return (
    `the network knows this validator as ${peerIdSuffix}, and an address has another peer id; ` +
    'restore keys/network.key from a backup, or get new keys'
  )
}

export function applyAddressPublication(state: State, measure: Publication, log: ChangeLog): State {
  const last = findLastPublication(state, measure.validator)
  return addAmendment(state, { ...measure, from: nextHeightOf(state) }, log, last ? [last] : [])
}

function findLastPublication({ inside }: State, validator: Uint8Array): Amendment | undefined {
  return inside.amendments.find(
    ({ measure }) => measure.kind === 'addresses' && equalBytes(measure.validator, validator),
  )
}

/** Knows the peers that a daemon stays connected to. They change with the settings and with the validator set. */

import { equalBytes } from '../core/base/bytes.ts'
import type { Genesis } from '../core/ledger/types.ts'
import { interleaveValidatorAddresses, multiaddrToPageUrl } from '../network/page-addresses.ts'
import { selectDialableAddressesOfOnePeer } from '../network/peers/addresses.ts'
import type { Libp2pTransport } from '../network/peers/host.ts'
import type { CheckpointUpdater } from './chain/checkpoint-updater.ts'
import { isPeerOfValidator } from './chain/validators/validator-peers.ts'
import type { UnlockedHome } from './keys/unlocked-keys.ts'
import type { RootLogger } from './system/log/logger.ts'

export class PersistentPeers {
  readonly #home: UnlockedHome
  readonly #more: readonly string[]
  readonly #checkpoints: CheckpointUpdater
  readonly #logger: RootLogger
  /** The peers of the settings. Call `update` after a change. */
  configured: readonly string[]
  /** The genesis with the current validators. Call `update` after a change. */
  genesis: Genesis
  #addresses: readonly string[]

  /** `more` has the multiaddrs of further peers, besides those in the settings. */
  constructor(
    home: UnlockedHome,
    more: readonly string[],
    checkpoints: CheckpointUpdater,
    logger: RootLogger,
  ) {
    this.#home = home
    this.#more = more
    this.#checkpoints = checkpoints
    this.#logger = logger
    this.configured = home.settings.peers
    this.genesis = home.genesis
    this.#addresses = this.#listAddresses(0)
  }

  get addresses(): readonly string[] {
    return this.#addresses
  }

  /** Tells the transport the peers of a chain with this height. */
  update(height: number, transport: Pick<Libp2pTransport, 'setPersistentPeers'>): void {
    const next = this.#listAddresses(height)
    // The log lines about disconnected peers still need the old addresses.
    transport.setPersistentPeers(next)
    this.#addresses = next
  }

  /** Lists further peers, the validators of a checkpoint above this height, configured peers, and validators. */
  #listAddresses(height: number): readonly string[] {
    const later = this.#checkpoints
      .validatorAddressesIfAhead(height)
      .map((listed) => ({ addresses: selectDialableAddressesOfOnePeer(listed) }))
    const ahead = interleaveValidatorAddresses(later).filter(
      (address) => !address.endsWith(`/p2p/${this.#home.peerId}`),
    )
    return [...new Set([...this.#more, ...ahead, ...this.configured, ...this.#listOtherValidators()])]
  }

  /** Skips unusable addresses, because the ledger does not filter them out. */
  #listOtherValidators(): readonly string[] {
    const { keys, peerId } = this.#home
    const ownKey = keys.validator
    const others = this.genesis.validators.filter(
      (validator) =>
        !(ownKey && equalBytes(validator.publicKey, ownKey)) && !isPeerOfValidator(validator, peerId),
    )

    const usable = others.map(({ name, addresses: listed }) => {
      const addresses = selectDialableAddressesOfOnePeer(listed)
      const unusable = listed.filter(
        (address) => !addresses.includes(address) && multiaddrToPageUrl(address) === undefined,
      )
      for (const address of unusable)
        this.#logger.warn('unusable address of a validator is skipped', { validator: name, address })
      return { addresses }
    })
    return interleaveValidatorAddresses(usable)
  }
}

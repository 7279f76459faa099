/**
 * Keeps the desk's addresses in step with those of the validators. Addresses that never were a validator's,
 * such as an observer's, stay. Former addresses go: a validator could otherwise pose as several peers, and
 * the next owner of a domain would get voters' codes.
 */

import { checkpointOrGenesisValidators } from '../../../client/rpc/validator-addresses.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'
import { includesAll, intersect, unique, without } from '../../../core/base/lists.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { isWebAddress } from '../../../network/http/requests.ts'
import { listValidatorPageUrls } from '../../../network/page-addresses.ts'
import { genesisPeers } from '../../office/network/connection.ts'
import { type AddressedValidators, addWebAddresses } from '../../office/network/validator-routes.ts'
import type { DeskSettings } from '../store/folder.ts'

export type StoredAddresses = Pick<DeskSettings, 'peers'> &
  Partial<Pick<DeskSettings, 'page' | 'followed' | 'validators'>>

function addressesOf(validators: readonly Pick<GenesisValidator, 'addresses'>[]): readonly string[] {
  return [...genesisPeers({ validators }), ...listValidatorPageUrls(validators)]
}

export class PeerAddresses {
  peers: readonly string[]
  /** The peers without former addresses, until the desk has tried and taken them. */
  proposed: readonly string[] | undefined
  #followed: readonly string[]
  readonly #pages: readonly string[]
  /** The validators as last read. A connection needs them to tell which addresses belong to one validator. */
  validators: AddressedValidators
  /** The peers with their web addresses, as they were when the desk took them. */
  #taken: readonly string[]
  #former: readonly string[] = []
  readonly #formerPages = new Set<string>()
  /** Whether the settings lack what {@link stored} would write. */
  isUnsaved = false
  /** The first voters' page that the network has admitted on a card. A validator cannot set this one alone. */
  admittedPage: string | undefined

  /** If `peers` is empty, the desk asks the validators of the checkpoint or the genesis file. */
  constructor(trust: TrustRoot, { peers, page = [], followed = [], validators }: StoredAddresses) {
    this.validators = validators ?? checkpointOrGenesisValidators(trust)
    const known = peers.length === 0 ? genesisPeers({ validators: this.validators }) : []
    const founders = addressesOf(trust.genesis.validators)
    this.peers = [...peers, ...known]
    this.#followed = [...followed, ...without(known, founders)]
    this.#pages = page
    this.#taken = this.addWebAddresses()
  }

  /** Adds the validators' web addresses to these peers, because offices often block the other ports. */
  addWebAddresses(peers: readonly string[] = this.peers): readonly string[] {
    const extended = addWebAddresses(peers, this.validators)
    return extended.filter((peer) => peers.includes(peer) || !this.#former.includes(peer))
  }

  /**
   * Notes the validators' present addresses, of the kind that this desk already uses. Takes further peers at
   * once, but only proposes a list that drops some. Returns whether the peers have changed.
   */
  follow(offices: CertifiedGenesis): boolean {
    const { validators } = offices.next
    // The holders of this office come from cards, with their addresses.
    const onCards = addressesOf(offices.everyone('validator') as readonly GenesisValidator[])
    const present = addressesOf(validators)
    const former = without([...onCards, ...this.#followed], present)
    const formerPeers = intersect(this.peers, former)
    const followed = without([...present, ...formerPeers], onCards)
    const formerPages = this.#pages.filter((page) => former.includes(page) && !this.#formerPages.has(page))

    this.isUnsaved ||= formerPages.length > 0 || followed.join() !== this.#followed.join()
    this.#followed = followed
    this.#former = former
    this.admittedPage = listValidatorPageUrls(validators).find((page) => onCards.includes(page))
    this.validators = validators
    for (const page of formerPages) this.#formerPages.add(page)

    const wanted = this.peers.some(isWebAddress)
      ? listValidatorPageUrls(validators)
      : genesisPeers(offices.next)
    const next = unique([...without(this.peers, formerPeers), ...wanted])
    const isRerouted = this.addWebAddresses().join() !== this.#taken.join()
    this.proposed = formerPeers.length > 0 || isRerouted ? next : undefined
    if (formerPeers.length > 0 || includesAll(this.peers, wanted)) return false
    this.take(next)
    return true
  }

  take(peers: readonly string[]): void {
    this.peers = peers
    this.#taken = this.addWebAddresses()
    this.proposed = undefined
    this.isUnsaved = true
  }

  /** Returns the settings with what the desk has learnt. A new page never takes the place of a former one. */
  stored(settings: DeskSettings): DeskSettings {
    const page = without(settings.page, this.#formerPages)
    const validators = this.validators.map(({ addresses }) => ({ addresses }))
    return { ...settings, peers: this.peers, page, followed: this.#followed, validators }
  }
}

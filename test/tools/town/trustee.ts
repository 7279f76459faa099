/** The town's one trustee, an institution that rotates its key. */
import { strict as assert } from 'node:assert'
import { readTrustees } from '../../../apps/office/importing/drafts/draft-trustees.ts'
import type { Client } from '../../../client/connection/client.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aNewTrusteeKey, decideOffices } from '../../support/ledger/governance-builders.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../support/ledger/mixing-builders.ts'
import type { Dice } from '../simulate/types.ts'
import { type TownNetwork, TRUSTEE } from './network.ts'
import type { TownSetting } from './setting.ts'

type RotationMoment = 'a draft' | 'a key ceremony' | 'the closing' | 'a decryption'

export class TownTrustee {
  /** The parties whose keys the trustee has had. It keeps all of them running. */
  readonly #keys = [TRUSTEE]
  readonly #network: TownNetwork
  readonly #setting: TownSetting
  readonly #dice: Dice
  readonly #note: (event: string) => void
  /** The height at which the latest rotation is in force. */
  #switchesAt = 0

  constructor(network: TownNetwork, setting: TownSetting, dice: Dice, note: (event: string) => void) {
    this.#network = network
    this.#setting = setting
    this.#dice = dice
    this.#note = note
  }

  /** May let the validators decide on a new key, which takes its seat at once or some blocks later. */
  mayRotateBefore(moment: RotationMoment): void {
    const { version, fault } = this.#setting
    // In version 6, `keys rotate` and `governance approve` refuse this moment.
    if (!this.#dice.chance(0.1) || (version === 6 && moment === 'a key ceremony')) return
    this.#note(`a rotation before ${moment}`)
    this.#awaitSwitch()

    const { chain } = this.#network
    const [leaving, joining] = [this.#keys.at(-1)!, `key ${this.#keys.length + 1}`]
    const blocks = this.#dice.between(3, 9)
    this.#keys.push(joining)
    this.#switchesAt = chain.state.head.height + blocks
    const isRotation = version === 7 && fault !== 'dead-key'
    decideOffices(chain, blocks, aNewTrusteeKey(TRUSTEE, joining, isRotation, leaving))
    if (this.#dice.chance(0.5)) this.#awaitSwitch()
  }

  #awaitSwitch(): void {
    while (this.#network.chain.state.head.height < this.#switchesAt) this.#network.block([])
  }

  /** Returns the trustees of a draft file that names this institution. */
  async fetchParties(client: Client): Promise<ElectionDraft['mandatoryTrustees']> {
    const { next, renewTrustee } = await client.genesis()
    const { mandatoryTrustees } = unwrap(readTrustees({ mandatoryTrustees: [TRUSTEE] }, next, renewTrustee))
    // The ledger of version 6 keeps an institution's name for the key that holds its office.
    return mandatoryTrustees.map((party) =>
      this.#setting.version === 6 &&
      !next.trustees.some(({ publicKey }) => equalBytes(publicKey, party.publicKey))
        ? { ...party, name: `${party.name} (new key)` }
        : party,
    )
  }

  #keyIn({ mandatoryTrustees: [party] }: ElectionDraft): string {
    return this.#keys.find((name) => equalBytes(ledger.keyOf(name), party!.publicKey))!
  }

  holdCeremonies(drafts: readonly ElectionDraft[]): void {
    const { networkId } = this.#network.chain
    const steps = drafts.flatMap((draft) =>
      [ledger.mandatoryCommitmentBy, ledger.mandatoryKeyBy].map((step) =>
        step(networkId, draft, this.#keyIn(draft)),
      ),
    )
    assert.deepEqual(this.#network.block(steps), [], 'dead end: an election gets no key')
  }

  /** Decrypts whatever the ledger hands over, without checks of its own. */
  decrypt(uuid: string): void {
    const network = this.#network
    const isDue = (): boolean => network.record(uuid).phase === 'decrypting'
    if (!isDue()) return
    this.mayRotateBefore('a decryption')

    const { draft, mixing } = network.record(uuid)
    const key = this.#keyIn(draft)
    if (mixing === undefined) network.block([ledger.aDecryption(network.chain, uuid, key)])
    for (const work of [aShuffle, aLongDecryption]) if (isDue()) network.block(work(network.chain, uuid, key))
  }
}

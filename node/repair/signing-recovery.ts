/**
 * Determines what a validator may have signed before its home was restored from a backup. The backup cannot
 * show this, because the old machine may have kept signing until it failed. So the WAL and the
 * last-signed record (the "guards") start out locked (`restored-home.ts`): the node takes no part in
 * consensus and signs nothing. The guards unlock once a quorum of the other validators have reported their
 * heights. This is safe for the following reasons:
 *
 * - Let s be the last height at which the old home signed. By then, a quorum had committed to block s - 1.
 *   Each honest member of that quorum had signed at height s - 1, and had first stored that height durably in
 *   its last-signed record.
 * - A validator reports its height only while its last-signed record is at most one height above its last
 *   block (`mayReportHeight`). So each of those honest validators reports s - 2 or more, or does not answer
 *   at all. This remains true at any later time, even if that validator has itself been restored or repaired.
 * - Any quorum of the other validators has more than f members in common with that first quorum, where f is
 *   the maximum number of faulty validators. So it includes one of those honest validators [R1]. The highest
 *   reported height, H, is therefore at least s - 2, and a last-signed record at H + 2 covers everything that
 *   the old home signed. Each answer includes a certificate, so no validator can claim a height that the
 *   chain has not reached.
 * - The validator set may have changed since height s. If this node knows of the change, its own chain has
 *   passed s, and its own height is counted among the reported heights. The node ignores a reported height if
 *   it does not yet know the validator set at that height.
 *
 * The validator also stays silent at height H + 3. The last-signed record does not cover that height, so a
 * mark in the WAL enforces the silence. Any statement signed with this key at H + 3 must then come from
 * the old home, which is therefore still running. If this node receives such a statement, it stops before it
 * has signed anything (`../consensus/twin-detection.ts`).
 *
 * Several validators may be restored at once. If the validators that still vote are one short of a quorum,
 * they can never finalise the heights at which the restored validators are silent. An operator can then tell
 * one restored validator to *go first*:
 *
 * - All validators that were not restored must have answered. Together with this validator they are exactly a
 *   quorum, so every decision needs all of them. Suppose that a block became final, but no node has it any
 *   more. Then one of these validators committed to that block, and reports it in its round changes.
 * - This validator resumes voting at height H + 1. It skips every round up to the last one in which any node
 *   has received a statement from it.
 *
 * Peers relay the answers of validators that this node cannot reach (`../rpc/relay.ts`). A relay can omit
 * their statements, so a validator that goes first trusts it not to.
 *
 * The only validator resumes in the same way, once it has the blocks of its live copies
 * (`double-sign-gate.ts`).
 */

import {
  decodeCertificate,
  MAX_ROUND,
  NONCE_BYTES,
  quorum,
  verifyCertificate,
  verifyReached,
} from '../../consensus/index.ts'
import { LruMap, listText, toHex } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import type { Genesis } from '../../core/ledger/index.ts'
import {
  decodeReached,
  decodeRelayed,
  encodeAroundRequest,
  encodeReachedRequest,
  MAX_RELAY_HOPS,
  NetworkError,
  type PeerName,
  type Transport,
} from '../../network/index.ts'
import type { SigningSlot } from '../../storage/index.ts'
import { MAX_KNOWN_PEERS } from '../block-sync/limits.ts'
import type { Chain } from '../chain/chain.ts'
import { PENALTY_BAD_STATEMENT } from '../consensus/limits.ts'
import type { ValidatorSets } from '../consensus/validator-sets.ts'
import type { Logger } from '../system/log/logger.ts'
import { afterSilence, type VotingStart } from './restored-home.ts'
import { barrierAt, COMMIT_STEP } from './signed-slots.ts'

/**
 * Whether a validator may report its height to a restored validator. It may if its last signature is at most
 * one height above its last block.
 */
export function mayReportHeight(last: SigningSlot | undefined, height: number): boolean {
  return (last?.height ?? 0) <= height + 1
}

/**
 * Whether a network of n validators allows a restored validator to vote before the other restored validators.
 * Such a validator gets answers from only quorum - 1 others. That is safe only if every possible quorum
 * includes at least one of those others.
 */
export function canGoFirst(n: number): boolean {
  return 2 * quorum(n) >= n + 2
}

/** Whether a restored validator has enough other validators to ask in a network of n validators. */
export function canQueryOthers(n: number): boolean {
  return n - 1 >= quorum(n) || canGoFirst(n)
}

interface Dependencies {
  readonly chain: Pick<Chain, 'height'>
  /** Whether the operator has decided that this validator votes before the other restored validators. */
  readonly goesFirst: boolean
  readonly hasCopies: boolean
  readonly transport: Transport
  readonly random: Random
  readonly logger: Logger
  /** Returns the last slot in which this key is known to have signed. */
  readonly lastSlot: () => SigningSlot | undefined
  /** Called with this key's last statement at a validator that was asked through a relay. */
  readonly onOwnVote: (bytes: Uint8Array) => void
  /** Whether the chain has stood still for so long that no twin seems to run. */
  readonly standsStill: () => boolean
  /** Unlocks the guards. */
  readonly open: (start: VotingStart) => Promise<void>
}

/** Asks the other validators for their heights until this restored validator may vote again. */
export class SigningRecovery {
  readonly #options: { readonly networkId: Uint8Array; readonly validatorSets: ValidatorSets }
  readonly #dependencies: Dependencies
  /** The highest height that each validator has reported, by the validator's public key in hexadecimal. */
  readonly #heights = new Map<string, number>()
  readonly #asked = new LruMap<true>(MAX_KNOWN_PEERS)
  #opening: Promise<void> | undefined
  /** Whether a peer has seen this validator vote at a height that no other validator has reached. */
  #isAhead = false
  #hasToldOfOthers = false

  constructor(
    options: { readonly networkId: Uint8Array; readonly validatorSets: ValidatorSets },
    dependencies: Dependencies,
  ) {
    this.#options = options
    this.#dependencies = dependencies
    const [needed, others] = [this.#needed, this.#others]
    const { logger } = dependencies
    if (dependencies.hasCopies) logger.warn('this home was restored: it takes the chain from its live copy')
    else if (others < needed) logger.error(TOO_FEW, { others, needed })
    else
      logger.warn('this home was restored from a backup: no vote until the others tell their heights', {
        needed,
      })
  }

  get #validators(): Genesis['validators'] {
    return this.#options.validatorSets.genesis().validators
  }

  /**
   * Whether this validator votes before the other restored validators. In a network of two validators it
   * always does, because the other validator alone is not a quorum.
   */
  get #goesFirst(): boolean {
    const n = this.#validators.length
    return canGoFirst(n) && (this.#dependencies.goesFirst || n - 1 < quorum(n))
  }

  get #missing(): readonly string[] {
    const self = this.#options.validatorSets.selfAt(this.#dependencies.chain.height() + 1)?.index
    return this.#validators
      .filter(({ publicKey }, index) => index !== self && !this.#heights.has(toHex(publicKey)))
      .map(({ name }) => name)
  }

  get #others(): number {
    return this.#validators.length - 1
  }
  get #needed(): number {
    return quorum(this.#validators.length) - (this.#goesFirst ? 1 : 0)
  }
  get #answered(): number {
    return this.#others - this.#missing.length
  }

  get waiting(): string | undefined {
    if (this.#opening !== undefined) return undefined
    if (this.#others < this.#needed) return TOO_FEW
    if (this.#isAhead)
      return (
        'this home was restored from a backup and cannot go first: it has signed at a height that no ' +
        'other validator has reached. Let another restored validator go first; this one will follow'
      )
    const text =
      `this home was restored from a backup and has no vote until ${this.#needed} other validators ` +
      `have told their heights: ${this.#answered} have, without ${listText(this.#missing)}`
    return `${text}. ${this.#mayWaitForRestored ? OTHERS_RESTORED : OTHERS_LOST}`
  }

  /**
   * Whether exactly one more validator must report its height. That report may never come if the missing
   * validator was also restored from a backup.
   */
  get #mayWaitForRestored(): boolean {
    return !this.#goesFirst && canGoFirst(this.#validators.length) && this.#answered === this.#needed - 1
  }

  async ask(peer: PeerName, signal: AbortSignal): Promise<void> {
    if (this.#opening !== undefined) return
    const { transport, random, logger } = this.#dependencies
    const nonce = random(NONCE_BYTES)
    const wasAsked = this.#asked.has(peer)
    try {
      for await (const chunk of transport.request(peer, 'reached', encodeReachedRequest({ nonce }), signal)) {
        if (!this.#take(chunk, nonce)) transport.penalise(peer, PENALTY_BAD_STATEMENT, 'a false height')
      }
      if (wasAsked && this.#answered < this.#needed) await this.#askAround(peer, nonce, signal)
      this.#asked.set(peer, true)
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      logger.debug('a peer did not tell its height', { peer, code: error.code })
    }
    if (this.#answered >= this.#needed) await this.#open()
    else if (wasAsked && this.#mayWaitForRestored && !this.#hasToldOfOthers) {
      this.#hasToldOfOthers = true
      logger.warn('no vote yet: one more validator must tell its height', { advice: OTHERS_RESTORED })
    }
  }

  /** Asks through a peer for validators that this node cannot reach. A false answer may not be its fault. */
  async #askAround(peer: PeerName, nonce: Uint8Array, signal: AbortSignal): Promise<void> {
    const { transport, onOwnVote } = this.#dependencies
    const validator = this.#options.validatorSets.signer!.publicKey
    const request = encodeAroundRequest({ nonce, validator, hops: MAX_RELAY_HOPS })
    for await (const chunk of transport.request(peer, 'around', request, signal)) {
      await transport.takeTurn?.(peer, 'answers', signal)
      const relayed = decodeRelayed(chunk)
      if (relayed.ok && this.#take(relayed.value.reached, nonce)) onOwnVote(relayed.value.statement)
    }
  }

  #take(bytes: Uint8Array, nonce: Uint8Array): boolean {
    const { networkId, validatorSets } = this.#options
    const answer = decodeReached(bytes)
    if (!answer.ok) return false
    const { validator, signature, certificate: encoded } = answer.value
    const certificate = encoded.length === 0 ? undefined : decodeCertificate(encoded)
    if (certificate?.ok === false) return false
    // An answer without a certificate means that the validator has no blocks yet.
    const height = certificate?.value.height ?? 0
    // Ignore the answer for now if this node does not know the validators of that height yet. The peer is
    // asked again after the blocks below that height have arrived.
    if (!validatorSets.isCertain(height + 1)) return true
    if (
      certificate !== undefined &&
      !verifyCertificate(certificate.value, validatorSets.at(height), networkId).ok
    )
      return false
    const validators = validatorSets.at(height + 1)
    if (validatorSets.selfAt(height + 1)?.index === validator) return false
    if (!verifyReached({ validator, height, signature }, nonce, validators, networkId)) return false
    const key = toHex(validators.keys[validator]!)
    this.#heights.set(key, Math.max(height, this.#heights.get(key) ?? 0))
    return true
  }

  /** Whether the only validator is known to have made a block final that its chain lacks. */
  get lacksOwnBlock(): boolean {
    const { lastSlot, chain } = this.#dependencies
    const { height = 0, step } = lastSlot() ?? {}
    return (step === COMMIT_STEP ? height : height - 1) > chain.height()
  }

  /** Lets the only validator resume after its last block. Giving up a later block needs consent. */
  async openAlone(hasConsent: boolean): Promise<void> {
    const { chain, standsStill } = this.#dependencies
    if (this.#opening !== undefined || !standsStill() || (this.lacksOwnBlock && !hasConsent)) return
    await this.#resume(this.#first(chain.height()) ?? rightAfter(chain.height()))
  }

  async #open(): Promise<void> {
    const { chain, standsStill } = this.#dependencies
    const highest = Math.max(chain.height(), ...this.#heights.values())
    const isIndispensable = this.#others < quorum(this.#validators.length)
    if (this.#opening !== undefined || (isIndispensable && !standsStill())) return
    const start = this.#goesFirst ? this.#first(highest) : afterSilence(barrierAt(highest + 2))
    this.#isAhead = start === undefined
    if (start !== undefined) await this.#resume(start)
  }

  #resume(start: VotingStart): Promise<void> {
    const { open, logger } = this.#dependencies
    this.#opening = open(start).then(() => {
      const { height, round } = start.recorded.slot
      logger.info('this validator votes again above everything that it may have signed', {
        signedUpTo: height,
        ...(round === MAX_ROUND ? {} : { round }),
      })
    })
    return this.#opening
  }

  /**
   * Returns the point at which this validator resumes voting if it goes first. That point is at height
   * `highest` + 1, after the last round in which peers saw a statement from this validator. Returns undefined
   * if peers have seen such a statement at a later height.
   */
  #first(highest: number): VotingStart | undefined {
    const height = highest + 1
    const heard = this.#dependencies.lastSlot()
    if (heard === undefined || heard.height < height) return rightAfter(highest)
    if (heard.height > height || heard.round === MAX_ROUND) return undefined
    // Start one round after the last round in which peers saw a statement from this validator. In that last
    // round, it may have signed further statements that no peer received. So set the last-signed record to
    // the first step of the new round, with an all-zero hash.
    const slot = { height, round: heard.round + 1, step: 0 }
    return { recorded: { slot, hash: new Uint8Array(32) }, height, isSilent: false }
  }
}

function rightAfter(height: number): VotingStart {
  return { recorded: barrierAt(height), height: height + 1, isSilent: false }
}

const TOO_FEW =
  'this home was restored from a backup, and there are too few other validators to ask what it has ' +
  'signed: stop this node and run psephos repair --home DIR'
const OTHERS_RESTORED =
  'If the missing one was restored, too, or is lost for good, stop one restored validator, and one only, ' +
  'and run psephos repair --first there'
const OTHERS_LOST =
  'If they were restored, too, or never return, see "The quorum is lost for good" in docs/guides/recovery.md'

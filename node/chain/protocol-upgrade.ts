/**
 * Tracks protocol upgrades in a node. The chain says which protocol version applies at each height
 * (core/ledger/governance/governance.ts), and each release supports some of the versions.
 *
 * If this release does not support the version of the next block, the node stops before it executes, proposes
 * or signs anything at that height. So two releases can never disagree about a block. The log and `psephos
 * status` warn about the stop long in advance.
 */
import { newestOf, type Release, rulesOf } from '../../core/ledger/protocol-version.ts'
import { governance, protocolVersionAt, type State } from '../../core/ledger/state/state.ts'
import { NodeError } from '../system/error.ts'
import type { Logger } from '../system/log/logger.ts'
import { PACE_BLOCKS } from './limits.ts'

export interface ProtocolStatus {
  /** Protocol version of the next block. */
  readonly version: number
  readonly knownTo: number
  /** The protocol upgrade that the validators have decided on. Absent once it has taken effect. */
  readonly upgrade?: {
    readonly version: number
    readonly from: number
    readonly blocksLeft: number
    /** Estimated time until the upgrade, at the current rate of blocks. */
    readonly aboutMs: number
    readonly isKnown: boolean
  }
}

export class UpgradeWatch {
  readonly #chain: { state(): State }
  readonly #logger: Logger
  #blockMs: number
  #headTime: number
  /** The upgrade that was last logged, and how many blocks were left at that time. */
  #logged: { readonly version: number; readonly from: number; readonly blocksLeft: number } | undefined

  constructor(chain: { state(): State }, logger: Logger) {
    this.#chain = chain
    this.#logger = logger
    const { genesis, head } = chain.state()
    this.#blockMs = genesis.parameters.heartbeatMs
    this.#headTime = head.time
    this.#logUpgrade()
  }

  afterCommit(): void {
    const { genesis, head } = this.#chain.state()
    // Cap the interval between two blocks, so that a long standstill does not distort the average.
    const tookMs = Math.min(head.time - this.#headTime, 2 * genesis.parameters.heartbeatMs)
    this.#blockMs += (tookMs - this.#blockMs) / PACE_BLOCKS
    this.#headTime = head.time
    this.#logUpgrade()
  }

  status(): ProtocolStatus {
    const state = this.#chain.state()
    const nextHeight = state.head.height + 1
    const common = { version: protocolVersionAt(state, nextHeight), knownTo: newestOf(state.release) }
    const { upgrade } = governance(state)
    if (upgrade === undefined || upgrade.from <= nextHeight) return common

    const { version, from } = upgrade
    const blocksLeft = from - nextHeight
    const isKnown = rulesOf(state.release, version) !== undefined
    const aboutMs = Math.round(blocksLeft * this.#blockMs)
    return { ...common, upgrade: { version, from, blocksLeft, aboutMs, isKnown } }
  }

  /**
   * Logs an upcoming upgrade once. If this release does not know the new version, warns again each time the
   * number of remaining blocks has halved.
   */
  #logUpgrade(): void {
    const { upgrade, knownTo } = this.status()
    if (upgrade === undefined) return

    const { version, from, blocksLeft, isKnown } = upgrade
    const logged = this.#logged
    const isNews = logged?.version !== version || logged.from !== from
    if (!isNews && (isKnown || blocksLeft > logged.blocksLeft / 2)) return

    this.#logged = { version, from, blocksLeft }
    if (isKnown) this.#logger.info('the validators have decided on a protocol upgrade', { ...upgrade })
    else
      this.#logger.warn('this node will stop: install a release that knows the next protocol version', {
        ...upgrade,
        knownTo,
      })
  }
}

/** Whether this release knows the protocol version of the next block. */
export function supportsNextBlockProtocol(state: State): boolean {
  return rulesOf(state.release, protocolVersionAt(state, state.head.height + 1)) !== undefined
}

/** Throws `upgrade-needed` if this release does not know the protocol version of the next block. */
export function requireSupportedProtocol(state: State): void {
  if (supportsNextBlockProtocol(state)) return

  const height = state.head.height + 1
  const version = protocolVersionAt(state, height)
  const { oldest } = state.release
  const advice =
    version < oldest
      ? `install an older release, which knows version ${version}, until the network has gone on to version ${oldest}`
      : `install a release that knows version ${version}`
  throw new NodeError(
    'upgrade-needed',
    `protocol version ${version} holds from height ${height} on, and this release knows ` +
      `${describeSupportedProtocols(state.release)}: ${advice}, and start again; the home stays as it is`,
  )
}

function describeSupportedProtocols(release: Release): string {
  const [oldest, newest] = [release.oldest, newestOf(release)]
  return oldest === newest ? `version ${oldest} only` : `versions ${oldest} to ${newest}`
}

/**
 * Signs and sends this validator's messages at one height. The key holder checks each statement against the
 * last-signed record, so that the validator never signs two conflicting statements. Messages are repeated
 * until the height ends, because gossip can lose messages and other validators may have been offline.
 */

import { authenticate } from '../../consensus/authenticate.ts'
import type {
  AuthenticMessage,
  BlockId,
  Draft,
  Message,
  Timing,
  ValidatorSet,
} from '../../consensus/types.ts'
import { assert } from '../../core/base/assert.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import {
  attachedBlockId,
  encodeMessageWithBlock,
  type Publish,
} from '../chain/validators/consensus-message.ts'
import type { OwnSeat } from '../chain/validators/validator-sets.ts'
import type { KeyHolder } from '../keys/key-holder.ts'
import { signingSlotOf } from '../keys/signing-rules.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Clock, Timer } from '../system/time/clock.ts'
import { isShortRoundChange, stripRoundChangePrepares } from './short-round-change.ts'

export interface VoteSignerOptions {
  readonly height: number
  readonly networkId: Uint8Array
  readonly validators: ValidatorSet
  readonly timing: Timing
  readonly self: OwnSeat
  readonly hasShortForms: boolean
}

export interface VoteSignerDependencies {
  readonly clock: Clock
  readonly keyHolder: Pick<KeyHolder, 'signStatement'>
  /** Runs a durable write, and counts its time as that of the disk. */
  readonly timeWrite: <T>(write: () => Promise<T>) => Promise<T>
  readonly logger: Logger
  readonly publish: Publish
  /** Is asked before each message leaves. A message that is held back waits for the next repetition. */
  readonly maySend: () => boolean
}

export class VoteSigner {
  readonly #options: VoteSignerOptions
  readonly #dependencies: VoteSignerDependencies
  readonly #findBlock: (id: BlockId) => WholeBlock | undefined
  readonly #ownMessages = new Map<string, Message>()
  #timer: Timer | undefined

  constructor(
    options: VoteSignerOptions,
    dependencies: VoteSignerDependencies,
    findBlock: (id: BlockId) => WholeBlock | undefined,
  ) {
    this.#options = options
    this.#dependencies = dependencies
    this.#findBlock = findBlock
  }

  /**
   * Signs and sends a draft message. The inputs that led to the draft must already be synced to the WAL
   * on disk. Returns undefined if the last-signed record does not allow the signature, for example because
   * this validator signed a later statement before a crash.
   */
  async signAndPublish(draft: Draft): Promise<AuthenticMessage | undefined> {
    const { self, networkId, validators, height } = this.#options
    const { statement, ...attachments } = draft
    assert(statement.height === height, 'a height signs its own statements only')

    const { keyHolder, timeWrite } = this.#dependencies
    const signature = await timeWrite(() => keyHolder.signStatement(self.publicKey, statement))
    if (!signature.ok) {
      const slot = signingSlotOf(statement)
      this.#dependencies.logger.info('a statement is not signed', { ...slot, code: signature.error.code })
      return undefined
    }

    const signed = { statement, validator: self.index, signature: signature.value }
    // Attached signatures were verified when they arrived, and peers verify ours. But a lone validator's commit is
    // the whole certificate, which no peer could mend after a hardware fault.
    const isTrusted = (): boolean => validators.keys.length > 1 || statement.kind !== 'commit'
    // The cast is safe, because a draft has all other fields of its message.
    const message = authenticate({ ...attachments, signed } as Message, validators, networkId, isTrusted)
    assert(message.ok, 'our own messages are authentic')

    this.rememberForResending(message.value)
    this.#publish(message.value)
    return message.value
  }

  rememberForResending(message: Message): void {
    if (message.signed.validator !== this.#options.self.index) return
    const { kind, round } = message.signed.statement
    this.#ownMessages.set(`${kind}/${round}`, message)
  }

  resend(message: Message): void {
    this.#publish(message, this.#dependencies.clock.now())
  }

  /** Starts to repeat our latest messages, twice a round. */
  startResending(): void {
    this.#timer?.cancel()
    this.#timer = this.#dependencies.clock.setTimer(this.#options.timing.roundTimeoutMs / 2, () => {
      const rounds = this.#ownMessages.values().map((message) => message.signed.statement.round)
      const latestRound = Math.max(0, ...rounds)
      for (const [key, message] of this.#ownMessages) {
        // Keep repeating the previous round's messages, because a commit may still complete that round's
        // quorum.
        if (message.signed.statement.round < latestRound - 1) this.#ownMessages.delete(key)
        else this.resend(message)
      }
      this.startResending()
    })
  }

  stopResending(): void {
    this.#timer?.cancel()
  }

  #publish(message: Message, repeat?: number): void {
    if (!this.#dependencies.maySend()) return
    const id = attachedBlockId(message)
    const block = id === undefined ? undefined : this.#findBlock(id)
    if (id !== undefined && block === undefined) {
      const { kind, height, round } = message.signed.statement
      this.#dependencies.logger.warn('a message is not sent: its block is missing', { kind, height, round })
      return
    }

    const sent = this.#options.hasShortForms ? stripRoundChangePrepares(message) : message
    this.#dependencies.publish(
      'consensus',
      encodeMessageWithBlock(sent, isShortRoundChange(sent) ? undefined : block, repeat),
    )
  }
}

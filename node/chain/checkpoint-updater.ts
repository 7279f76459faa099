/**
 * Keeps the checkpoint in a node's home current. The file has two uses. While the node's chain is shorter,
 * the file says which chain the node must follow. Once the chain has passed it, the node writes its own
 * changes of validators there, for commands and pages. So the node only ever extends the file.
 */

import {
  classifyCheckpointRelation,
  lastCheckpointChangeOf,
  NO_CHANGES,
  verifyAgainstCheckpoint,
} from '../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../client/light/checkpoint-file.ts'
import { decodeSentLightBlock } from '../../client/light/light-block.ts'
import { CHECKPOINT_CHANGES_MAX } from '../../client/light/limits.ts'
import type { Checkpoint, LightBlock, TrustRoot } from '../../client/types.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { unwrap } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import { genesisAt, setEnds } from '../../core/ledger/state/amendments.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { SentLightBlock } from '../../network/messages/blocks.ts'
import { loadCheckpointRoot, saveCheckpoint } from '../home/checkpoint.ts'
import type { PublicHome } from '../home/home.ts'
import type { Logger } from '../system/log/logger.ts'
import type { Chain, CheckpointPin } from './chain.ts'
import { catchDamagedBlock } from './damaged-block.ts'
import { createCheckpointConflictError } from './divergence.ts'

export class CheckpointUpdater {
  readonly #home: PublicHome
  readonly #logger: Logger
  readonly #mutex = new Mutex()
  #checkpoint: Checkpoint
  #isStopped = false
  #isIncomplete = false
  /** The changes in the node's own chain that have been read so far. */
  readonly #chainChanges: LightBlock[] = []

  private constructor(home: PublicHome, checkpoint: Checkpoint, logger: Logger) {
    this.#home = home
    this.#checkpoint = checkpoint
    this.#logger = logger
  }

  /**
   * Loads the home's checkpoint. A damaged file does not stop the node, which writes it again from its chain.
   */
  static async open(home: PublicHome, logger: Logger): Promise<CheckpointUpdater> {
    const trust = await loadCheckpointRoot(home.directory, home).catch(
      (error: unknown): Partial<TrustRoot> => {
        logger.warn('the checkpoint is damaged, and is written again from the chain', {
          reason: reasonOf(error),
        })
        return {}
      },
    )
    return new CheckpointUpdater(home, trust.checkpoint ?? NO_CHANGES, logger)
  }

  /** Returns the bytes of the current checkpoint, or undefined if the validators have never changed. */
  encodeCheckpointFile(): Uint8Array | undefined {
    const checkpoint = this.#checkpoint
    return checkpoint.changes.length === 0
      ? undefined
      : encodeCheckpointFile(this.#home.networkId, checkpoint)
  }

  /** Returns the addresses of the checkpoint's validators if a chain of this height has not reached them. */
  validatorAddressesIfAhead(height: number): Checkpoint['addresses'] {
    return height < this.createBlockConstraint().height ? this.#checkpoint.addresses : []
  }

  /** Returns the rule by which the node refuses blocks that contradict the checkpoint. */
  createBlockConstraint(): CheckpointPin {
    const trust = { checkpoint: this.#checkpoint }
    return {
      height: lastCheckpointChangeOf(trust)?.header.height ?? 0,
      fits: (block) => verifyAgainstCheckpoint(trust, block).ok,
    }
  }

  /**
   * Adds the chain's further changes, and the validators' present addresses. Rejects with
   * `checkpoint-conflict` if the chain contradicts the file.
   */
  appendValidatorChanges(node: {
    readonly chain: Chain
    lightBlock(height: number): Promise<SentLightBlock>
  }): Promise<void> {
    return this.#mutex.runExclusive(async () => {
      if (this.#isStopped) return

      const state = node.chain.state()
      const heights = setEnds(state, 1, state.head.height, CHECKPOINT_CHANGES_MAX)
      for (const height of heights.slice(this.#chainChanges.length)) {
        const stored = await catchDamagedBlock(node.lightBlock(height))
        // The file stands in for a damaged block, because the node must start to fetch that block again.
        const change = stored
          ? unwrap(decodeSentLightBlock(stored))
          : this.#checkpoint.changes[this.#chainChanges.length]
        if (change?.header.height !== height) break
        this.#chainChanges.push(change)
      }

      this.#isIncomplete = this.#chainChanges.length < heights.length

      const fromChain = this.#buildCheckpointFromChanges(state)
      const relation = classifyCheckpointRelation(fromChain, this.#checkpoint)
      const missingChange = this.#checkpoint.changes[fromChain.changes.length]
      const hasMissedChange = missingChange !== undefined && missingChange.header.height <= state.head.height
      if (relation === 'conflicting' || hasMissedChange)
        throw createCheckpointConflictError(state.head.height)

      if (relation !== 'older' && fromChain.changes.length > 0) await this.#replaceCheckpoint(fromChain)
    })
  }

  /** Whether the node lacks the block of a change, as after a state sync. A later update may find it. */
  get isIncomplete(): boolean {
    return this.#isIncomplete
  }

  /** Waits for the running update, and ignores further ones. */
  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#mutex.waitForUnlock()
  }

  /** Builds a checkpoint from the changes that have been read, with the validators' present addresses. */
  #buildCheckpointFromChanges(state: State): Checkpoint {
    const presentValidators = genesisAt(state, state.head.height + 1).validators
    const lastChangeHeight = this.#chainChanges.at(-1)?.header.height ?? 0
    const addresses = genesisAt(state, lastChangeHeight + 1).validators.map((validator) => {
      const present = presentValidators.find(({ publicKey }) => equalBytes(publicKey, validator.publicKey))
      return (present ?? validator).addresses
    })
    return { changes: [...this.#chainChanges], addresses }
  }

  async #replaceCheckpoint(checkpoint: Checkpoint): Promise<void> {
    const { directory, networkId } = this.#home
    const oldFile = this.encodeCheckpointFile()
    this.#checkpoint = checkpoint
    if (oldFile !== undefined && equalBytes(oldFile, encodeCheckpointFile(networkId, checkpoint))) return

    await saveCheckpoint(directory, networkId, checkpoint).then(
      () => this.#logger.info('checkpoint written', { height: this.createBlockConstraint().height }),
      (error: unknown) => this.#logger.error('the checkpoint cannot be written', { reason: reasonOf(error) }),
    )
  }
}

/**
 * Reads final blocks from the disk for all parts of a running node, and checks each like a block from a peer:
 * its transactions must match its header, and a quorum must have signed it. A block that fails, is missing or
 * cannot be decoded is damaged. The node refuses it, tells the operator, and keeps running.
 * `../block-sync/block-mender.ts` fetches it again. A cut block is sound, and a block in a gap is only refused.
 *
 * The newest blocks come from memory, so a commit and the peers that follow it pay nothing. A block that was
 * checked lately is only hashed, so that a crowd of light clients does not repeat the same signature checks.
 */
import { createHash } from 'node:crypto'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { type CodedError, ok, type Result, refuse, unwrap } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import { decodeHeader, decodeHeaderOf, encodeHeader } from '../../core/ledger/blocks/block.ts'
import { draftedAt } from '../../core/ledger/protocol-version.ts'
import { findElectionEntry, validatorsRoot } from '../../core/ledger/state/state.ts'
import { type CertifiedBlock, decodeLightBlock, type SentLightBlock } from '../../network/messages/blocks.ts'
import { StorageError } from '../../storage/errors.ts'
import { findGap } from '../../storage/missing-history.ts'
import type { ChainStore } from '../../storage/types.ts'
import { sleep } from '../system/time/clock.ts'
import { verifyCertifiedHeader, verifyOldBlock } from './block-import.ts'
import type { CommonDependencies } from './chain.ts'
import { catchDamagedBlock, DamagedBlockError, LackingHistoryError } from './damaged-block.ts'
import {
  MAX_CHECKED_BLOCKS,
  MAX_DAMAGED_BLOCKS,
  MAX_FRESH_BLOCKS,
  MEND_WAIT_MS,
  SCRUB_PAUSE_MS,
  SCRUB_SLICE_MS,
} from './limits.ts'
import { encodeKeptBlock, type OldBlock } from './old-block.ts'
import { ValidatorSets } from './validators/validator-sets.ts'

export interface StoredBlocksDependencies extends Pick<CommonDependencies, 'chain' | 'clock' | 'logger'> {
  readonly store: Pick<
    ChainStore,
    'loadBlock' | 'replaceBlock' | 'scanBlocks' | 'missingHistory' | 'installed' | 'loadHeader'
  >
  /** Is called with the heights of all damaged blocks whenever they change. */
  readonly onChange?: ((heights: readonly number[]) => void) | undefined
}

type SignedHeader = Pick<SentLightBlock, 'header' | 'certificate'>

/** Waits for a peer's share of the main thread (`Transport.takeTurn`). */
export type TakeTurn = () => Promise<void> | undefined

export class StoredBlocks {
  readonly #dependencies: StoredBlocksDependencies
  readonly #validatorSets: ValidatorSets
  readonly #newest = new Map<number, CertifiedBlock>()
  /** The hashes of the blocks and certificates that have passed the check, by height. */
  readonly #checked = new LruMap<string>(MAX_CHECKED_BLOCKS)
  readonly #damaged = new Set<number>()
  readonly #stopping = new AbortController()
  #changed = new AbortController()
  /** A run of damaged blocks is logged only when it is found, and when its lowest is mended. */
  #lastMended: number | undefined

  constructor(dependencies: StoredBlocksDependencies) {
    const { chain } = dependencies
    this.#dependencies = dependencies
    this.#validatorSets = new ValidatorSets(chain)
    chain.onCommit(({ height, block, certificate }) => {
      this.#newest.set(height, { block: block.bytes, certificate })
      this.#newest.delete(height - MAX_FRESH_BLOCKS)
    })
  }

  /** Checks the last block, and those that an earlier run has found damaged. Call it before serving. */
  async start(damagedEarlier: readonly number[] = []): Promise<void> {
    const { chain, onChange } = this.#dependencies
    const head = await catchDamagedBlock(this.loadBlock(chain.height()))
    if (head === undefined) chain.setCertifiedHeader(undefined)
    else this.#newest.set(chain.height(), head)

    for (const height of damagedEarlier) await catchDamagedBlock(this.loadBlock(height))
    if (damagedEarlier.length > 0) onChange?.(this.listDamagedHeights())
  }

  /**
   * Compares all blocks with their CRCs in the background. In each run of blocks that differ, it notes the highest
   * damaged one, because mending goes on downwards by itself. Never rejects.
   */
  async scrub(): Promise<void> {
    const { store, clock, logger } = this.#dependencies
    const { signal } = this.#stopping
    try {
      let restedAt = Number.NEGATIVE_INFINITY
      let [runLength, lastHeight] = [0, 0]
      const checkRun = async (): Promise<void> => {
        for (let height = lastHeight; height > lastHeight - runLength; height--)
          if ((await catchDamagedBlock(this.loadBlock(height))) === undefined) break
        runLength = 0
      }

      for await (const { height, isSound } of store.scanBlocks()) {
        if (clock.monotonic() - restedAt >= SCRUB_SLICE_MS) {
          await sleep(clock, SCRUB_PAUSE_MS, signal)
          restedAt = clock.monotonic()
        }
        if (signal.aborted) return
        if (!isSound) runLength++
        else if (runLength > 0) await checkRun()
        lastHeight = height
      }
      await checkRun()
    } catch (error) {
      if (!signal.aborted) logger.warn('the stored blocks were not checked', { reason: reasonOf(error) })
    }
  }

  /** Drops the blocks in memory, because the stored ones have been cut. */
  forget(): void {
    this.#newest.clear()
  }

  /** Ends the scrub and the waits for damaged blocks. */
  stop(): void {
    this.#stopping.abort()
  }

  /**
   * Reads a final block with its certificate; undefined if the chain has no such height. Rejects with a
   * {@link DamagedBlockError} or a {@link LackingHistoryError}.
   * A read for a peer passes `takeTurn`, which precedes the costly checks.
   */
  async loadBlock(height: number, takeTurn?: TakeTurn): Promise<CertifiedBlock | undefined> {
    if (height < 1 || height > this.#dependencies.chain.height()) return undefined
    if (findGap(this.#dependencies.store.missingHistory(), height))
      throw new LackingHistoryError(`block ${height}`)
    if (this.#damaged.has(height)) throw new DamagedBlockError(height)
    const inMemory = this.#newest.get(height)
    if (inMemory !== undefined) return inMemory

    const loaded = await this.#loadAndVerify(height, takeTurn)
    if (loaded.ok) return loaded.value
    this.#noteDamage(height, loaded.error.detail)
    throw new DamagedBlockError(height)
  }

  /** Reads the encoded header of a final block. In a gap, only those at which the validators change can be there. */
  async loadSignedHeader(height: number, takeTurn?: TakeTurn): Promise<SignedHeader> {
    const { store } = this.#dependencies
    const saved = findGap(store.missingHistory(), height) && (await store.loadHeader(height))
    if (saved !== undefined) await takeTurn?.()
    const signed = saved && this.decodeSetEnd(saved, height)
    if (signed !== undefined) return signed

    const found = await this.loadBlock(height, takeTurn)
    assert(found !== undefined, 'a header is read at a height that the chain has reached')
    return { header: encodeHeader(unwrap(decodeHeaderOf(found.block))), certificate: found.certificate }
  }

  /** Decodes a light block of this height. Undefined unless it is signed, and announces the state's next validators. */
  decodeSetEnd(bytes: Uint8Array, height: number): SignedHeader | undefined {
    const sent = decodeLightBlock(bytes)
    const header = sent.ok ? decodeHeader(sent.value.header) : sent
    if (!sent.ok || !header.ok || header.value.height !== height) return undefined

    const options = {
      networkId: this.#dependencies.chain.state().networkId,
      validatorSets: this.#validatorSets,
    }
    const next = validatorsRoot(this.#validatorSets.at(height + 1).keys)
    const isSigned = verifyCertifiedHeader(header.value, sent.value.certificate, options).ok
    return isSigned && equalBytes(header.value.nextValidatorsRoot, next)
      ? { header: sent.value.header, certificate: sent.value.certificate }
      : undefined
  }

  /**
   * Rejects with a {@link LackingHistoryError} if the indexes may lack a block from this height on. With a uuid, only
   * the blocks about that election matter. Call it before the look-up, because a gap can close meanwhile.
   */
  async requireIndexed(from: number, uuid?: string): Promise<void> {
    const { store, chain } = this.#dependencies
    const gap = store.missingHistory().gaps.at(-1)
    if (gap === undefined || gap.to < from) return

    if (uuid !== undefined) {
      const entry = findElectionEntry(chain.state(), uuid)
      if (entry === undefined || entry.index >= store.installed().elections) return
      const above = unwrap(decodeHeaderOf((await this.loadBlock(gap.to + 1))!.block))
      if (above.time < draftedAt(entry.record)) return
    }
    throw new LackingHistoryError(`the blocks ${gap.from} to ${gap.to}`)
  }

  /** Lists the heights of the blocks that are known to be damaged, in ascending order. */
  listDamagedHeights(): readonly number[] {
    return [...this.#damaged].sort((a, b) => a - b)
  }

  /** Returns a signal that is aborted at the next change of {@link listDamagedHeights}. */
  nextDamageChangeSignal(): AbortSignal {
    return this.#changed.signal
  }

  /** Waits up to `MEND_WAIT_MS` for a damaged block to be replaced. Returns whether to read it again. */
  async waitForBlockRefetch(height: number, signal: AbortSignal = this.#stopping.signal): Promise<boolean> {
    const { clock } = this.#dependencies
    const deadline = clock.monotonic() + MEND_WAIT_MS
    const isPending = (): boolean => this.#damaged.has(height) || this.#damaged.size >= MAX_DAMAGED_BLOCKS

    while (isPending() && clock.monotonic() < deadline && !signal.aborted)
      await sleep(clock, deadline - clock.monotonic(), this.nextDamageChangeSignal(), signal)
    return !isPending()
  }

  /** Reads the id that this chain has at a height, without that block. Undefined if the next is damaged. */
  async readExpectedBlockId(height: number): Promise<string | undefined> {
    const { head } = this.#dependencies.chain.state()
    if (height === head.height) return toHex(head.id)
    const next = await catchDamagedBlock(this.loadBlock(height + 1))
    return next && toHex(unwrap(decodeHeaderOf(next.block)).parent)
  }

  /**
   * Stores a block in place of a damaged one. It must have the id that {@link readExpectedBlockId} gives, because former
   * validators can certify another block for an old height.
   */
  async replaceDamagedBlock(mended: OldBlock): Promise<void> {
    const { store, chain, logger } = this.#dependencies
    const { header } = mended.block
    const { height } = header
    await store.replaceBlock(height, encodeKeptBlock(chain.state(), mended))

    if (height === chain.height()) chain.setCertifiedHeader({ header, certificate: mended.certificate })
    this.#damaged.delete(height)
    this.#lastMended = height
    await catchDamagedBlock(this.loadBlock(height - 1))
    if (!this.#damaged.has(height - 1))
      logger.warn('a damaged block was fetched again: check the disk', { height })
    this.#notifyDamageChange()
  }

  async #loadAndVerify(height: number, takeTurn?: TakeTurn): Promise<Result<CertifiedBlock, CodedError>> {
    const { store, chain } = this.#dependencies
    let stored: CertifiedBlock | undefined
    try {
      stored = await store.loadBlock(height)
    } catch (error) {
      if (error instanceof StorageError && error.code === 'damaged') return refuse(error.code, error.message)
      throw error
    }
    if (stored === undefined) return refuse('damaged', 'it is missing')

    const hash = createHash('sha256').update(stored.block).update(stored.certificate).digest('base64')
    const isChecked = (): boolean => this.#checked.get(String(height)) === hash
    if (!isChecked()) await takeTurn?.()
    if (isChecked()) return ok(stored)

    const { networkId } = chain.state()
    const proven = verifyOldBlock(stored, { networkId, validatorSets: this.#validatorSets })
    if (!proven.ok) return proven
    if (proven.value.height !== height) return refuse('damaged', `it has height ${proven.value.height}`)
    this.#checked.set(String(height), hash)
    return ok(stored)
  }

  #noteDamage(height: number, reason: string): void {
    if (this.#damaged.has(height)) return

    // A run of damaged blocks is mended from its top, so the highest ones stay.
    if (this.#damaged.size >= MAX_DAMAGED_BLOCKS) {
      const lowest = Math.min(...this.#damaged)
      if (height < lowest) return
      this.#damaged.delete(lowest)
    }

    const extendsRun =
      height + 1 === this.#lastMended || this.#damaged.has(height - 1) || this.#damaged.has(height + 1)
    if (!extendsRun)
      this.#dependencies.logger.error('a block is damaged on disk: the node asks its peers for it', {
        height,
        reason,
      })
    this.#damaged.add(height)
    this.#notifyDamageChange()
  }

  #notifyDamageChange(): void {
    const changed = this.#changed
    this.#changed = new AbortController()
    changed.abort()
    this.#dependencies.onChange?.(this.listDamagedHeights())
  }
}

/** Ways to spoil the honest run, and to see who is convicted. */
import assert from 'node:assert/strict'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { blockId, decodeBlock, encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { transactionsRoot } from '../../../../core/ledger/blocks/transactions-root.ts'
import type { Block } from '../../../../core/ledger/types.ts'
import type { Happening } from '../../../tools/simulate/types.ts'
import { BLOCKS, certificateOf, changed, judge } from './honest-run.ts'

/** A commit. */
export type CommitHappening = Happening & { readonly type: 'committed' }

/**
 * The commit of a changed block, with its id and a good certificate; its header is that of its transactions.
 */
export function withBlock(
  committed: CommitHappening,
  change: (block: Block) => Partial<Block>,
  isConsistent = true,
): CommitHappening {
  const block = unwrap(decodeBlock(committed.block))
  const next = { ...block, ...change(block) }
  const header = isConsistent
    ? { ...next.header, transactionsRoot: transactionsRoot(next.transactions) }
    : next.header
  const id = toHex(blockId(header))
  return {
    ...committed,
    block: encodeBlock({ ...next, header }),
    certificate: certificateOf({ height: committed.height, id }, 0),
  }
}

/** Fails unless the checker says such a thing about the run. */
export function convicts(checker: string, run: readonly Happening[], what: RegExp): void {
  const details = judge(checker, run)
  assert.ok(
    details.some((detail) => what.test(detail)),
    `${what} is not among: ${details.join(' | ') || 'nothing'}`,
  )
}

/** The honest run with the first commit of the block at that place changed. */
export function committing(
  place: number,
  change: (committed: CommitHappening) => CommitHappening,
): readonly Happening[] {
  return changed(
    'committed',
    (committed) => [change(committed)],
    ({ height }) => height === BLOCKS[place]!.height,
  )
}

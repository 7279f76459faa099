/** Builds evidence against validators that contradict themselves, and the statements in it. */

import { statementBytes } from '../../../consensus/statement.ts'
import type { Statement } from '../../../consensus/types.ts'
import type { SignedContent } from '../../../core/ledger/state/evidence-ssz.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { keyOf, signAs } from '../basics/parties.ts'

/** Returns the block id in which every byte is this number. */
export function blockIdOf(byte: number): string {
  return byte.toString(16).padStart(2, '0').repeat(32)
}

/** Two commits for different blocks at height 7, round 2. The smaller content comes first. */
export const TWO_COMMITS: readonly [Statement, Statement] = [
  { kind: 'commit', height: 7, round: 2, blockId: blockIdOf(3) },
  { kind: 'commit', height: 7, round: 2, blockId: blockIdOf(4) },
]

/** Two contradicting statements of each kind. The smaller content comes first. */
export const CONTRADICTIONS: readonly (readonly [Statement, Statement])[] = [
  ...(['proposal', 'prepare', 'commit'] as const).map(
    (kind) =>
      [
        { kind, height: 7, round: 0, blockId: blockIdOf(0) },
        { kind, height: 7, round: 0, blockId: blockIdOf(255) },
      ] as const,
  ),
  [
    { kind: 'roundChange', height: 1, round: 3 },
    { kind: 'roundChange', height: 1, round: 3, prepared: { round: 0, blockId: blockIdOf(1) } },
  ],
  [
    { kind: 'roundChange', height: 1, round: 3, prepared: { round: 1, blockId: blockIdOf(1) } },
    { kind: 'roundChange', height: 1, round: 3, prepared: { round: 2, blockId: blockIdOf(1) } },
  ],
]

export interface EvidenceOptions {
  /** Names of the parties whose keys sign. Default: the accused. */
  readonly signers?: readonly [string, string]
  /** The slot that the transaction names. Default: the slot of the first statement. */
  readonly slot?: TransactionOf<'evidence'>['slot']
}

/** Creates evidence against a named validator from two statements, in the given order. Checks nothing. */
export function evidenceAgainst(
  networkId: Uint8Array,
  name: string,
  [first, second]: readonly [Statement, Statement] = TWO_COMMITS,
  { signers = [name, name], slot = first }: EvidenceOptions = {},
): TransactionOf<'evidence'> {
  const { kind, height, round } = slot
  return {
    kind: 'evidence',
    validator: keyOf(name),
    slot: { kind, height, round },
    first: signedContent(networkId, first, signers[0]),
    second: signedContent(networkId, second, signers[1]),
  }
}

function signedContent(networkId: Uint8Array, statement: Statement, signer: string): SignedContent {
  const bytes = statementBytes(networkId, statement)
  return { content: bytes.slice(77), signature: signAs(signer, bytes) }
}

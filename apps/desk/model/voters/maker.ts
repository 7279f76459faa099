/** Says which registrar makes an election's voting codes, so that all desks agree. */
import { presentDraft, printerOf, provisionsOf } from '../../../../core/ledger/index.ts'
import type { Situation } from '../tasks/task.ts'

/**
 * Returns the key of the registrar who makes the codes; undefined until the election is published. That is the
 * draft's first registrar, unless another one has published a roll, or has the codes that a copy keeps.
 */
export function makerOf({ slowest, rolls, originalMaker }: Situation): Uint8Array | undefined {
  if (slowest === undefined) return undefined
  const printer = printerOf(presentDraft(slowest.record))
  // Only the first registrar can publish the return key, whose secret lies with the codes.
  if (provisionsOf(slowest.record).returnCodes) return printer
  return rolls[0]?.publisher ?? originalMaker ?? printer
}

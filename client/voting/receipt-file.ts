/** The file for several ballots of one voter: a JSON list of their receipts (`receipt.ts`). */
import { RECEIPT_CHARACTERS_MAX, RECEIPTS_MAX } from '../limits.ts'
import { withoutBlanks } from '../queries/ballot-name.ts'

/** Returns the text of one file for the receipts of several ballots. A single receipt stays as it is. */
export function joinReceipts(receipts: readonly string[]): string {
  return receipts.length === 1 ? receipts[0]! : `[${receipts.map((receipt) => receipt.trim()).join(',\n')}]\n`
}

/**
 * Returns the receipts in a voter's file: one for each ballot paper or motion. Verify each of them. A text
 * that is not a list of receipts is returned as the only item, so the result is never empty.
 */
export function splitReceipts(file: string): readonly string[] {
  const text = file.length > RECEIPT_CHARACTERS_MAX + 1 ? '' : withoutBlanks(file)
  if (!text.startsWith('[') || !text.endsWith(']')) return [file]
  const receipts = text.slice(1, -1).split(/,(?=\{"psephos":)/, RECEIPTS_MAX + 1)
  return receipts.length > RECEIPTS_MAX ? [file] : receipts
}

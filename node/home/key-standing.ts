/** Says whether a validator's key has a seat, had one, or is about to get one. */
import { equalBytes } from '../../core/base/bytes.ts'
import { type Amended, hasBeenValidator, validatorsAt } from '../../core/ledger/state/amendments.ts'
import type { OpenMotion } from '../../core/ledger/state/governance-ssz.ts'
import type { Measure } from '../../core/ledger/state/measure.ts'

/** What the chain says about a validator's key. */
export type KeyStanding =
  | { readonly is: 'seated' | 'former' | 'unused' }
  | { readonly is: 'decided'; readonly measure: Measure }
  | { readonly is: 'proposed'; readonly measure: Measure; readonly id: Uint8Array }

/** Judges a validator's public key after the block at `height`. */
export function judgeKey(
  key: Uint8Array,
  network: Amended,
  height: number,
  motions: readonly OpenMotion[] = [],
): KeyStanding {
  if (validatorsAt(network, height + 1).some((seated) => equalBytes(seated, key))) return { is: 'seated' }

  const addsKey = ({ measure }: { readonly measure: Measure }): boolean =>
    measure.kind === 'offices' &&
    measure.from > height + 1 &&
    measure.changes.some(({ joining }) => joining !== undefined && equalBytes(joining.publicKey, key))
  const [decided, motion] = [network.inside.amendments.find(addsKey), motions.find(addsKey)]
  if (decided !== undefined) return { is: 'decided', measure: decided.measure }
  if (motion !== undefined) return { is: 'proposed', measure: motion.measure, id: motion.id }
  return { is: hasBeenValidator(network, key) ? 'former' : 'unused' }
}

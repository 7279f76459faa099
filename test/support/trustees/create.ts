/** Joins the product's trustee to a key holder in the same process. */

import {
  type HolderDependencies,
  type HolderOptions,
  LocalTrusteeHolder,
} from '../../../node/keys/trustee/holder.ts'
import type { TrusteeKeys } from '../../../node/keys/trustee-months.ts'
import type { TrusteeBoard } from '../../../node/trustee/board.ts'
import { Trustee, type TrusteeDependencies } from '../../../node/trustee/trustee.ts'

export function createTrustee(
  options: HolderOptions & TrusteeKeys,
  dependencies: HolderDependencies & TrusteeDependencies & { readonly board: TrusteeBoard },
): Trustee {
  return new Trustee(new LocalTrusteeHolder(options, dependencies), dependencies)
}

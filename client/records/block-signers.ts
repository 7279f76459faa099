/** Names the validators of a verified block. */

import { proposerOf } from '../../consensus/quorum.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { setOf } from '../../core/base/collections.ts'
import { transactionsRoot } from '../../core/ledger/blocks/transactions-root.ts'
import { validatorsRoot } from '../../core/ledger/state/state.ts'
import { PsephosError } from '../error.ts'
import type { CertifiedGenesis, LightBlock } from '../types.ts'

/** A finalised block. Validators appear under the names that they had at its height. */
export interface NamedBlock {
  readonly height: number
  readonly time: number
  readonly id: string
  readonly version: number | undefined
  readonly members: readonly string[]
  /** The members in the certificate that a server has sent. Other members may have signed, too. */
  readonly signers: readonly string[]
  /** The proposer of the round that the certificate's signatures cover. */
  readonly proposer: string
  readonly isEmpty: boolean
}

/** Names a verified block's validators. Throws if the certified members are not those of its header. */
export function nameSigners({ header, id, certificate }: LightBlock, offices: CertifiedGenesis): NamedBlock {
  const { height, time, version } = header
  const { validators } = offices.at(height)
  if (!equalBytes(header.validatorsRoot, validatorsRoot(validators.map(({ publicKey }) => publicKey))))
    throw new PsephosError('untrusted-answer', `block ${height} has other validators than the certified ones`)

  const members = validators.map(({ name }) => name)
  const signed = setOf(certificate.signatures, ({ validator }) => validator)
  return {
    height,
    time,
    id,
    version,
    members,
    signers: members.filter((_, index) => signed.has(index)),
    proposer: members[proposerOf(height, certificate.round, members.length)] ?? '',
    isEmpty: equalBytes(header.transactionsRoot, transactionsRoot([])),
  }
}

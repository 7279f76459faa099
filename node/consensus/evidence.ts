/**
 * Submits evidence of equivocation to the chain. When the node sees two conflicting statements from one
 * validator, it puts them into an evidence transaction. It creates at most one such transaction against each
 * validator. The transaction waits in the mempool and is gossiped like any other. Observers submit evidence,
 * too. If the mempool refuses or loses the transaction, the node submits it again after each block, until the
 * chain has convicted the validator.
 */

import { statementBytes } from '../../consensus/statement.ts'
import type { Evidence, Signed, ValidatorSet } from '../../consensus/types.ts'
import { assert } from '../../core/base/assert.ts'
import { compareBytes, equalBytes, toHex } from '../../core/base/bytes.ts'
import { convictions } from '../../core/ledger/governance/evidence.ts'
import { STATEMENT_CONTENT_BYTES } from '../../core/ledger/limits.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import type { Conviction, SignedContent } from '../../core/ledger/state/evidence-ssz.ts'
import type { TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { CommittedBlock, CommonDependencies } from '../chain/chain.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import type { Mempool } from '../mempool/mempool.ts'

export interface EvidenceSubmitterDependencies extends Omit<CommonDependencies, 'clock' | 'transport'> {
  readonly mempool: Mempool
}

export class EvidenceSubmitter {
  readonly #options: ConsensusOptions
  readonly #dependencies: EvidenceSubmitterDependencies
  /**
   * The first evidence against each validator that the chain has not convicted yet, by the validator's key in
   * hexadecimal.
   */
  readonly #waiting = new Map<string, { readonly height: number; readonly bytes: Uint8Array }>()

  constructor(options: ConsensusOptions, dependencies: EvidenceSubmitterDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  afterCommit({ height, state }: CommittedBlock): void {
    for (const conviction of convictions(state))
      if (conviction.height === height) this.#logConviction(conviction)
    for (const publicKey of this.#waiting.keys()) this.#addToMempool(publicKey)
  }

  /** Submits evidence whose signatures were verified. A validator ignores evidence against itself. */
  submit(evidence: Evidence): void {
    const { networkId, validatorSets } = this.#options
    const { validator, statement } = evidence.first
    const { height } = statement
    const publicKey = validatorSets.signerKeyOf(evidence.first)
    const isAgainstUs = validatorSets.ownSeatAt(height)?.index === validator
    if (publicKey === undefined || isAgainstUs || this.#waiting.has(publicKey)) return

    const bytes = encodeTransaction(buildEvidenceTransaction(evidence, validatorSets.at(height), networkId))
    this.#waiting.set(publicKey, { height, bytes })
    this.#addToMempool(publicKey)
  }

  #logConviction({ validator: key, slot, height: since, evidence }: Conviction): void {
    const { validators } = genesisAt(this.#dependencies.chain.state(), slot.height)
    const validator = validators.find(({ publicKey }) => equalBytes(publicKey, key))?.name
    const fields = { validator, publicKey: toHex(key), ...slot, since, evidence: toHex(evidence) }
    this.#dependencies.logger.error('a validator is convicted on the chain', fields)
  }

  #addToMempool(publicKey: string): void {
    const { chain, mempool, logger, onFailure } = this.#dependencies
    const waiting = this.#waiting.get(publicKey)
    if (waiting === undefined) return

    const { height, bytes } = waiting
    if (convictions(chain.state()).some(({ validator }) => toHex(validator) === publicKey)) {
      this.#waiting.delete(publicKey)
      return
    }

    mempool.add(bytes, undefined, true).then(({ code, detail }) => {
      if (code === 'accepted') logger.info('evidence waits in the pool', { height, publicKey })
      else if (code !== 'known')
        logger.debug('the mempool refuses evidence for now', { height, publicKey, code, detail })
    }, onFailure)
  }
}

export function buildEvidenceTransaction(
  { first, second }: Evidence,
  validators: ValidatorSet,
  networkId: Uint8Array,
): TransactionOf<'evidence'> {
  const { kind, height, round } = first.statement
  const validator = validators.keys[first.validator]
  assert(validator !== undefined, 'verified evidence names a validator of its height')

  const contentOf = ({ statement, signature }: Signed): SignedContent => ({
    content: statementBytes(networkId, statement).slice(-STATEMENT_CONTENT_BYTES),
    signature,
  })
  const [earlier, later] = [contentOf(first), contentOf(second)]
  const isAscending = compareBytes(earlier.content, later.content) < 0
  return {
    kind: 'evidence',
    validator,
    slot: { kind, height, round },
    first: isAscending ? earlier : later,
    second: isAscending ? later : earlier,
  }
}

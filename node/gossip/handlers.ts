/**
 * Receives gossip and announces final blocks. For each message received, the gossip layer gets one of three
 * validation results:
 * - `accept` if the message is new and valid;
 * - `reject` if an honest peer would never forward the message, whatever the state of its chain;
 * - `ignore` otherwise: the message is already known, outdated or too early, or there is no space for it.
 */
import { proposerOf } from '../../consensus/quorum.ts'
import { decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { encodeReferring } from '../../core/ledger/blocks/compact-block.ts'
import { decodeCertifiedBlock, encodeCertifiedBlock } from '../../network/messages/blocks.ts'
import { decodeTransactionBatch } from '../../network/messages/transactions.ts'
import type { GossipHandler, PeerName, Topic, ValidationResult } from '../../network/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import { importAnnouncedBlock } from '../chain/block-import.ts'
import type { CommittedBlock, CommonDependencies } from '../chain/chain.ts'
import type { Publish } from '../chain/validators/consensus-message.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import type { RestScheduler } from '../consensus/idle/rest-scheduler.ts'
import type { ConsensusReactor } from '../consensus/reactor.ts'
import { isAlwaysInvalidCode } from '../mempool/entry.ts'
import type { Mempool } from '../mempool/mempool.ts'
import { MAX_ACCELERATOR_RATIO } from './limits.ts'

export interface GossipDependencies extends Omit<CommonDependencies, 'clock'> {
  readonly mempool: Mempool
  readonly consensus: ConsensusReactor
  readonly sync: BlockSync
  readonly rest: Pick<RestScheduler, 'receivePulse'>
}

export function subscribeToGossip(options: ConsensusOptions, dependencies: GossipDependencies): void {
  const { transport, consensus } = dependencies
  const subscribe = (topic: Topic, judge: GossipHandler): void =>
    transport.subscribe(topic, async (from, payload) => {
      const result = await judge(from, payload)
      return result === 'reject' && isValidatorPeer(from, options) ? 'ignore' : result
    })

  subscribe('transactions', (from, payload) => receiveGossipedTransactions(dependencies, from, payload))
  subscribe('consensus', (from, payload) => consensus.receive(from, payload))
  subscribe('pulses', async (from, payload) => dependencies.rest.receivePulse(from, payload))
  subscribe('blocks', (from, payload) => receiveGossipedBlock(options, dependencies, from, payload))
}

/**
 * Whether this peer is a validator's node. A validator is never penalised for gossip, because it may merely
 * have forwarded another node's bad message. Also, disconnecting it could cost the network its quorum.
 */
function isValidatorPeer(peer: PeerName, { validatorSets }: ConsensusOptions): boolean {
  const { validators } = validatorSets.currentAmendedGenesis()
  return validators.some((validator) => isPeerOfValidator(validator, peer))
}

async function receiveGossipedTransactions(
  { mempool, transport }: GossipDependencies,
  from: PeerName,
  payload: Uint8Array,
): Promise<ValidationResult> {
  const batch = decodeTransactionBatch(payload)
  if (!batch.ok) return 'reject'
  // No honest node sends or forwards an accelerator (extra data that speeds up verification) of this length.
  const isPadded = batch.value.some(
    ({ bytes, accelerator }) => (accelerator?.length ?? 0) > MAX_ACCELERATOR_RATIO * bytes.length,
  )
  if (isPadded) return 'reject'

  // Wait until the verifier has space. Meanwhile further messages stay in the gossip queue, which has a limit
  // for each peer. So a node reads transactions no faster than it can verify them.
  await mempool.waitForVerifierRoom()
  await transport.takeTurn?.(from, 'transactions')
  const isOurs = false
  const outcomes = await mempool.addMany(batch.value, from, isOurs)

  const invalid = outcomes.filter(
    ({ code, hasWrongAccelerator }) => isAlwaysInvalidCode(code) || hasWrongAccelerator === true,
  )
  // Blame the sender only if every transaction in the batch is invalid. An already known transaction counts
  // as valid. An honest node may forward a batch because one transaction is valid, without having verified
  // the rest. With a stricter rule, an attacker could make honest nodes penalise each other.
  if (invalid.length > 0) return invalid.length === outcomes.length ? 'reject' : 'ignore'
  return outcomes.some(({ code }) => code === 'accepted') ? 'accept' : 'ignore'
}

async function receiveGossipedBlock(
  options: ConsensusOptions,
  { chain, sync, consensus, logger, onFailure }: GossipDependencies,
  from: PeerName,
  payload: Uint8Array,
): Promise<ValidationResult> {
  const certified = decodeCertifiedBlock(payload)
  if (!certified.ok) return 'reject'
  const header = decodeHeaderOf(certified.value.block)
  if (!header.ok) return 'reject'
  const { height } = header.value

  // Tell `sync` about the height, so that it downloads the block if the import below fails.
  if (height > chain.height()) sync.notePeerHeight(from, height)
  try {
    const imported = await importAnnouncedBlock(
      header.value,
      certified.value,
      (block) => consensus.fillInBlockTransactions(block, from),
      options,
      { chain, logger },
    )
    if (imported.ok) return 'accept'
    return imported.error.code === 'not-next' ? 'ignore' : 'reject'
  } catch (error) {
    onFailure(error)
    return 'ignore'
  }
}

/**
 * Announces a final block, for the nodes that take no part in consensus. Only one validator announces each
 * block: the proposer of the round in which the block became final.
 */
export function announceBlockIfProposer(
  { height, round, block, certificate, isInstalled }: CommittedBlock,
  { validatorSets }: ConsensusOptions,
  publish: Publish,
): void {
  const { keys } = validatorSets.at(height)
  if (isInstalled || validatorSets.ownSeatAt(height)?.index !== proposerOf(height, round, keys.length)) return
  publish('blocks', encodeCertifiedBlock({ block: encodeReferring(block), certificate }))
}

/**
 * Measures what the key ceremony costs a trustee and a validator, and how many bytes it puts on the chain,
 * for 4 to 32 trustees with the default threshold. Every trustee runs the daemon's own code on the ledger's
 * own state. A validator without any cached results executes the blocks. The largest ceremony also runs on
 * real daemons (`ceremony-network.ts`).
 *
 * References: for times, the group multiplications that the protocol requires (counted below), done one by
 * one; for the daemons, the computations of all trustees and validators, distributed evenly over the cores.
 * The rest of their time is agreement, gossip, reads, and waiting for the slowest trustee.
 */
import { availableParallelism } from 'node:os'
import { quorum } from '../../consensus/index.ts'
import { equalBytes, toHex, unwrap } from '../../core/base/index.ts'
import { deriveScalar, GENERATOR, multiply, multiplySecret } from '../../core/crypto/index.ts'
import type { Block, ExecutionInputs, Transaction } from '../../core/ledger/index.ts'
import {
  buildBlock,
  electionCeremony,
  electionRecord,
  encodeTransaction,
  executeBlock,
  transactionId,
} from '../../core/ledger/index.ts'
import { systemRandom, trusteePublicKey } from '../../node/index.ts'
import { dutyOf } from '../../node/trustee/duty.ts'
import { performDuty } from '../../node/trustee/transactions.ts'
import { keyOf } from '../support/basics/parties.ts'
import { aChain, aDraft, aGenesis, extend, signed } from '../support/ledger/ledger-builders.ts'
import { ceremonyOnDaemons, VALIDATORS } from './ceremony-network.ts'
import { type BenchReporter, fastestMs, median, msOf } from './report.ts'

const SIZES = [4, 8, 16, 32]
const HOUR_MS = 3_600_000
const NOTHING_VERIFIED: ExecutionInputs = { isVerified: () => false, ballots: new Map() }

/**
 * Prints `ceremony.trustee`, `.validator` and `.bytes` for each size, and `ceremony.network` for the largest.
 */
export async function run(report: BenchReporter): Promise<void> {
  // The first one warms up.
  await ceremony(4, 3)
  const scalar = deriveScalar(systemRandom(32), 'bench')
  const point = multiplySecret(GENERATOR, scalar)
  const secretMs = fastestMs(100, () => multiplySecret(point, scalar))
  const publicMs = fastestMs(100, () => multiply(point, scalar))
  for (const size of SIZES) {
    const threshold = quorum(size)
    const { trusteeMs, validatorMs, bytes, dealings, blocks } = await ceremony(size, threshold)
    const note = `${threshold} of ${size} trustees`
    report(`ceremony.trustee.${size}`, trusteeMs, 'ms', {
      against: ['its multiplications', multiplicationsOfTrustee(size, threshold) * secretMs],
      note: `${note}, one core, all steps of one trustee`,
    })
    report(`ceremony.validator.${size}`, validatorMs, 'ms', {
      against: ['its multiplications', multiplicationsOfValidator(size, threshold) * publicMs],
      note: `${note}, one core, all ${blocks} blocks`,
    })
    report(`ceremony.bytes.${size}`, bytes, 'B', { note: `${note}, of which dealings ${dealings}` })
    if (size !== SIZES.at(-1)) continue
    const cores = Math.min(availableParallelism(), VALIDATORS)
    const alone = (size * trusteeMs + VALIDATORS * validatorMs) / cores
    report(`ceremony.network.${size}`, (await ceremonyOnDaemons(size)) / 1000, 's', {
      against: ['the computations alone', alone / 1000],
      note: `${note}, ${VALIDATORS} daemons and ${size - VALIDATORS} more trustees on this machine, all steps`,
    })
  }
}

/**
 * Four for each share that is dealt (encryption, key and signature), four and a sum for each that is opened,
 * and the proofs.
 */
function multiplicationsOfTrustee(size: number, threshold: number): number {
  return size * 4 + size * (4 + threshold / 8) + threshold + 6
}

/**
 * A subgroup check for each point of a dealing (two in each share), two for each signature and proof, and a
 * sum for each key share.
 */
function multiplicationsOfValidator(size: number, threshold: number): number {
  const certificate = 2 + 2 + 2
  const dealing = threshold + 2 * size + 4 + 2
  const key = 1 + 4 + 2 + threshold / 4
  return size * (certificate + 2 + dealing + key)
}

interface Cost {
  /** The median of the trustees. */
  readonly trusteeMs: number
  /** What one validator needs to execute all blocks. */
  readonly validatorMs: number
  /** Bytes of all transactions, and of the dealings among them. */
  readonly bytes: number
  readonly dealings: number
  readonly blocks: number
}

async function ceremony(size: number, threshold: number): Promise<Cost> {
  const seeds = Array.from({ length: size }, () => systemRandom(32))
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const { networkId } = chain
  const opensAt = chain.state.head.time + HOUR_MS
  const draft = aDraft({
    mandatoryTrustees: [],
    trustees: seeds.map((seed, i) => ({ name: `trustee ${i + 1}`, publicKey: trusteePublicKey(seed) })),
    trusteeThreshold: threshold,
    opensAt,
    closesAt: opensAt + HOUR_MS,
  })
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 1') } as const
  const start = extend(chain, [signed(networkId, body, 'administrator 1')]).state
  const finalised = new Map<string, Transaction>()
  const trusteeMs = seeds.map(() => 0)
  const blocks: Block[] = []
  let [state, bytes, dealings] = [start, 0, 0]
  for (;;) {
    const record = electionRecord(state, draft.uuid)!
    const standing = { record, ceremony: electionCeremony(state, draft.uuid)! }
    if (standing.ceremony.step === 'done') break
    const acts: Transaction[] = []
    for (const [i, seed] of seeds.entries()) {
      const duty = dutyOf(standing, trusteePublicKey(seed))
      if (duty === undefined) continue
      const transaction = async (id: Uint8Array): Promise<Transaction | undefined> => finalised.get(toHex(id))
      const actor = { networkId, seed, random: systemRandom, pause: async () => {}, transaction }
      const began = performance.now()
      acts.push(unwrap(await performDuty(actor, duty, standing)))
      trusteeMs[i]! += performance.now() - began
    }
    // The proposer's work is not measured. The validator executes the block below.
    const inputs = { ...NOTHING_VERIFIED, isVerified: () => true }
    const { block, execution } = buildBlock(state, acts, state.head.time + 100, inputs)
    for (const encoded of block.transactions) {
      const transaction = acts.find((one) => equalBytes(encodeTransaction(one), encoded))!
      finalised.set(toHex(transactionId(transaction)), transaction)
      bytes += encoded.length
      if (transaction.kind === 'ceremonyDealing') dealings += encoded.length
    }
    blocks.push(block)
    state = execution.state
  }
  const validatorMs = msOf(() =>
    blocks.reduce((before, block) => unwrap(executeBlock(before, block, NOTHING_VERIFIED)).state, start),
  )
  return { trusteeMs: median(trusteeMs), validatorMs, bytes, dealings, blocks: blocks.length }
}

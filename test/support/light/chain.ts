/**
 * Builds chains of signed headers without block bodies, which light clients do not need. The validators can
 * change at any height. Certificates are created on demand. Validators have names, from which their keys are
 * derived.
 */

import type { LightBlock, TrustRoot } from '../../../client/types.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { createSigner, type Signer } from '../../../core/crypto/signatures.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import { newestOf } from '../../../core/ledger/protocol-version.ts'
import { validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { BlockHeader, Genesis } from '../../../core/ledger/types.ts'
import { keyOf, privateKeyOf } from '../basics/parties.ts'
import { aGenesis } from '../ledger/ledger-builders.ts'

/** A chain of headers. */
export interface LightChain {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly trust: TrustRoot
  /** Height of the last header. */
  readonly height: number
  header(height: number): BlockHeader
  /** Returns the names of the validators of a height. */
  validators(height: number): readonly string[]
  /** Returns the light block at a height, signed by the first quorum of its validators or by those named. */
  light(height: number, signers?: readonly string[]): LightBlock
  /** Returns the heights at which the validator set changes, in a range that includes both ends. */
  ends(from: number, to: number): readonly number[]
}

export interface LightChainOptions {
  readonly length: number
  /** The validator sets with their first heights, in ascending order. The first one starts at height 1. */
  readonly sets: readonly { readonly from: number; readonly names: readonly string[] }[]
  /** Milliseconds between blocks. */
  readonly intervalMs?: number
  /**
   * Another chain with the same genesis. Both have the same headers below this height, and different ones
   * from there on.
   */
  readonly forkOf?: { readonly chain: LightChain; readonly height: number }
  readonly network?: string
  /** The first height of protocol version 2. */
  readonly upgradedFrom?: number
}

/** Returns `validator 1` to `validator n`, or `count` names from `first` on. */
export function validatorNames(count: number, first = 1): readonly string[] {
  return Array.from({ length: count }, (_, i) => `validator ${first + i}`)
}

/** Creates a chain of headers, each of which is the parent of the next. */
export function aLightChain(options: LightChainOptions): LightChain {
  const { length, sets, intervalMs = 1000, forkOf } = options
  const first = sets[0]!
  const genesis: Genesis = {
    ...aGenesis({ network: options.network ?? 'light network' }),
    validators: first.names.map((name) => ({ name, publicKey: keyOf(name), addresses: [] })),
  }
  const networkId = networkIdOf(genesisFile(genesis))
  const setAt = (height: number) => sets.findLast(({ from }) => from <= height) ?? first
  const roots = new Map(sets.map((set) => [set, validatorsRoot(set.names.map(keyOf))] as const))
  const headers: BlockHeader[] = []
  let parent = networkId
  for (let height = 1; height <= length; height++) {
    const isSame = forkOf !== undefined && height < forkOf.height
    const header: BlockHeader = isSame
      ? forkOf.chain.header(height)
      : {
          networkId,
          height,
          time: genesis.time + height * intervalMs,
          parent,
          transactionsRoot: sha256(`transactions of ${height}`),
          stateRoot: sha256(`state${forkOf === undefined ? '' : ' of a fork'} after ${height}`),
          validatorsRoot: roots.get(setAt(height))!,
          nextValidatorsRoot: roots.get(setAt(height + 1))!,
          ...(height < (options.upgradedFrom ?? Number.POSITIVE_INFINITY)
            ? {}
            : { version: newestOf(RELEASE) + 1 }),
        }
    headers.push(header)
    parent = blockId(header)
  }
  const validators = (height: number): readonly string[] => setAt(height).names
  const header = (height: number): BlockHeader => headers[height - 1]!
  return {
    genesis,
    networkId,
    trust: { genesis, networkId },
    height: length,
    header,
    validators,
    light: (height, signers) =>
      aSignedHeader(header(height), validators(height), validators(height + 1), signers),
    ends: (from, to) =>
      sets
        .map((set) => set.from - 1)
        .filter((height) => height >= Math.max(1, from) && height <= Math.min(to, length)),
  }
}

/** Creates a light block from a header, signed by the first quorum of these validators or by those named. */
export function aSignedHeader(
  header: BlockHeader,
  validators: readonly string[],
  nextValidators: readonly string[],
  signers: readonly string[] = validators.slice(0, quorum(validators.length)),
): LightBlock {
  const id = toHex(blockId(header))
  const statement = { kind: 'commit', height: header.height, round: 0, blockId: id } as const
  const bytes = statementBytes(header.networkId, statement)
  const signatures = validators.flatMap((name, validator) =>
    signers.includes(name) ? [{ validator, signature: signerOf(name).sign(bytes) }] : [],
  )
  return {
    header,
    id,
    certificate: { height: header.height, round: 0, blockId: id, signatures },
    validators: validators.map(keyOf),
    nextValidators: nextValidators.map(keyOf),
  }
}

const signers = new Map<string, Signer>()

/** Returns a cached signer, because creating one costs as much as several signatures. */
function signerOf(name: string): Signer {
  const signer = signers.get(name) ?? createSigner(privateKeyOf(name))
  signers.set(name, signer)
  return signer
}

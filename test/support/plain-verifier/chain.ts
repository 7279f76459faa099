/** From the genesis file to certified headers, blocks and an election's record ("Blocks", "On the wire"). */
import { ed25519 } from '@noble/curves/ed25519.js'
import { hexToBytes } from '@noble/hashes/utils.js'
import { ascends, demand, type Hex, hash, hashHex, hexOf, littleEndian, reversed, textOf } from './basics.ts'
import { onCurve } from './group.ts'
import { CEREMONY, type PlainCeremony, type PlainRecord, RECORD } from './record.ts'
import { byteList, bytes, container, list, uint } from './ssz.ts'

/** A network, and each set of validators with the first height that it certifies. */
export interface PlainChain {
  readonly networkId: Hex
  readonly sets: readonly { readonly from: number; readonly keys: readonly Hex[] }[]
}

const [u16, u32, u64, b32] = [uint(2), uint(4), uint(8), bytes(32)]
const KEYS = list(b32, 256)
const HEADER_FIELDS = {
  networkId: b32,
  height: u64,
  time: u64,
  parent: b32,
  transactionsRoot: b32,
  stateRoot: b32,
  validatorsRoot: b32,
  nextValidatorsRoot: b32,
  version: u16,
}
const [OLD_HEADER, HEADER] = [container(HEADER_FIELDS, 8), container(HEADER_FIELDS)]
const TRANSACTIONS = list(byteList(262144), 4096)
const BLOCK = container({ header: bytes(HEADER.size!), transactions: TRANSACTIONS })
const CERTIFIED_BLOCK = container({ block: byteList(2 ** 21), certificate: byteList(2 ** 16) })
const CERTIFICATE = container({
  height: u64,
  round: u32,
  blockId: b32,
  votes: list(container({ validator: u16, signature: bytes(64) }), 300),
})
const HEAD_FIELDS = { header: byteList(1024), certificate: byteList(2 ** 16) }
const LIGHT_BLOCK = container({ ...HEAD_FIELDS, validators: KEYS, nextValidators: KEYS })
const ANSWER = container({ head: container(HEAD_FIELDS), proof: byteList(2 ** 25 + 2 ** 20 + 2 ** 13) })
const ELECTION_PROOF = container({
  record: list(container({ record: byteList(2 ** 25), index: u32, branch: list(b32, 24) }), 1),
  ceremony: list(byteList(2 ** 20), 1),
  absence: list(byteList(2 ** 16), 1),
})

/** Valid values are cached, because tests verify many copies of one election that differ in one value. */
const validSignatures = new Set<string>()
const validPoints = new Set<Hex>()

/** Tells whether the digits encode a point of order q. */
function hasPrimeOrder(digits: Hex): boolean {
  if (validPoints.has(digits)) return true

  const point = onCurve(reversed(digits))
  const isValid = point?.isTorsionFree() === true && !point.is0()
  if (isValid) validPoints.add(digits)
  return isValid
}

/**
 * Verifies an Ed25519 signature. With the key and R in the subgroup, noble's equation with the cofactor is
 * ours.
 */
export function isSigned(signature: Hex, message: Hex, key: Hex): boolean {
  const claim = `${signature} ${message} ${key}`
  if (validSignatures.has(claim)) return true

  const isValid =
    [key, signature.slice(0, 64)].every(hasPrimeOrder) &&
    ed25519.verify(hexToBytes(signature), hexToBytes(message), hexToBytes(key), { zip215: false })
  if (isValid) validSignatures.add(claim)
  return isValid
}

function certifiedHeader(chain: PlainChain, head: { header: Uint8Array; certificate: Uint8Array }) {
  const type = head.header.length === HEADER.size ? HEADER : OLD_HEADER
  const header = type.decode(head.header)
  const { height, round, blockId, votes } = CERTIFICATE.decode(head.certificate)
  demand(header.networkId === chain.networkId, 'a header is of another network')
  demand(height === header.height && blockId === type.root(header), 'a certificate is for another header')
  const { keys } = chain.sets.findLast(({ from }) => from <= height)!
  demand(header.validatorsRoot === KEYS.root(keys), 'a header names validators that no block announced')
  const faulty = Math.floor((keys.length - 1) / 3)
  demand(votes.length > Math.floor((keys.length + faulty) / 2), 'a certificate has too few signatures')
  demand(ascends(votes.map((vote) => vote.validator)), 'the signers of a certificate do not ascend')
  const tag = hexOf('psephos/consensus/statement/1').padEnd(64, '0')
  const slot = `03${littleEndian(height, 8)}${littleEndian(round, 4)}`
  const commit = tag + chain.networkId + slot + blockId + '00'.repeat(5)
  for (const { validator, signature } of votes) {
    const key = keys[validator]
    demand(key !== undefined && isSigned(signature, commit, key), 'a certificate has a false signature')
  }
  return header
}

/** Follows the validators from the genesis file through the chunks of an answer to `light`. */
export function followChain(genesis: Uint8Array, lightBlocks: readonly Uint8Array[]): PlainChain {
  const { validators } = JSON.parse(textOf(genesis)) as { validators: { publicKey: Hex }[] }
  const sets = [{ from: 0, keys: validators.map(({ publicKey }) => publicKey) as readonly Hex[] }]
  const chain = { networkId: hash(genesis), sets }
  for (const light of lightBlocks.map(LIGHT_BLOCK.decode)) {
    const header = certifiedHeader(chain, light)
    demand(header.height >= sets.at(-1)!.from, 'the light blocks do not ascend')
    if (header.nextValidatorsRoot === header.validatorsRoot) continue
    demand(
      header.nextValidatorsRoot === KEYS.root(light.nextValidators),
      'the next validators are not certified',
    )
    sets.push({ from: header.height + 1, keys: light.nextValidators })
  }
  return chain
}

/** Returns the record and the ceremony that an answer to `election` proves. */
export function provedElection(
  chain: PlainChain,
  answer: Uint8Array,
): { record: PlainRecord; ceremony: PlainCeremony } {
  const { head, proof } = ANSWER.decode(answer)
  const { stateRoot, version } = certifiedHeader(chain, head)
  demand(version >= 4 && version <= 7, 'the head is not of protocol version 4 to 7')
  const proofs = ELECTION_PROOF.decode(proof)
  const [proved, encodedCeremony] = [proofs.record[0], proofs.ceremony[0]]
  demand(proved && encodedCeremony, 'the answer has no election')
  demand(proved.index < 2 ** 20 && proved.branch.length === 24, 'the branch of the record has another shape')
  const record = RECORD.decode(proved.record)
  // The elements are left of the length, and `elections` is field 3 of the state.
  const path = proved.index + 3 * 2 ** 21
  const root = proved.branch.reduce(
    (node, sibling, level) => hashHex((path >> level) & 1 ? sibling + node : node + sibling),
    RECORD.root(record),
  )
  demand(root === stateRoot, 'the record is not in the certified state')
  const ceremony = CEREMONY.decode(encodedCeremony)
  demand(CEREMONY.root(ceremony) === record.ceremonyRoot, 'the ceremony is not that of the record')
  return { record, ceremony }
}

/** A transaction, and the time of its block. */
export type PlainCertified = Readonly<{ encoded: Uint8Array; time: number }>

/** Returns the transactions in chunks of answers to `blocks`. The blocks must ascend, and can have gaps. */
export function certifiedTransactions(
  chain: PlainChain,
  chunks: readonly Uint8Array[],
): readonly PlainCertified[] {
  const blocks = chunks.map(CERTIFIED_BLOCK.decode).map(({ block, certificate }) => {
    const { header, transactions } = BLOCK.decode(block)
    const { height, time, transactionsRoot } = certifiedHeader(chain, {
      header: hexToBytes(header),
      certificate,
    })
    demand(
      TRANSACTIONS.root(transactions) === transactionsRoot,
      'a block has other transactions than its header',
    )
    return { height, transactions: transactions.map((encoded) => ({ encoded, time })) }
  })
  demand(ascends(blocks.map(({ height }) => height)), 'the blocks do not ascend')
  return blocks.flatMap(({ transactions }) => transactions)
}

/** Decodes the transactions of an election, and verifies their authors' signatures ("Transactions"). */
import { bytesToHex } from '@noble/hashes/utils.js'
import { base64, demand, type Hex, hash, hexOf, textOf } from './basics.ts'
import { isSigned, type PlainCertified } from './chain.ts'
import {
  DETAILED_TOTALS,
  DRAFT,
  PAPER_TOTALS,
  type PlainChangeRequest,
  type PlainDraft,
  type PlainPaperTotals,
  type PlainRecord,
  type PlainRequest,
  type PlainReturnKey,
  REQUEST,
  RETURN_KEY,
  ROLL_ENTRY,
  WHOLE_REQUEST,
} from './record.ts'
import {
  boolean,
  byteList,
  bytes,
  container,
  decimal,
  list,
  type PlainSszType,
  pair,
  text,
  uint,
} from './ssz.ts'

/**
 * A signed transaction. A longer form has the `kind` of its older form. Each kind has only some of the
 * fields.
 */
export interface PlainAct {
  /** Only a signature under a roll that accepts disclosures has this form of its fingerprint. */
  readonly fingerprints?: readonly Hex[]
  readonly kind: number
  readonly signature: Hex
  readonly author: Hex
  /** The seat that the author has or once had among the election's registrars; -1 if it never had one. */
  readonly seat: number
  /** The time of its block. */
  readonly time: number
  readonly step: number
  readonly uuid?: string
  readonly draft?: PlainDraft
  readonly companion?: string
  readonly rollHash?: Hex
  readonly hash?: Hex
  readonly index?: number
  readonly count?: number
  readonly credentials?: readonly Hex[]
  readonly spares?: readonly number[]
  readonly fingerprint?: Hex
  readonly request?: PlainChangeRequest
  readonly whole?: PlainRequest
  readonly isRetraction?: boolean
  readonly returnKey?: PlainReturnKey
  readonly number?: number
  readonly totals?: PlainPaperTotals
  readonly factorProof?: Hex | readonly Hex[]
}

const [u16, u32, b32, b64] = [uint(2), uint(4), bytes(32), bytes(64)]
const common = { uuid: text(64), author: b32 }
const ceremony = { ...common, attempt: u16 }
const signature = { ...common, rollHash: b32 }
const chunk = { ...signature, isWeighted: boolean, index: u16, count: u16, entries: list(ROLL_ENTRY, 512) }
const decryption = { ...common, decryption: byteList(65536) }
const part = { ...common, hash: b32, index: u16, content: byteList(245760) }

const BODIES: Readonly<Record<number, PlainSszType<Partial<PlainAct> & { author: Hex }>>> = {
  1: container({ draft: DRAFT, author: b32 }),
  2: container({ ...ceremony, key: byteList(512) }),
  3: container(chunk),
  4: container(signature),
  6: container(decryption),
  7: container({ ...ceremony, certificate: bytes(128) }),
  8: container({ ...ceremony, commitment: b32 }),
  9: container({ ...ceremony, polynomial: byteList(8320), shares: list(byteList(512), 256) }),
  10: container({ ...ceremony, key: bytes(160) }),
  11: container({
    ...ceremony,
    dealer: u16,
    share: byteList(512),
    branch: bytes(9 * 32),
    complaint: bytes(96),
  }),
  16: container({ ...common, credentials: list(b32, 128) }),
  17: container({ ...common, number: u32, totals: PAPER_TOTALS }),
  18: container(part),
  22: container({ ...chunk, step: u32 }),
  23: container({ ...signature, step: u32, spares: list(u32, 2000) }),
  25: container({ ...part, step: u32, factorProof: list(b64, 1) }),
  26: container({ ...decryption, factorProof: b64 }),
  27: container({ draft: DRAFT, author: b32, companion: text(122880) }),
  28: container({ ...common, number: u32, totals: DETAILED_TOTALS }),
  29: container({ ...common, request: REQUEST, isRetraction: boolean }),
  34: container({ ...common, returnKey: RETURN_KEY }),
  35: container({ author: b32, whole: WHOLE_REQUEST, isRetraction: boolean }),
  37: container({ ...signature, step: u32, spares: list(u32, 2000), fingerprint: b32 }),
  48: container({ ...signature, step: u32, spares: list(u32, 2000), fingerprints: list(b32, 1) }),
}
const OLDER_KINDS: Readonly<Record<number, number>> = {
  22: 3,
  23: 4,
  25: 18,
  26: 6,
  27: 1,
  28: 17,
  37: 4,
  48: 4,
}

/** The numbers of offices in a succession. */
const ADMINISTRATOR = 1
export const REGISTRAR = 2

function seatOf({ draft, requests }: PlainRecord, key: Hex): number {
  const successions = (requests?.[0]?.successions ?? []).filter(({ office }) => office === REGISTRAR)
  const first = successions.reduceRight((holder, one) => (one.joining === holder ? one.leaving : holder), key)
  return draft.registrars.indexOf(first)
}

/** Whether an administrator of the election signs a registrar's succession, as version 6 allows. */
export function isStandIn({ author, whole }: PlainAct, record: PlainRecord): boolean {
  if (!record.reconciliation || !whole?.parts[0]?.act.startsWith('2602')) return false
  const successors = (record.requests?.[0]?.successions ?? []).filter(
    ({ office }) => office === ADMINISTRATOR,
  )
  return [record.administrator, ...successors.map(({ joining }) => joining)].includes(author)
}

function hasOffice(act: PlainAct, record: PlainRecord): boolean {
  const [{ kind, author, seat, whole }, { administrator, draft }] = [act, record]
  if (isStandIn(act, record)) return true
  if (kind === 1) return author === administrator
  // The signer of a request for several elections may have its seat in another one.
  if ([3, 4, 16, 17, 29, 34, 35].includes(kind)) return seat >= 0 || (whole?.parts.length ?? 0) > 1
  return [...draft.mandatoryTrustees, ...draft.trustees].some(({ publicKey }) => publicKey === author)
}

/** Returns the transactions of the election other than ballots, each signed by a party that can send it. */
export function signedActs(
  networkId: Hex,
  record: PlainRecord,
  transactions: readonly PlainCertified[],
): PlainAct[] {
  const seen = new Set<Hex>()
  return transactions.flatMap(({ encoded, time }) => {
    const form = encoded[0]!
    const body = BODIES[form]?.decode(encoded.subarray(65))
    const named = body?.whole?.parts ?? [body?.draft ?? body]
    if (body === undefined || named.every((one) => one?.uuid !== record.draft.uuid)) return []
    const act = {
      step: 0,
      ...body,
      ...(body.fingerprints?.[0] && { fingerprint: body.fingerprints[0] }),
      time,
      seat: seatOf(record, body.author),
      kind: OLDER_KINDS[form] ?? form,
      signature: bytesToHex(encoded.subarray(1, 65)),
    }
    demand(
      form === act.kind || form >= 27 || act.step > 0 || act.factorProof?.length || act.spares?.length,
      'a longer form has nothing more',
    )
    demand(hasOffice(act, record), "a transaction's author has no office in the election")
    const content = bytesToHex(encoded.subarray(0, 1)) + bytesToHex(encoded.subarray(65))
    const message = hexOf('psephos/transaction/1') + networkId + content
    demand(isSigned(act.signature, message, act.author), 'a transaction has a false signature')
    demand(!seen.has(hash(message)), 'a transaction was accepted twice')
    seen.add(hash(message))
    return [act]
  })
}

const proof = container({ challenge: decimal, response: decimal })
const answer = container({
  choices: list(container({ alpha: b32, beta: b32, proofs: pair(proof) }), 512),
  overallProof: list(proof, 514),
  blankProof: list(pair(proof), 1),
})
const BALLOT = container({
  uuid: text(64),
  electionHash: b32,
  credential: b32,
  answers: list(answer, 64),
  signature: proof,
})

/** Returns the Belenios JSON of an encoded ballot. */
export function ballotJson(encoded: Uint8Array): string {
  demand(encoded[0] === 5, 'a transaction is no ballot')
  if (encoded[1] === '{'.charCodeAt(0)) return textOf(encoded.subarray(1))
  const ballot = BALLOT.decode(encoded.subarray(1))
  const unsigned = {
    election_uuid: ballot.uuid,
    election_hash: base64(ballot.electionHash),
    credential: ballot.credential,
    answers: ballot.answers.map(({ choices, overallProof, blankProof }) => ({
      choices: choices.map(({ alpha, beta }) => ({ alpha, beta })),
      individual_proofs: choices.map(({ proofs }) => proofs),
      overall_proof: overallProof,
      blank_proof: blankProof[0],
    })),
  }
  const signed = { hash: base64(hash(JSON.stringify(unsigned))), proof: ballot.signature }
  return JSON.stringify({ ...unsigned, signature: signed })
}

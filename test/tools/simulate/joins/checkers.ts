/**
 * Judges a run by the bytes of its blocks, votes and disks. What must go and what must stay follows from the way in
 * which the history was made, not from the ledger's answers. test/tools/simulate/README.md lists the demands.
 */
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction, transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { transactionsOf } from '../../../support/ledger/disposals.ts'
import { listTraces, type Traces } from '../../../support/storage/traces.ts'
import { readBlock } from '../checkers/blocks.ts'
import { hex, variableList } from '../checkers/ssz.ts'
import { describeStatement, isSame, readEnvelope, type WireStatement } from '../checkers/wire.ts'
import type { JoinDisk } from './disk.ts'
import type { DiskImage } from './disk-image.ts'
import type { Start } from './history.ts'

export const CHECKERS = ['gone', 'kept', 'filled', 'joined', 'single-signing', 'blame'] as const
export type CheckerName = (typeof CHECKERS)[number] | 'crash'

export interface JoinViolation {
  readonly checker: CheckerName
  readonly detail: string
}

interface Judged {
  readonly name: string
  readonly disk: JoinDisk
}

/** The disposal and the removal. */
export const ERASURES = 2
/** A block's header, version and the offset of its transactions. */
const FIXED_BYTES = 214

export class JoinCheckers {
  violation: JoinViolation | undefined
  disposalHeight: number | undefined
  readonly removalHeight: number
  /** The peers that a node may punish. */
  readonly adversaries: Set<string> = new Set()
  /** The highest height at which each seat has sent a commit. */
  readonly committed: Map<number, number> = new Map()
  /** The whole blocks, by height. */
  readonly #blocks = new Map<number, Uint8Array>()
  readonly #votes = new Map<string, WireStatement>()
  readonly #dueAt: number
  readonly #doomed: ReadonlySet<string>
  readonly #doomedTraces: Traces
  /** The credentials and the ids of ballots that the saved state must have. */
  readonly #listed: Traces

  constructor({ chain, doomed, dueAt, removalHeight }: Start) {
    this.removalHeight = removalHeight
    this.#dueAt = dueAt
    for (const block of chain.blocks) this.#addBlock(block.header, encodeBlock(block))

    const encode = (transaction: Transaction): string => hex(encodeTransaction(transaction))
    this.#doomed = new Set(doomed.map(encode))
    // An entry of the index has the first 8 bytes of an id, but a page's key has two of them. Records name pieces.
    const indexed = doomed
      .filter(({ kind }) => kind !== 'filePiece')
      .map((one, i) => [`index of ${one.kind} ${i}`, transactionId(one).slice(2, 8)] as const)
    this.#doomedTraces = new Map([...listTraces(doomed), ...indexed])
    const kept = transactionsOf(chain).filter((one) => !this.#doomed.has(encode(one)))
    this.#listed = new Map([...listTraces(kept)].filter(([name]) => !name.startsWith('middle')))
  }

  get height(): number {
    return this.#blocks.size
  }

  convict(checker: CheckerName, detail: string): void {
    this.violation ??= { checker, detail }
  }

  /** Lists the transactions of all final blocks. */
  listFinal(): readonly Uint8Array[] {
    return [...this.#blocks.values()].flatMap((block) => variableList(block.subarray(FIXED_BYTES)))
  }

  /** Takes a block that a node has executed. */
  seeBlock(name: string, bytes: Uint8Array): void {
    const seen = readBlock(bytes)
    const known = this.#blocks.get(seen.height)
    if (known === undefined) this.#addBlock(seen, bytes)
    else if (Buffer.compare(known, bytes) !== 0)
      this.convict('joined', `${name} has another block at height ${seen.height}`)
  }

  #addBlock({ height, time }: { readonly height: number; readonly time: number }, bytes: Uint8Array): void {
    this.#blocks.set(height, bytes)
    if (time >= this.#dueAt) this.disposalHeight ??= height + 1
  }

  hearVote(payload: Uint8Array): void {
    const { said, validator } = readEnvelope(payload).vote
    const slot = `${validator} ${said.height} ${said.round} ${said.kind}`
    const earlier = this.#votes.getOrInsert(slot, said)
    if (!isSame(earlier, said))
      this.convict(
        'single-signing',
        `seat ${validator} has signed a ${describeStatement(earlier)}, and a ${describeStatement(said)}`,
      )
    if (said.kind === 'commit') this.committed.set(validator, said.height)
  }

  seePenalty(name: string, peer: string, reason: string): void {
    if (!this.adversaries.has(peer)) this.convict('blame', `${name} punishes a correct peer for: ${reason}`)
  }

  /** Backups and `status` rely on the note, so it must be true as soon as it is written. */
  async seeErasureNote({ name, disk }: Judged): Promise<void> {
    if ((await disk.countNotes()).erased === ERASURES)
      this.#checkGone(`${name} notes its erasure`, await disk.readImage())
  }

  /** Judges the disk of a node that has reached `height`, and has had the time to fill and erase. */
  async checkDisk({ name, disk }: Judged, height: number): Promise<void> {
    const [image, { missing, erased }] = [await disk.readImage(), await disk.countNotes()]
    const blocks = image.readBlocks()
    for (let at = 1; at <= height; at++)
      if (!blocks.has(at)) this.convict('filled', `${name} lacks block ${at}`)
      else this.#checkBlock(`block ${at} of ${name}`, blocks.get(at), this.#blocks.get(at)!)
    if (missing > 0) this.convict('filled', `${name} lacks the lists of an election`)

    const state = image.readState()
    for (const [what, trace] of this.#listed)
      if (!state.includes(Buffer.from(trace))) this.convict('kept', `the state of ${name} lacks the ${what}`)
    this.#checkGone(`${name} is at the end`, image)
    if (erased < ERASURES) this.convict('gone', `${name} has noted ${erased} of ${ERASURES} erasures`)
  }

  #checkBlock(what: string, stored: Buffer | undefined, whole: Uint8Array): void {
    if (stored?.equals(whole)) return
    if (!stored?.subarray(0, FIXED_BYTES).equals(whole.subarray(0, FIXED_BYTES))) {
      this.convict('kept', `${what} is lost, or has another header`)
      return
    }

    const entries = variableList(stored.subarray(FIXED_BYTES))
    for (const [index, transaction] of variableList(whole.subarray(FIXED_BYTES)).map(hex).entries())
      if (!this.#doomed.has(transaction) && hex(entries[index] ?? new Uint8Array(0)) !== transaction)
        this.convict('kept', `${what} lacks transaction ${index}`)
  }

  #checkGone(when: string, image: DiskImage): void {
    const found = image.locateTraces(this.#doomedTraces)
    if (found.length > 0) this.convict('gone', `${when}, but has ${found.length} traces, as in ${found[0]}`)
  }

  /** Judges a node's answer to a request for one final transaction by its id. */
  checkAnswer(name: string, transaction: Uint8Array, answer: readonly Uint8Array[]): void {
    const isServed = answer.some((chunk) => Buffer.compare(chunk, transaction) === 0)
    const what = `a transaction of kind ${transaction[0]}`
    if (this.#doomed.has(hex(transaction))) {
      if (isServed) this.convict('gone', `${name} still serves ${what}`)
    } else if (!isServed) this.convict('kept', `${name} does not serve ${what}`)
  }
}

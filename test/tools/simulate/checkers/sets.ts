/**
 * Who the validators of each height are, recounted from the blocks: motions, approvals and acceptances are
 * public, and so is who the validators were when the run began. Source: "Governance" in
 * docs/specification/governance.md.
 *
 * Each checker has a recount of its own and shows it every happening first. Validators are numbers, as in
 * `SimulationFacts`; their place in a set is the one under which they vote at its heights.
 */
import type { Happening, SimulationFacts } from '../types.ts'
import { EVIDENCE, readAccusation, readBlock, rootOfKeys, type SeenBlock } from './blocks.ts'
import { type KeyedSeatChange, readDecision, type SeenDecision, type SeenMeasure } from './motions.ts'
import { hex, UnreadableBytes } from './ssz.ts'
import { quorumOf } from './wire.ts'

/**
 * Blocks between the last one in which a seat can be accepted and the first one with the new set, both
 * included.
 */
const SETTLED_AHEAD = 2

interface OpenMotion {
  readonly measure: SeenMeasure
  /** Keys. */
  readonly approvals: Set<string>
}

/** A change that was decided and is not in force yet. */
interface Decided {
  readonly from: number
  readonly change: KeyedSeatChange
  /** The height of the decision. */
  readonly at: number
  isAccepted: boolean
}

export class Sets {
  readonly #facts: SimulationFacts
  readonly #keys: readonly string[]
  /** Who sits from which height on, ascending. */
  readonly #sets: { readonly from: number; readonly members: readonly number[] }[]
  readonly #motions = new Map<string, OpenMotion>()
  readonly #convicted = new Set<string>()
  #decisions: number
  #decided: readonly Decided[] = []
  #head: number

  constructor(facts: SimulationFacts) {
    this.#facts = facts
    this.#keys = facts.validatorKeys.map(hex)
    this.#sets = [{ from: 0, members: Array.from({ length: facts.n }, (_, index) => index) }]
    this.#decisions = facts.governance.decisions
    this.#head = facts.startHeight
  }

  /**
   * The validators of a height, by place; above the height after the highest block, as far as it is known.
   */
  at(height: number): readonly number[] {
    return this.#sets.findLast(({ from }) => from <= height)!.members
  }

  /** Takes the first block of each height; what is wrong with how it changes the validators. */
  observe(happening: Happening): readonly string[] {
    if (happening.type !== 'committed' || happening.height !== this.#head + 1) return []
    const block = readBlock(happening.block)
    const height = ++this.#head
    this.#begin(height)
    const flaws = block.transactions.flatMap((transaction) => {
      try {
        return this.#take(transaction, height)
      } catch (error) {
        if (!(error instanceof UnreadableBytes)) throw error
        return [`a transaction cannot be read: ${error.message}`]
      }
    })
    this.#seat(height + 1)
    return [...flaws, ...this.#stray(block)]
  }

  /** What nobody can decide or accept any more is over. */
  #begin(height: number): void {
    const isNewSet = this.at(height) !== this.at(height - 1)
    for (const [id, { measure }] of this.#motions)
      if (isNewSet || measure.from - this.#facts.governance.noticeBlocks < height) this.#motions.delete(id)
    this.#decided = this.#decided.filter(
      ({ isAccepted, from }) => isAccepted || from >= height + SETTLED_AHEAD,
    )
  }

  #take(transaction: Uint8Array, height: number): readonly string[] {
    const { networkId } = this.#facts
    if (transaction[0] === EVIDENCE) this.#convicted.add(readAccusation(transaction, networkId).validator)
    const said = readDecision(transaction, networkId)
    if (said === undefined) return []
    const flaw = said.isSigned ? this.#flawOf(said, height) : 'is under a false signature'
    if (flaw !== undefined) return [`the ${said.kind} of ${said.author.slice(0, 16)} ${flaw}`]
    switch (said.kind) {
      case 'motion':
        this.#motions.set(said.id, { measure: said.measure, approvals: new Set() })
        this.#approve(said.id, said.author, height)
        return []
      case 'approval':
        this.#approve(said.motion, said.author, height)
        return []
      case 'acceptance':
        for (const one of this.#decided) one.isAccepted ||= one.change.joining === said.author
        return []
    }
  }

  #flawOf(said: SeenDecision, height: number): string | undefined {
    if (said.kind === 'acceptance') {
      const isAwaited = this.#decided.some(
        ({ change, at, isAccepted }) => change.joining === said.author && at === said.decided && !isAccepted,
      )
      return isAwaited ? undefined : 'is of a seat that does not wait for it'
    }
    if (!this.at(height).includes(this.#keys.indexOf(said.author))) return 'is of no validator'
    if (this.#convicted.has(said.author)) return 'is of one that has contradicted itself'
    if (said.kind === 'approval') {
      const open = this.#motions.get(said.motion)
      if (open === undefined) return 'is of nothing that is open'
      return open.approvals.has(said.author) ? 'comes for the second time' : undefined
    }
    if (said.decisions !== this.#decisions)
      return `is for decision ${said.decisions + 1}, the next is ${this.#decisions + 1}`
    const { from, seats } = said.measure
    if (from < height + this.#facts.governance.noticeBlocks) return 'leaves too little time'
    return seats.length > 1 || (seats.length > 0 && this.#decided.length > 0)
      ? 'changes two seats at a time'
      : undefined
  }

  #approve(id: string, author: string, height: number): void {
    const { measure, approvals } = this.#motions.get(id)!
    approvals.add(author)
    const counting = [...approvals].filter((key) => !this.#convicted.has(key)).length
    if (counting < quorumOf(this.at(height).length)) return
    this.#decisions++
    this.#motions.clear()
    const isAccepted = measure.seats.every(({ joining }) => joining === undefined)
    this.#decided = [
      ...this.#decided,
      ...measure.seats.map((change) => ({ from: measure.from, change, at: height, isAccepted })),
    ]
  }

  /** What is in force from this height on. */
  #seat(height: number): void {
    for (const { from, change } of this.#decided.filter((one) => one.isAccepted && one.from === height)) {
      const newcomer = change.joining === undefined ? [] : [this.#keys.indexOf(change.joining)]
      const leaver = change.leaving === undefined ? -1 : this.#keys.indexOf(change.leaving)
      const before = this.at(height)
      const members =
        leaver < 0
          ? [...before, ...newcomer]
          : before.flatMap((index) => (index === leaver ? newcomer : [index]))
      this.#sets.push({ from, members })
    }
    this.#decided = this.#decided.filter(({ from }) => from > height)
  }

  /** Whether the header announces others. */
  #stray({ height, validatorsRoot, nextValidatorsRoot }: SeenBlock): readonly string[] {
    const flaws: string[] = []
    for (const [of, root] of [
      [height, validatorsRoot],
      [height + 1, nextValidatorsRoot],
    ] as const) {
      const members = this.at(of)
      const keys = members.map((index) => this.#facts.validatorKeys[index]!)
      if (root !== rootOfKeys(keys))
        flaws.push(
          `its header has others for validators of height ${of} than numbers ${members.map((index) => index + 1).join(', ')}`,
        )
    }
    return flaws
  }
}

/** Derives the events of offices and of removed files from the certified amendments, and those of the protocol from headers. It also places those of `motion-events.ts`. */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { sortBy } from '../../core/base/lists.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { removalsAt } from '../../core/ledger/record/removals.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import { isVacancy } from '../governance/vacancy.ts'
import { readHeader } from '../queries/blocks.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import { certifiedGenesis, readGovernance } from '../queries/offices.ts'
import type { CertifiedGovernance } from '../types.ts'
import type { EventSelection, PlacedEvent } from './event-cursor.ts'
import { listMotionEvents, type MotionEvent, type UnsentEvent } from './motion-events.ts'
import { findFirstBlock } from './proving-block.ts'

/** The ranks of offices begin after those of the protocol's versions. */
const FIRST_OFFICE_RANK = 1000
const FIRST_REMOVAL_RANK = 1_000_000_000

export class NetworkEvents {
  readonly #reader: ChainReader
  /** The time of each event, by its rank, or by its height and rank. */
  readonly #times = new Map<number | string, number>()
  /** The events of motions that a read has shown, until the cursor has passed them. */
  readonly #motions = new Map<string, MotionEvent>()
  #decisions: { readonly hash: Uint8Array | undefined; readonly governance: CertifiedGovernance } | undefined

  readonly #wants: EventSelection['wants']
  readonly #namesOf: (uuid: string) => readonly string[]

  /** `namesOf` returns the names by which filters select an election. */
  constructor(
    reader: ChainReader,
    wants: EventSelection['wants'],
    namesOf: (uuid: string) => readonly string[],
  ) {
    this.#reader = reader
    this.#wants = wants
    this.#namesOf = namesOf
  }

  /** Lists at least the events from the time `since` up to a header. `hash` changes with each decision. */
  async read(
    header: BlockHeader,
    hash: Uint8Array | undefined,
    since: number,
  ): Promise<PlacedEvent<UnsentEvent>[]> {
    const reader = this.#reader
    const { genesis } = reader.trust
    if (!this.#wants([]) && !applies('disposals', header.version ?? 1)) return []
    if (!hash || !this.#decisions?.hash || !equalBytes(hash, this.#decisions.hash))
      await this.#readDecisions(header, hash)

    const placed: PlacedEvent<UnsentEvent>[] = []
    /** Returns whether earlier events can be wanted. */
    const place = async (
      event: UnsentEvent,
      rank: number,
      find: () => Promise<{ header: BlockHeader }>,
      names: readonly string[] = [],
      key: number | string = rank,
    ) => {
      const time = this.#times.get(key) ?? (await find()).header.time
      this.#times.set(key, time)
      placed.push({ place: [time, 0, rank], event, names })
      return time >= since
    }

    const removals = removalsAt(this.#decisions!.governance.amendments, Number.POSITIVE_INFINITY)
    for (const [i, { uuid, reason, from }] of removals.entries()) {
      const [event, names] = [{ type: 'file-removed', subject: uuid, reason } as const, this.#namesOf(uuid)]
      if (from <= header.height && this.#wants(names))
        await place(event, FIRST_REMOVAL_RANK + i, () => readHeader(reader, from), names)
    }
    if (!this.#wants([])) return placed

    const range = { above: 0, upTo: header.height }
    for (let version = header.version ?? 1; version > (genesis.protocolVersion ?? 1); version--) {
      const event = { type: 'upgraded', subject: toHex(header.networkId), version } as const
      const find = () => findFirstBlock(reader, range, (other) => (other.version ?? 1) >= version)
      if (!(await place(event, version, find))) break
    }
    for (const [i, { event, height }] of [...this.#listOfficeEvents(header.height).entries()].reverse())
      if (!(await place(event, FIRST_OFFICE_RANK + i, () => readHeader(reader, height)))) break

    let isWanted = true
    for (const [key, { event, height, rank }] of sortBy([...this.#motions], ([, { height }]) => -height)) {
      if (height > header.height) continue
      isWanted &&= await place(event, rank, () => readHeader(reader, height), [], key)
      if (isWanted) continue
      this.#motions.delete(key)
      this.#times.delete(key)
    }
    return placed
  }

  async #readDecisions(header: BlockHeader, hash: Uint8Array | undefined): Promise<void> {
    const before = this.#decisions?.governance
    const minHeight = Math.max(header.height, before?.height ?? 0)
    const governance = await readGovernance({ ...this.#reader, minHeight })
    // If a motion is newer than the header, its lapse brings the header's hash back.
    const isAhead = governance.governance.motions.some(({ height }) => height > header.height)
    this.#decisions = { hash: isAhead ? undefined : hash, governance }

    if (!this.#wants([])) return
    for (const one of listMotionEvents(this.#reader.trust, governance, before))
      this.#motions.set(`${one.height} ${one.rank}`, one)
  }

  #listOfficeEvents(upTo: number): readonly { readonly event: UnsentEvent; readonly height: number }[] {
    const { governance } = this.#decisions!
    const offices = certifiedGenesis(this.#reader.trust.genesis, governance)
    return governance.amendments.flatMap(({ measure, isAccepted }) => {
      const height = measure.from
      if (!isAccepted || height > upTo || measure.kind !== 'offices') return []
      return measure.changes.flatMap(({ office, leaving, joining }) => {
        const left = leaving && {
          publicKey: leaving,
          name: offices.nameOf(office, leaving, height - 1) ?? '',
        }
        return (
          [
            ['left', left],
            ['joined', joining],
          ] as const
        ).flatMap(([type, party]) =>
          party === undefined || isVacancy(party)
            ? []
            : { height, event: { type, office, subject: toHex(party.publicKey), name: party.name } },
        )
      })
    })
  }
}

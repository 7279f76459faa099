/** Reads a Belenios archive (specification 4.4): a tar file of data and of events that form a hash chain. */
import { demand, demandSame, type Hex, hash, textOf } from './basics.ts'

type Event = Readonly<{ parent?: Hex; height: number; type: string; payload?: Hex }>

export interface PlainArchive {
  /** Returns the JSON in the data file with this hash. */
  read<T>(name: Hex): T
  /** Returns the payloads of all events of this type. */
  payloads(type: string): readonly Hex[]
  /** Returns the hash of the last event of a board that has this archive's Setup, and then these ballots. */
  headAfter(ballots: readonly Hex[]): Hex
}

const ORDER =
  /^Setup (Ballot )*EndBallots EncryptedTally ((Shuffle )+EndShuffles )?(PartialDecryption )+Result$/

function* filesOf(tar: Uint8Array): Generator<{ name: string; content: Uint8Array }> {
  for (let at = 0; at < tar.length && tar[at] !== 0;) {
    const field = (from: number, to: number) => textOf(tar.subarray(at + from, at + to)).split('\0')[0]!
    const size = Number.parseInt(field(124, 136), 8)
    demand(size >= 0 && at + 512 + size <= tar.length, 'the archive is cut off')
    yield { name: field(0, 100), content: tar.subarray(at + 512, at + 512 + size) }
    at += 512 + Math.ceil(size / 512) * 512
  }
}

/** Opens the archive of a tallied election whose last event is the certified `head`. */
export function openArchive(tar: Uint8Array, head: { hash: Hex; height: number } | undefined): PlainArchive {
  const [first, ...files] = filesOf(tar)
  demand(first?.name === 'BELENIOS', 'the archive has no header')
  const data = new Map<Hex, string>()
  const events: Event[] = []
  let last: Hex | undefined
  for (const { name, content } of files) {
    const id = hash(content)
    if (name === `${id}.data.json`) {
      data.set(id, textOf(content))
      continue
    }
    demand(name === `${id}.event.json`, 'a file of the archive is not named by its hash')
    const event = JSON.parse(textOf(content)) as Event
    demand(event.parent === last && event.height === events.length, 'the events do not form a chain')
    events.push(event)
    last = id
  }
  demandSame(
    { hash: last, height: events.length - 1 },
    head,
    'the archive does not end at the certified head',
  )
  demand(ORDER.test(events.map(({ type }) => type).join(' ')), 'the events are out of order')
  return {
    read(name) {
      demand(data.has(name), 'a file of the archive is missing')
      return JSON.parse(data.get(name)!)
    },
    payloads: (type) => events.filter((event) => event.type === type).map(({ payload }) => payload!),
    headAfter: (ballots) =>
      ballots.reduce(
        (parent, payload, i) => hash(JSON.stringify({ parent, height: i + 1, type: 'Ballot', payload })),
        events[1]!.parent!,
      ),
  }
}

/**
 * Compares two copies of one archive (specification 3.5.1; T25). The later copy must begin with the earlier
 * copy. Unlike the official tool's `verify-diff`, the comparison lists every event that is missing, changed,
 * moved or inserted. Events are matched by type and payload alone, because a single missing event changes the
 * heights and parents of all later events.
 */

import { fromUtf8, toBase64, toHex } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { MAX_ARCHIVE_TEXT_BYTES, MAX_COMPARISON_LINES } from '../limits.ts'
import type { ArchiveFile } from './archive.ts'
import type { BoardEvent, OwnedPayload } from './events.ts'
import { archiveParts, isNamedByHash } from './read-archive.ts'
import { parseEvent, parseOwned } from './read-events.ts'
import { type ByteSource, sourceOf } from './read-tar.ts'

type Malformed = CodedError<'archive-malformed'>

/**
 * Lists the parts of `earlier` that are missing, changed or moved in `later`, one line per part. The list is
 * empty if `later` only appends to `earlier`.
 */
export function compareArchives(
  earlier: Uint8Array | ByteSource,
  later: Uint8Array | ByteSource,
): Result<readonly string[], Malformed> {
  const errors: Malformed[] = []
  const before = readParts(earlier, 'the earlier archive', errors)
  const after = readParts(later, 'the later archive', errors)
  const nextParts = (): [Part | undefined, Part | undefined] => [before.next().value, after.next().value]

  const [from, to] = nextParts().map((header) => header?.name ?? '')
  const lines = from === to ? [] : [`the timestamp was ${from} and is ${to}`]

  let [was, is] = nextParts()
  while (was !== undefined && was.name === is?.name) [was, is] = nextParts()
  const lost = was === undefined ? [] : [was, ...before]
  // Read the rest of the later archive even if the earlier archive has ended, because both archives must be
  // valid.
  const added = is === undefined ? [] : [is, ...after]

  const [error] = errors
  if (error !== undefined) return { ok: false, error }
  return ok(lost.length === 0 ? lines : shortenList([...lines, ...listDifferences(lost, added)]))
}

interface Part {
  readonly kind: 'header' | ArchiveFile['kind']
  /** The file's hash and kind. For the archive's header, the timestamp instead. */
  readonly name: string
  readonly event?: BoardEvent
  /**
   * For a shuffle or decryption event: the trustee's number, and the hash of the data file that holds the
   * shuffle or decryption.
   */
  readonly owned?: OwnedPayload
}

/**
 * Yields the parts of an archive, and checks that each file's name is the hash of its content. At the first
 * fault, adds the fault to `errors` and stops.
 */
function* readParts(
  archive: Uint8Array | ByteSource,
  subject: string,
  errors: Malformed[],
): Generator<Part, undefined> {
  const fail = (problem: string): void => {
    errors.push(refuse('archive-malformed', `${subject}: ${problem}`).error)
  }
  /** The payloads of shuffle and decryption events that were read since the last event, by hash. */
  const payloads = new Map<string, OwnedPayload>()
  for (const part of archiveParts(archive instanceof Uint8Array ? sourceOf(archive) : archive)) {
    if (!part.ok) return void fail(part.error.detail)
    if (part.value.kind === 'header') {
      yield { kind: 'header', name: String(part.value.timestamp) }
      continue
    }

    const { kind, hash, content } = part.value
    const name = `${hash}.${kind}`
    // A long shuffle does not fit into a string, and only its hash is compared.
    const text = content.length > MAX_ARCHIVE_TEXT_BYTES ? '' : fromUtf8(content)
    const json = isNamedByHash(part.value) ? text : undefined
    if (json === undefined) return void fail(`${name}.json: not a text whose hash is its name`)

    const event = kind === 'event' ? parseEvent(json) : undefined
    const payload = kind === 'data' && json.startsWith('{"owner":') ? parseOwned(json) : undefined
    if (payload?.ok) payloads.set(hash, payload.value)
    const owned = event?.ok && event.value.payload && payloads.get(toHex(event.value.payload))
    if (event !== undefined) payloads.clear()
    yield { kind, name, ...(event?.ok && { event: event.value }), ...(owned && { owned }) }
  }
  return undefined
}

/**
 * A part with a `key` that identifies it regardless of its position. `index` counts from the first part in
 * which the two archives differ.
 */
interface KeyedPart {
  readonly part: Part
  readonly key: string
  readonly index: number
}

function keyParts(parts: readonly Part[]): readonly KeyedPart[] {
  const times = new Map<string, number>()
  return parts.map((part, index) => {
    const { event } = part
    const identity =
      event === undefined ? part.name : `${event.type} ${event.payload && toHex(event.payload)}`
    const time = (times.get(identity) ?? 0) + 1
    times.set(identity, time)
    return { part, key: `${identity} ${time}`, index }
  })
}

function listDifferences(earlier: readonly Part[], later: readonly Part[]): readonly string[] {
  const before = keyParts(earlier)
  const after = keyParts(later)
  const now = new Map(after.map((entry) => [entry.key, entry]))
  const then = new Set(before.map(({ key }) => key))
  const missing = before.filter(({ key }) => !now.has(key))
  const fresh = after.filter(({ key }) => !then.has(key))
  const common = before.flatMap((was) => {
    const is = now.get(was.key)
    return is === undefined ? [] : [{ was: was.part, is }]
  })

  const end = common.reduce((last, { is }) => Math.max(last, is.index), -1)
  const freshAt = new Map(fresh.map(({ part }) => [part.event?.height, part]))
  const instead = new Set<Part>()
  const lost = withoutPayloads(missing).map(({ part }) => {
    const replacement = part.event && freshAt.get(part.event.height)
    if (replacement === undefined) return `${describePart(part)} is missing`
    instead.add(replacement)
    return `${describePart(part)} was replaced by ${describePart(replacement)}`
  })

  // New parts are only allowed after all parts of the earlier archive.
  const between = fresh.filter(({ part, index }) => index < end && !instead.has(part))
  const inserted = withoutPayloads(between, fresh).map(
    ({ part }) => `${describePart(part)} was inserted before older files`,
  )

  const moved = findOutOfOrder(common.map(({ is }) => is.index)).map((at) => {
    const { was, is } = common[at]!
    const where = is.part.event === undefined ? '' : `, but at height ${is.part.event.height}`
    return `${describePart(was)} is no longer in its place${where}`
  })

  const lines = [...lost, ...inserted, ...moved]
  // If no file is missing or moved, an event must have a wrong height or parent.
  return lines.length > 0 ? lines : [`${describePart(before[0]!.part)} has other content`]
}

/**
 * Removes from `parts` the data files that are payloads of `events`. The report already has a line for such
 * an event, so the payload needs no line of its own.
 */
function withoutPayloads(
  parts: readonly KeyedPart[],
  events: readonly KeyedPart[] = parts,
): readonly KeyedPart[] {
  const named = new Set(
    events.flatMap(({ part: { event, owned } }) =>
      [event?.payload, owned?.payload].flatMap((hash) => (hash === undefined ? [] : [toHex(hash)])),
    ),
  )
  return parts.filter(({ part }) => part.kind !== 'data' || !named.has(part.name.slice(0, HASH_DIGITS)))
}

const HASH_DIGITS = 64

function describePart({ kind, name, event, owned }: Part): string {
  if (event === undefined) return `the ${kind} file ${name.slice(0, HASH_DIGITS)}`
  const { height, type, payload } = event
  const content =
    payload === undefined
      ? ''
      : type === 'Ballot'
        ? ` with tracker ${toBase64(payload)}`
        : ` of ${toHex(payload)}`
  const by = owned === undefined ? '' : ` by trustee ${owned.owner}`
  return `the ${type} event at height ${height}${by}${content}`
}

function shortenList(lines: readonly string[]): readonly string[] {
  const more = lines.length - MAX_COMPARISON_LINES
  return more <= 0 ? lines : [...lines.slice(0, MAX_COMPARISON_LINES), `and ${more} more`]
}

/**
 * Returns the indexes of the fewest numbers that must be removed to leave the rest in increasing order
 * (Schensted 1961). All numbers must be different.
 */
function findOutOfOrder(numbers: readonly number[]): readonly number[] {
  /** For each length, the index of the smallest number that ends an increasing subsequence of that length. */
  const ends: number[] = []
  const before: (number | undefined)[] = []
  for (const [index, number] of numbers.entries()) {
    let low = 0
    let high = ends.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (numbers[ends[middle]!]! < number) low = middle + 1
      else high = middle
    }
    before.push(low === 0 ? undefined : ends[low - 1])
    ends[low] = index
  }

  const inOrder = new Set<number>()
  for (let at = ends.at(-1); at !== undefined; at = before[at]) inOrder.add(at)
  return [...numbers.keys()].filter((index) => !inOrder.has(index))
}

/**
 * Finds the offsets of time zones in the newest release of IANA's data that this machine has. Governments
 * change their clocks at short notice, and the data inside Node.js is often a year old. The other sources
 * are the system's files (TZif, RFC 8536) and the data of the package `moment-timezone`.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import BUNDLED from 'moment-timezone/data/packed/latest.json' with { type: 'json' }
import { assert } from '../../../core/base/assert.ts'

/** Returns how many milliseconds a zone's clocks are ahead of UTC. */
type Offsets = (ms: number) => number

interface Source {
  readonly version: string
  readonly offsetsOf: (timeZone: string) => Offsets | undefined
}

export interface ZoneData {
  /** The newest release, such as `2026c`. */
  readonly version: string
  /** Returns how many milliseconds a zone's clocks are ahead of UTC. Node.js must know the zone's name. */
  offsetAt(ms: number, timeZone: string): number
}

let machineData: ZoneData | undefined

/** Returns this machine's data. The first call reads it. */
export function loadTimeZoneData(): ZoneData {
  machineData ??= readTimeZoneData('/usr/share/zoneinfo')
  return machineData
}

/** Combines all sources. `directory` has the system's files, and may be missing. */
export function readTimeZoneData(directory: string): ZoneData {
  const builtIn = process.versions.tz ?? ''
  const newer = [
    loadSystemTimeZones(directory),
    { version: BUNDLED.version, offsetsOf: unpackBundledOffsets },
  ]
    .filter(({ version }) => version > builtIn)
    .sort((a, b) => (a.version < b.version ? 1 : -1))

  const zones = new Map<string, Offsets | undefined>()
  const findOffsets = (name: string): Offsets | undefined =>
    newer.flatMap(({ offsetsOf }) => offsetsOf(name) ?? [])[0]
  return {
    version: newer[0]?.version ?? builtIn,
    offsetAt: (ms, timeZone) => {
      const offsets = zones.getOrInsertComputed(resolveZoneName(timeZone), findOffsets)
      // Sources differ about the years before 1970.
      return (ms < 0 ? undefined : offsets?.(ms)) ?? computeIntlZoneOffset(ms, timeZone)
    },
  }
}

/** Returns the offset with which `Intl` and `Date` write a time. */
export function computeIntlZoneOffset(ms: number, timeZone: string): number {
  const time = new Date(ms).toTemporalInstant().toZonedDateTimeISO(resolveZoneName(timeZone))
  return time.offsetNanoseconds / 1e6
}

const zoneNames = new Map<string, string>()

/** Corrects the case of a zone's name. Throws if it is a path or a whole time, or if Node.js does not know it. */
function resolveZoneName(timeZone: string): string {
  // A name can be written in any case, so only the lower case keeps the map small.
  return zoneNames.getOrInsertComputed(
    timeZone.toLowerCase(),
    () => new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone,
  )
}

/** Looks up offsets. `changes` has the times between the periods, so `offsets` has one more entry. */
function createOffsetLookup(changes: readonly number[], offsets: readonly (number | undefined)[]): Offsets {
  return (ms) => {
    const offset = offsets[changes.findLastIndex((change) => change <= ms) + 1]
    assert(offset !== undefined, 'a zone has an offset for each period')
    return offset
  }
}

/** Reads a zone in the format of https://momentjs.com/timezone/docs/#/data-formats/packed-format/. */
function unpackBundledOffsets(timeZone: string): Offsets | undefined {
  const name = BUNDLED.links.find((link) => link.endsWith(`|${timeZone}`))?.split('|')[0] ?? timeZone
  const fields = BUNDLED.zones.find((zone) => zone.startsWith(`${name}|`))?.split('|')
  if (fields === undefined) return undefined

  const [, , minutesWest = '', indices = '', steps = ''] = fields
  const kinds = minutesWest.split(' ').map((text) => 0 - base60MinutesToMs(text))
  const offsets = [...indices].map((digit) => kinds[BASE_60.indexOf(digit)])
  let sum = 0
  const changes = steps === '' ? [] : steps.split(' ').map((text) => (sum += base60MinutesToMs(text)))
  return createOffsetLookup(changes, offsets)
}

const BASE_60 = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWX'

/** Converts minutes in base 60, such as `-1y.Q`, to milliseconds. */
function base60MinutesToMs(text: string): number {
  const [whole = '', fraction = ''] = text.replace('-', '').split('.')
  const digits = [...whole, ...fraction].reduce((value, digit) => value * 60 + BASE_60.indexOf(digit), 0)
  return (text.startsWith('-') ? -1 : 1) * Math.round((digits * 60_000) / 60 ** fraction.length)
}

function loadSystemTimeZones(directory: string): Source {
  // Linux has the first file, and macOS the second.
  const index = `${tryReadFile(join(directory, 'tzdata.zi')) ?? tryReadFile(join(directory, '+VERSION'))}`
  return {
    version: /^(?:# version )?(\d{4}[a-z])/.exec(index)?.[1] ?? '',
    offsetsOf: (timeZone) => {
      // Node.js uses former names such as Europe/Kiev, for which Debian 13 and Ubuntu 24.04 have no files.
      const link = index.split('\n').find((line) => line.startsWith('L ') && line.endsWith(` ${timeZone}`))
      return decodeTzifOffsets(tryReadFile(join(directory, link?.split(' ')[1] ?? timeZone)))
    },
  }
}

function tryReadFile(path: string): Buffer | undefined {
  try {
    return readFileSync(path)
  } catch {
    return undefined
  }
}

const HEADER_BYTES = 44

/**
 * Reads a TZif file, or returns undefined if it is cut off. The file lists changes, and its last line has the
 * rule for all later times. A "slim" file lists no change that this rule can tell.
 */
function decodeTzifOffsets(file: Buffer | undefined): Offsets | undefined {
  const text = file?.toString('latin1') ?? ''

  const rule = parsePosixTzRule(/\n([ -~]+)\n$/.exec(text)?.[1] ?? '')
  if (file === undefined || !/^TZif[2-9]/.test(text) || rule === undefined) return undefined
  try {
    // The data comes twice. The first block has times of 32 bits.
    const firstBlockBytes = [1, 1, 8, 5, 6, 1].reduce(
      (sum, size, i) => sum + size * file.readUInt32BE(20 + 4 * i),
      0,
    )
    const count = file.readUInt32BE(HEADER_BYTES + firstBlockBytes + 32)
    const start = 2 * HEADER_BYTES + firstBlockBytes

    const changes = Array.from({ length: count }, (_, i) => 1000 * Number(file.readBigInt64BE(start + 8 * i)))
    const kinds = [0, ...file.subarray(start + 8 * count, start + 9 * count)]
    const offsets = kinds.map((kind) => 1000 * file.readInt32BE(start + 9 * count + 6 * kind))
    const listed = createOffsetLookup(changes, offsets)
    return (ms) => (changes.some((change) => change > ms) ? listed(ms) : rule(ms))
  } catch {
    return undefined
  }
}

const NAME = '(?:<.+?>|[A-Za-z]+)'
const CHANGE = ',M(\\d+\\.\\d\\.\\d)(?:/([-\\d:]+))?'
const RULE = new RegExp(`^${NAME}([-\\d:]+)(?:${NAME}([-\\d:]+)?${CHANGE}${CHANGE})?$`)

/** Reads a rule such as `EET-2EEST,M3.5.0/3,M10.5.0/4` (RFC 8536, 3.3), unless it counts days of the year. */
function parsePosixTzRule(rule: string): Offsets | undefined {
  const [, west, summerWest, firstDay, firstTime = '2', lastDay, lastTime = '2'] = RULE.exec(rule) ?? []
  if (west === undefined) return undefined
  const standard = 0 - parseHmsToMs(west)
  if (firstDay === undefined || lastDay === undefined) return () => standard
  const summer = summerWest === undefined ? standard + parseHmsToMs('1') : 0 - parseHmsToMs(summerWest)
  return (ms) => {
    const year = new Date(ms).getUTCFullYear()
    const begin = computeDstChangeDay(year, firstDay) + parseHmsToMs(firstTime) - standard
    const end = computeDstChangeDay(year, lastDay) + parseHmsToMs(lastTime) - summer
    const isSummer = begin < end ? ms >= begin && ms < end : ms >= begin || ms < end
    return isSummer ? summer : standard
  }
}

/** Converts hours such as `-3:30` to milliseconds. */
function parseHmsToMs(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace('-', '').split(':').map(Number)
  return (text.startsWith('-') ? -1000 : 1000) * ((hours * 60 + minutes) * 60 + seconds)
}

/** Returns midnight (UTC) of a day such as `3.5.0`: in March, the fifth or else the last Sunday. */
function computeDstChangeDay(year: number, day: string): number {
  const [month = 1, week = 1, weekday = 0] = day.split('.').map(Number)
  const earliest = week === 5 ? Date.UTC(year, month, -6) : Date.UTC(year, month - 1, 7 * week - 6)
  return earliest + ((weekday - new Date(earliest).getUTCDay() + 7) % 7) * parseHmsToMs('24')
}

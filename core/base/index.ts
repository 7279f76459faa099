/** Helpers that all folders share. They are pure and independent of voting. Canonical SSZ is in `ssz/`. */
export { AssertionFailure, assert, unreachable } from './assert.ts'
export {
  bigEndian,
  compareBytes,
  concat,
  concatAll,
  equalBytes,
  fromBase64,
  fromBase64Url,
  fromHex,
  fromJson,
  fromUtf8,
  hexAt,
  hexDigit,
  jsonOf,
  littleEndian,
  toBase64,
  toBase64Url,
  toBigEndian,
  toHex,
  utf8,
} from './bytes.ts'
export {
  addTo,
  appendTo,
  batchesOf,
  getOrInsert,
  groupBy,
  splitBytes,
  sumBigInts,
  sumOf,
} from './collections.ts'
export { copyWith } from './copy-with.ts'
export { csvLine, plainCell } from './csv.ts'
export { isoTime } from './iso-time.ts'
export { lazyProperties } from './lazy-properties.ts'
export { LruMap } from './lru-map.ts'
export { memoize } from './memoize.ts'
export { Mutex } from './mutex.ts'
export { type Present, present } from './present.ts'
export { maxFaulty, quorum } from './quorum.ts'
export { RateLimiter } from './rate-limiter.ts'
export { type CodedError, ok, type Result, refuse, unwrap } from './result.ts'
export { isSameValue } from './same-value.ts'
export { type RunningSha256, runningSha256, sha256, sha256Hex, sha256HexOf, writeSha256 } from './sha256.ts'
export { lastArgument, optionArgs, type ShellValue, shell } from './shell.ts'
export { calendarTime, durationText, listText, megabytes, reasonOf } from './text.ts'
export { normalised, type UnicodeText, unicodeJson, unicodeText, withPlainLineEnds } from './unicode.ts'
export { hasErrorCode, isObject } from './unknown.ts'

/** Helpers that all folders share. They are pure and independent of voting. Canonical SSZ is in `ssz/`. */
export * from './assert.ts'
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
  splitToHex,
  toBase64,
  toBase64Url,
  toBigEndian,
  toHex,
  utf8,
} from './bytes.ts'
export * from './collections.ts'
export * from './copy-with.ts'
export * from './csv.ts'
export * from './iso-time.ts'
export { lazyProperties } from './lazy-properties.ts'
export * from './lists.ts'
export * from './lru-map.ts'
export * from './memoize.ts'
export * from './mutex.ts'
export * from './present.ts'
export * from './quorum.ts'
export * from './rate-limiter.ts'
export * from './result.ts'
export * from './same-value.ts'
export * from './sha256.ts'
export * from './shell.ts'
export * from './text.ts'
export * from './text-buffer.ts'
export * from './unicode.ts'
export * from './unknown.ts'

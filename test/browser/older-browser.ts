/** Makes a page's browser as old as Safari 16.4 and Chrome 110, as far as functions can be taken away. */

import type { Page } from 'playwright-core'

/** Puts {@link olderBrowser} before each script of a page, also in workers. */
export async function makePageOlder(page: Page): Promise<void> {
  await page.route(/\.js$/, async (route) => {
    // Like a browser, tries again if the server closes an idle connection at that moment.
    const response = await route.fetch({ maxRetries: 3 })
    await route.fulfill({ response, body: `${olderBrowser()};${await response.text()}` })
  })
}

/** The script to run before the page's first one. */
export function olderBrowser(): string {
  return `(${makeOlder})()`
}

/**
 * What it removes came after the older of the two, by the compatibility tables of MDN, and is what code for
 * pages could call: functions of the language, `AbortSignal`, `URL`, streams, and Ed25519 and X25519 in Web
 * Cryptography.
 */
function makeOlder(): void {
  const iterator = Object.getPrototypeOf(Object.getPrototypeOf([].values())) as object
  const later: readonly (readonly [object, readonly PropertyKey[]])[] = [
    [Promise, ['withResolvers', 'try']],
    [AbortSignal, ['any']],
    [Array, ['fromAsync']],
    [Object, ['groupBy']],
    [Map, ['groupBy']],
    [Map.prototype, ['getOrInsert', 'getOrInsertComputed']],
    [
      Set.prototype,
      [
        'union',
        'intersection',
        'difference',
        'symmetricDifference',
        'isSubsetOf',
        'isSupersetOf',
        'isDisjointFrom',
      ],
    ],
    [Uint8Array, ['fromBase64', 'fromHex']],
    [Uint8Array.prototype, ['toBase64', 'toHex', 'setFromBase64', 'setFromHex']],
    [
      ArrayBuffer.prototype,
      ['transfer', 'transferToFixedLength', 'resize', 'resizable', 'maxByteLength', 'detached'],
    ],
    [String.prototype, ['isWellFormed', 'toWellFormed']],
    [
      iterator,
      ['map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some', 'every', 'find'],
    ],
    [RegExp, ['escape']],
    [Math, ['sumPrecise', 'f16round']],
    [Error, ['isError', 'captureStackTrace']],
    [URL, ['parse', 'canParse']],
    [URLSearchParams.prototype, ['size']],
    [ReadableStream, ['from']],
    [ReadableStream.prototype, ['values', Symbol.asyncIterator]],
    [Blob.prototype, ['bytes']],
    [Response.prototype, ['bytes']],
    [Symbol, ['dispose', 'asyncDispose']],
    [
      globalThis,
      ['Iterator', 'DisposableStack', 'AsyncDisposableStack', 'SuppressedError', 'Float16Array', 'scheduler'],
    ],
  ]
  for (const [owner, names] of later)
    for (const name of names) {
      // A worker inherits some of its global properties.
      for (let one: object | null = owner; one !== null; one = Object.getPrototypeOf(one))
        Reflect.deleteProperty(one, name)
      // `Symbol.dispose` cannot be deleted.
      if (name in owner && owner !== Symbol) throw new Error(`${String(name)} is still there`)
    }
  const isLater = (algorithm: unknown): boolean =>
    /25519/.test(typeof algorithm === 'string' ? algorithm : String((algorithm as { name?: string })?.name))
  const subtle = SubtleCrypto.prototype as unknown as Record<string, (...args: unknown[]) => Promise<unknown>>
  for (const name of ['generateKey', 'importKey', 'sign', 'verify', 'deriveBits', 'deriveKey']) {
    const today = subtle[name]
    subtle[name] = function (this: unknown, ...args) {
      return args.some(isLater)
        ? Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'))
        : (today?.apply(this, args) ?? Promise.reject(new TypeError(name)))
    }
  }
}

/**
 * Fetches a site's files as a browser would, but limits their size and the waiting time, and follows no
 * redirect to another site.
 */
import { OfficeError } from '../error.ts'
import { readAtMost } from '../files.ts'
import { PAGE_FILE_TIMEOUT_MS } from '../limits.ts'

/** A server's answer. */
export interface Answer {
  readonly status: number
  readonly headers: Headers
  /** The address after redirects within the site. */
  readonly url: URL
  /** The redirect target, if the server redirects to another site. */
  readonly elsewhere?: URL
  /** The body; undefined if it is longer than the limit. */
  readonly content?: Uint8Array | undefined
}

/** Maximum number of redirects within a site. Browsers give up at a similar number. */
const REDIRECTS_MAX = 10

/** Fetches one file. Fails with `site-unreachable` if there is no answer in time. */
export async function fetchPageFile(from: URL, bytesMax: number, signal: AbortSignal): Promise<Answer> {
  const limit = AbortSignal.any([signal, AbortSignal.timeout(PAGE_FILE_TIMEOUT_MS)])
  let url = from
  try {
    for (let redirects = 0; ; redirects++) {
      const response = await fetch(url, { redirect: 'manual', signal: limit })
      const { status, headers } = response
      const location = status >= 300 && status < 400 ? headers.get('location') : null
      if (location === null || !URL.canParse(location, url.href) || redirects === REDIRECTS_MAX)
        return { status, headers, url, content: await readAtMost(response.body ?? [], bytesMax) }
      await response.body?.cancel()
      const next = new URL(location, url)
      if (next.origin !== url.origin) return { status, headers, url, elsewhere: next }
      url = next
    }
  } catch (error) {
    if (signal.aborted) throw new OfficeError('interrupted', 'stopped on request before it was done')
    throw new OfficeError('site-unreachable', reasonOf(error), error)
  }
}

/** Maps patterns in an error's text to explanations. The first match wins. */
const REASONS: readonly (readonly [shown: RegExp, meaning: string])[] = [
  [/ENOTFOUND|EAI_AGAIN/, 'no host has this name; check the spelling, and the connection to the internet'],
  [/ECONNREFUSED/, 'no web server runs there'],
  [/CERT_HAS_EXPIRED/, 'its certificate has expired, so browsers refuse it'],
  [/ALTNAME_INVALID/, 'its certificate is for another name, so browsers refuse it'],
  [/SELF_SIGNED|UNABLE_TO/, 'browsers do not know who issued its certificate, and refuse it'],
  [/SSL|EPROTO/, 'it does not speak TLS there'],
  [/TimeoutError/, `no answer within ${PAGE_FILE_TIMEOUT_MS / 1000} s`],
  [/^/, 'the connection broke'],
]

function reasonOf(error: unknown): string {
  const { name, cause } = error as Error
  const { code = '', errors = [] } = (cause ?? {}) as { code?: string; errors?: readonly { code?: string }[] }
  const shown = [name, code, ...errors.map((one) => one.code)].join(' ')
  return REASONS.find(([pattern]) => pattern.test(shown))![1]
}

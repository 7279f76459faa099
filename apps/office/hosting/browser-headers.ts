/**
 * The request headers of Chrome on Windows, so that a server cannot tell `pages check` from a voter by them.
 * `test/browser/pages-check.test.ts` compares them with those of a real Chromium. Renew the version with each
 * release, because a server could spare an old one.
 */
import { extname } from 'node:path'

const VERSION = 156

const HINTS = {
  'sec-ch-ua': `"Not:A-Brand";v="8", "Chromium";v="${VERSION}", "Google Chrome";v="${VERSION}"`,
  'sec-ch-ua-mobile': '?0',
  'sec-ch-ua-platform': '"Windows"',
}
const USER_AGENT = `Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/${VERSION}.0.0.0 Safari/537.36`

type Kind = readonly [destination: string, mode: string, accept: string]

const PAGE: Kind = [
  'document',
  'navigate',
  'text/html,application/xhtml+xml,application/xml;q=0.9,image/jxl,image/avif,image/webp,image/apng,' +
    '*/*;q=0.8,application/signed-exchange;v=b3;q=0.7',
]
/** How the pages load each type of file. Their scripts are modules, and they preload their settings. */
const KINDS: Readonly<Record<string, Kind>> = {
  '.js': ['script', 'cors', '*/*'],
  '.css': ['style', 'no-cors', 'text/css,*/*;q=0.1'],
  '.svg': ['image', 'no-cors', 'image/jxl,image/avif,image/webp,image/apng,image/svg+xml,image/*,*/*;q=0.8'],
  '.json': ['empty', 'cors', '*/*'],
}

/** Returns the headers with which a browser asks for a page, or for a file of it. The pages send no referrer. */
export function browserHeaders(url: URL): Readonly<Record<string, string>> {
  const [destination, mode, accept] = KINDS[extname(url.pathname)] ?? PAGE
  const isPage = destination === 'document'
  return {
    Host: url.host,
    Connection: 'keep-alive',
    ...(mode === 'cors' && { Origin: url.origin }),
    ...HINTS,
    ...(isPage && { 'Upgrade-Insecure-Requests': '1' }),
    'User-Agent': USER_AGENT,
    Accept: accept,
    'Sec-Fetch-Site': isPage ? 'none' : 'same-origin',
    'Sec-Fetch-Mode': mode,
    ...(isPage && { 'Sec-Fetch-User': '?1' }),
    'Sec-Fetch-Dest': destination,
    'Accept-Encoding': 'gzip, deflate, br, zstd',
    'Accept-Language': 'en-US,en;q=0.9',
  }
}

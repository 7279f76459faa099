/** Checks the web address of a voters' page. */
import { type CodedError, ok, type Result, refuse } from '../../core/base/index.ts'

/**
 * Host names of the browser's own machine. Plain HTTP is safe for these, because the page never travels over
 * a network.
 */
const OWN_MACHINE: readonly string[] = ['localhost', '127.0.0.1']

/**
 * Normalises the address of a voters' page so that its path ends in `/`. Refuses an address that is unsafe,
 * or to which no voting code can be appended.
 */
export function parsePageAddress(text: string): Result<string, CodedError<'page-invalid'>> {
  const invalid = (reason: string): Result<never, CodedError<'page-invalid'>> =>
    refuse('page-invalid', `"${text}" cannot be the address of a voters' page: ${reason}`)

  const url = urlOf(text)
  if (url === undefined) return invalid('write it in full, such as https://vote.example.org/')
  if (url.protocol === 'http:' && !OWN_MACHINE.includes(url.hostname))
    return invalid(
      'with http, anybody on the way to the voter could change the page and read the voting codes; use https',
    )
  if (url.username !== '' || url.password !== '')
    return refuse('page-invalid', 'leave the user name and the password out of the address of the page')
  if (/[?#]/.test(text)) return invalid('leave out "?" or "#" and what follows it')
  if (/\.html?$/i.test(url.pathname))
    return invalid('leave out the name of the file, so that it ends with the folder of the page')

  return ok(`${url.origin}${url.pathname.replace(/\/?$/, '/')}`)
}

/**
 * Parses an HTTP or HTTPS URL, and returns undefined for any other text. Avoids `URL.canParse`, which Safari
 * 16 lacks.
 */
function urlOf(text: string): URL | undefined {
  if (!/^\s*https?:\/\//i.test(text)) return undefined
  try {
    return new URL(text)
  } catch {
    return undefined
  }
}

/**
 * Builds and parses the link in the QR code on a voter's letter. The link opens the voters' page and passes
 * it the voting code: `https://vote.example.org/#ELECTION/CODE`. ELECTION is the uuid, and CODE is the
 * private credential as printed in the letter.
 *
 * Browsers do not send the part after `#` to the server. The page removes that part from the address bar and
 * the tab's history at once. The browser's list of visited pages keeps it.
 */
import { assert, type CodedError, ok, type Result, refuse } from '../../core/base/index.ts'
import { isCredential, isUuid, parseCredential } from '../../core/election/index.ts'
import { withoutBlanks } from './ballot-name.ts'

/** The content of a letter's link. */
export interface LetterLink {
  /** The uuid of the election. */
  readonly election: string
  /** The private credential in its standard form. */
  readonly code: string
}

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

/**
 * Returns the link that opens a voters' page with a voting code. Asserts that the page address, the election
 * id and the code are valid.
 */
export function letterLink(page: string, election: string, code: string): string {
  const address = parsePageAddress(page)
  assert(address.ok, "a letter links to a valid address of a voters' page")
  assert(
    isUuid(election) && isCredential(code),
    'a letter links to a uuid and a credential of the right form',
  )
  return `${address.value}#${election}/${code}`
}

/**
 * Parses a letter's link. Also accepts the URL fragment alone, with or without `#`. Tolerates
 * percent-encoding, even if applied twice, and the spaces and line breaks that scanners, mail programs and
 * people add. Refuses a mistyped code, as {@link parseCredential} does.
 */
export function parseLetterLink(
  fragment: string,
): Result<LetterLink, CodedError<'link-malformed' | 'credential-mistyped'>> {
  const parts = withoutBlanks(decoded(fragment).normalize('NFKC'))
    .split(/[#/]/)
    .filter((part) => part !== '')
  const [election = '', rest = ''] = parts.slice(-2)
  const uuid = election.replace(INVISIBLE, '')
  if (!isUuid(uuid))
    return refuse(
      'link-malformed',
      'this is not the link of a letter, which ends in #ELECTION/CODE; scan the QR code again, or ' +
        'type the voting code that is printed beside it',
    )
  // Cut off the parameters that some programs append to every link.
  const code = parseCredential(rest.split(/[?&]/, 1)[0] ?? '')
  return code.ok ? ok({ election: uuid, code: code.value }) : code
}

const INVISIBLE = /\p{C}/gu

/**
 * Removes percent-encoding. A text with invalid percent-encoding is returned unchanged, and the caller
 * refuses it.
 */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replace(/%(?:25)+/g, '%'))
  } catch {
    return text
  }
}

/**
 * Builds and parses the link in the QR code on a voter's letter. The link opens the voters' page and passes
 * it the voting code: `https://vote.example.org/#ELECTION/CODE`. ELECTION is the uuid, and CODE is the
 * private credential as printed in the letter.
 *
 * Browsers do not send the part after `#` to the server. The page removes that part from the address bar and
 * the tab's history at once. The browser's list of visited pages keeps it.
 */

import { assert } from '../../core/base/assert.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { isUuid } from '../../core/election/setup/election.ts'
import { isCredential, parseCredential } from '../../core/election/voters/credentials.ts'
import { parsePageAddress } from '../../network/page-addresses.ts'
import { readLink, writeLink } from '../links.ts'

/** The content of a letter's link. */
export interface LetterLink {
  /** The uuid of the election. */
  readonly election: string
  /** The private credential in its standard form. */
  readonly code: string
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
  return writeLink({ page: 'vote', id: election, code }, address.value)
}

/**
 * Parses a letter's link. Also accepts the URL fragment alone, with or without `#`. Tolerates
 * percent-encoding, even if applied twice, and the spaces and line breaks that scanners, mail programs and
 * people add. Refuses a mistyped code, as {@link parseCredential} does.
 */
export function parseLetterLink(
  fragment: string,
): Result<LetterLink, CodedError<'link-malformed' | 'credential-mistyped'>> {
  const { id, unclear, code: written = '' } = readLink('vote', fragment)
  const election = id ?? unclear
  if (election === undefined || !isUuid(election))
    return refuse(
      'link-malformed',
      'this is not the link of a letter, which ends in #ELECTION/CODE; scan the QR code again, or ' +
        'type the voting code that is printed beside it',
    )

  const code = parseCredential(written)
  return code.ok ? ok({ election, code: code.value }) : code
}

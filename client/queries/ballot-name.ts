/**
 * Formats and parses ballot names. A ballot's name consists of its network id, election id and tracker.
 * Unlike a receipt, it is short enough for a QR code. The name proves nothing, but anyone who has it can look
 * up the ballot on any device.
 *
 * The format is `psephos:ballot/1/NETWORK/UUID/TRACKER`, where 1 is the version. NETWORK and TRACKER are
 * base64url without padding (RFC 4648, section 5).
 */

import { fromBase64Url, toBase64Url } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { isUuid } from '../../core/election/setup/election.ts'

/** Identifies a ballot uniquely across all networks. */
export interface BallotName {
  readonly networkId: Uint8Array
  readonly uuid: string
  readonly ballotId: Uint8Array
}

const PREFIX = 'psephos:ballot/1/'
const HASH_BYTES = 32

/** Formats a ballot's name as text. */
export function ballotName({ networkId, uuid, ballotId }: BallotName): string {
  return `${PREFIX}${toBase64Url(networkId)}/${uuid}/${toBase64Url(ballotId)}`
}

/** Whether a text begins like a ballot's name. It may still be malformed. */
export function isBallotName(text: string): boolean {
  return text.trimStart().startsWith('psephos:')
}

/** Parses a ballot's name. Ignores spaces and line breaks that were added when the name was copied. */
export function parseBallotName(copied: string): Result<BallotName, CodedError<'name-malformed'>> {
  const text = withoutBlanks(copied)
  const malformed = refuse(
    'name-malformed',
    `this names no ballot: ${PREFIX}NETWORK/UUID/TRACKER is what is in the QR code of a vote`,
  )
  if (!text.startsWith(PREFIX)) return malformed

  const [network, uuid, tracker, ...more] = text.slice(PREFIX.length).split('/')
  const networkId = fromBase64Url(network, HASH_BYTES)
  const ballotId = fromBase64Url(tracker, HASH_BYTES)
  if (networkId === undefined || ballotId === undefined || more.length > 0) return malformed
  return uuid !== undefined && isUuid(uuid) ? ok({ networkId, uuid, ballotId }) : malformed
}

/**
 * Removes the spaces, line breaks and `>` quote markers that editors and mail programs add to copied text.
 */
export function withoutBlanks(copied: string): string {
  // The repetition is limited to 4096, because matching an unlimited run of whitespace can overflow the
  // regular expression engine's stack.
  return copied.replace(/^[ \t]*(?:>[ \t]?)+/gm, '').replace(/[ \t\r\n\u00a0\ufeff]{1,4096}/g, '')
}

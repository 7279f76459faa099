/**
 * Reads paper codes (`core/election/voters/paper-code.ts`). A voter uses a paper code to give up their
 * electronic ballot and vote on paper instead. The voter's phone shows the code, and the polling station
 * scans it.
 *
 * A file of codes must contain no names. A voter chooses what the scanner reads, and could otherwise show a
 * name to get that person struck off.
 *
 * Remaining risks (docs/security/risks.md):
 * - The maker of the voting codes can forge the code that a voter's telephone shows.
 * - Only a single clerk's desk can check these codes safely, because a voter can make one for each station.
 * - One registrar can disable all these codes by striking off a ticket.
 */

import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { CertifiedVoter } from '../../../../client/types.ts'
import {
  isPaperCode,
  parsePaperCode,
  plainStation,
  verifyPaperCode,
} from '../../../../core/election/voters/paper-code.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import { isValidCode } from '../codes/validity.ts'

/** The election and the polling station that a code must name in order to be valid. */
export interface PaperCodeScope {
  /** The id (UUID) of the election. */
  readonly uuid: string
  /** The polling station's name or number, which voters entered when they made their codes. */
  readonly station?: string | undefined
}

/** The public credential in a code, or why the code is refused. */
export type ReadCode = { readonly credential: Uint8Array } | { readonly fault: string }

/**
 * Whether registrars may strike off a voter for a paper code. With return codes they may not: a cheating page
 * knows the voting code, so it could make a paper code and have a ballot struck off after its numbers matched.
 */
export function takesPaperCodes({ terms }: Member): boolean {
  return !terms.returnCodes
}

/** Reads and verifies a paper code. Returns undefined if the text does not look like one. */
export function readPaperCode(text: string, { uuid, station = '' }: PaperCodeScope): ReadCode | undefined {
  if (!isPaperCode(text)) return undefined
  if (plainStation(station) === '')
    return {
      fault: 'this is the code of a voter: also name the polling station that took it',
    }

  const parsed = parsePaperCode(text)
  if (!parsed.ok) return { fault: `the code is damaged: ${parsed.error.detail}; scan it again` }
  const code = parsed.value
  if (code.election !== uuid) return { fault: `the code is for election ${code.election}` }
  return verifyPaperCode(code, station).ok
    ? { credential: code.credential }
    : {
        fault:
          `the code was not made for polling station "${station}": ` +
          'compare the name, or let the voter make a new code',
      }
}

/**
 * Returns the weight that the paper ballot for a scanned credential must get, if voters have weights. Returns undefined
 * if the credential is on no roll, is revoked, or is an unused spare. Anybody can make a code for such a one.
 */
export function describeScan(
  { record, roll }: Member,
  credential: Uint8Array,
  voter: CertifiedVoter,
): { readonly weight?: string } | undefined {
  if (!voter.isOnRoll || !isValidCode(record, credential, voter.place)) return undefined
  return roll?.isWeighted ? { weight: votesText(voter.weight, statedScale(record)) } : {}
}

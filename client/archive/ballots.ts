/** Reads the id and the public credential of each ballot, and the roll, in a verified archive. */

import { fromUtf8, toHex } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { archiveParts } from '../../core/election/archive/read-archive.ts'
import { parseEvent, parseSetup } from '../../core/election/archive/read-events.ts'
import type { ByteSource } from '../../core/election/archive/read-tar.ts'
import type { RollEntry } from '../../core/election/types.ts'
import { parsePublicCredentials } from '../../core/election/voters/roll.ts'

/** A ballot on the board. */
export interface ArchivedBallot {
  readonly id: Uint8Array
  /** The public credential that signed the ballot, in hexadecimal. */
  readonly credential: string
}

/** Matches the start of a ballot's JSON, where the credential follows the election's uuid and hash. */
const CREDENTIAL = /^\{"election_uuid":"[^"]*","election_hash":"[^"]*","credential":"([0-9a-f]{64})"/
const CREDENTIAL_WITHIN_BYTES = 512

/** Yields the ballots in board order. If a part of the archive is malformed, yields an error and stops. */
export function* archivedBallots(
  archive: ByteSource,
): Generator<Result<ArchivedBallot, CodedError<'archive-malformed'>>, void> {
  let credential = ''
  for (const part of archiveParts(archive)) {
    if (!part.ok) {
      yield part
      return
    }

    if (part.value.kind === 'header') continue
    const { kind, content } = part.value
    if (kind === 'data')
      credential = CREDENTIAL.exec(fromUtf8(content.subarray(0, CREDENTIAL_WITHIN_BYTES)) ?? '')?.[1] ?? ''

    const event = kind === 'event' ? parseEvent(fromUtf8(content) ?? '') : undefined
    if (event?.ok && event.value.type === 'Ballot' && event.value.payload !== undefined)
      yield ok({ id: event.value.payload, credential })
  }
}

/** Returns the roll that the archive's first event names. */
export function archivedRoll(archive: ByteSource): Result<readonly RollEntry[], CodedError> {
  const data = new Map<string, string>()
  const textOf = (hash: Uint8Array | undefined): string => (hash && data.get(toHex(hash))) ?? ''

  for (const part of archiveParts(archive)) {
    if (!part.ok) return part
    if (part.value.kind === 'header') continue
    const text = fromUtf8(part.value.content) ?? ''
    data.set(part.value.hash, text)
    if (part.value.kind === 'data') continue

    const event = parseEvent(text)
    const setup = event.ok ? parseSetup(textOf(event.value.payload)) : event
    const roll = setup.ok ? parsePublicCredentials(textOf(setup.value.credentials)) : setup
    return roll.ok ? ok(roll.value.entries) : roll
  }
  return refuse('archive-malformed', 'the archive has no event')
}

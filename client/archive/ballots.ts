/** Reads the id and the public credential of each ballot in a verified archive. */
import { fromUtf8, ok, type Refusal, type Result } from '../../core/base/index.ts'
import { archiveParts, type ByteSource, parseEvent } from '../../core/election/index.ts'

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
): Generator<Result<ArchivedBallot, Refusal<'archive-malformed'>>, void> {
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

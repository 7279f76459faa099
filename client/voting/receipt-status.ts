/** Asks the network whether the ballot of a receipt still counts. */

import { reasonOf } from '../../core/base/text.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import type { Standing } from '../api.ts'
import { orThrow, PsephosError } from '../error.ts'
import { ballotIdOf, readBallotStatus } from '../queries/ballots.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import type { CertifiedElection } from '../types.ts'
import { verifyReceipt } from './receipt.ts'

/** Whether former validators could have signed a receipt, by the changes that the client knows now. */
export function isOfFormerValidators(
  json: string,
  { trust, light }: Pick<ChainReader, 'trust' | 'light'>,
): boolean {
  const verified = verifyReceipt(json, { ...trust, checkpoint: light.buildCheckpointOfStoredChanges() })
  return !verified.ok || verified.value.isOld === true
}

/** Reads the status of a receipt's ballot, at its height or time, or later. Throws if the receipt is invalid. */
export async function readReceiptStatus(
  reader: ChainReader,
  json: string,
  known?: CertifiedElection,
): Promise<Standing> {
  const { election, tracker, credential, height, time: minTime } = orThrow(verifyReceipt(json, reader.trust))
  const read = (minHeight: number): Promise<Standing> =>
    readBallotStatus({ ...reader, minHeight, minTime }, election, ballotIdOf(tracker), credential, known)
  try {
    return await read(height)
  } catch (error) {
    // Former validators can forge a receipt of a height that no peer will reach for years.
    if (hasErrorCode(error, 'untrusted-answer') && isOfFormerValidators(json, reader)) return read(0)
    if (hasErrorCode(error, 'disposed') && !isOfFormerValidators(json, reader)) {
      const message = `the receipt is valid, but ${reasonOf(error)}`
      throw Object.assign(new PsephosError('disposed', message), { tracker })
    }
    throw error
  }
}

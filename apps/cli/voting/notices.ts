/** Tells a voter at the terminal how an election differs from an ordinary one, before the ballot is cast. */
import { courseLines, ENGLISH_CHANGES, originLines, withdrawalLines } from '../../../client/changes/index.ts'
import { asResult, type CertifiedElection, type Client, type ClientError } from '../../../client/index.ts'
import type { Result } from '../../../core/base/index.ts'
import { provisionsOf, takesBallots, withdrawalsOf } from '../../../core/ledger/index.ts'
import { oneLine } from '../../office/text.ts'
import type { Context } from '../context.ts'

/** Reads an election, prints its notices if it is open, and returns it. */
export async function tellChanges(
  client: Client,
  uuid: string,
  context: Pick<Context, 'progress'>,
): Promise<Result<CertifiedElection, ClientError>> {
  const read = await asResult(client.election(uuid))
  if (!read.ok || !takesBallots(read.value.record)) return read
  const { record } = read.value
  for (const linesOf of [originLines, courseLines, withdrawalLines])
    for (const line of linesOf(record, ENGLISH_CHANGES)) context.progress(oneLine(line))
  if (withdrawalsOf(record).length > 0)
    context.progress(
      'A ballot for a withdrawn candidate stays valid, but cannot elect that candidate. ' +
        'In a ranking, your later choices move up.',
    )
  if (provisionsOf(record).oneBallot)
    context.progress('You can cast only one ballot. You cannot change it afterwards.')
  if (provisionsOf(record).returnCodes)
    context.progress(
      'Keep your letter at hand: after casting, you compare check numbers with it. ' +
        'If you see none, or others, call the office before the vote ends.',
    )
  return read
}

/** Reads the decision of an election or a poll. It needs all counting methods, so pages load it on demand. */
import { isPollId } from '../../core/ledger/index.ts'
import type { ElectionDecision } from '../api.ts'
import { PsephosError } from '../error.ts'
import type { Reader } from '../reads.ts'
import { pollFigures, recordFigures } from '../records/figures.ts'
import type { CertifiedPoll } from '../types.ts'
import { decide } from '../verdict/decide.ts'
import { decisionJson } from '../verdict/json.ts'
import { readPoll, readResult } from './results.ts'

/** Reads the result of an election or a poll, and applies its rules. Fails with `not-tallied` before that. */
export async function readDecision(reader: Reader, id: string): Promise<ElectionDecision> {
  const poll = await pollIfAny(reader, id)
  const figures =
    poll === undefined ? recordFigures((await readResult(reader, id)).record) : pollFigures(poll)
  if (figures === undefined)
    throw new PsephosError('not-tallied', `no electorate of poll ${id} has a result yet`)
  return decisionJson(decide(figures))
}

/** Reads the poll with this id, if there is one. An election's uuid can look like a poll's id. */
async function pollIfAny(reader: Reader, id: string): Promise<CertifiedPoll | undefined> {
  if (!isPollId(id)) return undefined
  try {
    return await readPoll(reader, id)
  } catch (error) {
    if (error instanceof PsephosError && error.code === 'unknown-election') return undefined
    throw error
  }
}

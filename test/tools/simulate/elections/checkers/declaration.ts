/**
 * From protocol version 5 on, the record has the paper totals and the declaration that enough registrars have
 * signed. A declaration needs a result, and totals if there is paper. Nothing changes after it.
 */
import type { Act, ElectionRecord } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker } from '../types.ts'
import { type Minutes, textOf } from './minutes.ts'
import { byMinutes } from './proceedings.ts'

export const declaration: CreateElectionChecker = byMinutes((minutes) => {
  let declared: string | undefined
  return {
    transaction: (transaction) => {
      const isRetraction = transaction.kind === 'request' && transaction.isRetraction
      if (minutes.declaration !== undefined && !isRetraction)
        return `it takes a ${transaction.kind} after its declaration`
      const kind = transaction.kind === 'request' && transaction.request.parts[0]!.act.kind
      const isAboutPaper = kind === 'strike' || kind === 'totals'
      return isAboutPaper && minutes.provisions.paper === false
        ? `it has no paper, and takes "${kind}"`
        : undefined
    },
    made: ({ act, isOutdated }) => actFault(minutes, act, isOutdated),
    record: (record) => {
      const { ending, safeguards, phase } = record
      if (textOf(safeguards?.agreement?.totals) !== textOf(minutes.totals))
        return 'the record has other paper totals than enough registrars have signed'
      if (textOf(ending?.declaration?.lots) !== textOf(minutes.declaration?.lots))
        return 'the record has another declaration than enough registrars have signed'
      if (record.reconciliation?.isAccepted !== minutes.declaration?.acceptsDifference)
        return 'the record and the signed declaration disagree on accepting a difference'
      if (minutes.declaration === undefined) return undefined
      if (phase !== 'tallied') return `it is declared in phase ${phase}`
      declared ??= outcomeOf(record)
      return declared === outcomeOf(record) ? undefined : 'its declared result has changed'
    },
  }
}, 'hasEndings')

function actFault(minutes: Minutes, { kind }: Act, isOutdated: boolean): string | undefined {
  if (kind === 'totals' && minutes.time < minutes.closing) return 'it has paper totals before its closing'
  if (kind === 'move' && minutes.totals !== undefined) return 'it reopens after the paper count'
  if (kind !== 'declare') return undefined
  if (isOutdated) return 'it is declared with a signature under other figures'
  const hasPaper = minutes.provisions.paper === true || minutes.onPaper.length > 0
  return hasPaper && minutes.totals === undefined ? 'it is declared without its paper totals' : undefined
}

function outcomeOf({ result, board, mixing, paper, course, ending, changes }: ElectionRecord): string {
  return textOf([result, board, mixing?.votes, paper, course, ending, changes?.made])
}

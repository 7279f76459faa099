/**
 * No party passes its limits. The numbers are those of docs/specification/limits.md, written down again.
 */
import { createHash } from 'node:crypto'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { PaperTotals } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker, Final, Truth } from '../types.ts'
import { SAFE_VERSION } from '../world/cast.ts'
import { ballotIdIn, electionIn, hex } from './chain.ts'

const LAST_TIME = Date.UTC(10_000, 0)
const MINUTE_MS = 60_000
const MAX_BALLOTS_A_MINUTE = 6
/** A registrar's first roll, and those that replace it. */
const MAX_ROLLS = 1 + 8
const MAX_LIVE_OF_ADMINISTRATOR = 3072

export const limits: CreateElectionChecker = ({ truth, fail }) => {
  const counts = new Map<string, number>()
  const count = (what: string, most: number): void => {
    counts.set(what, (counts.get(what) ?? 0) + 1)
    if (counts.get(what)! > most) fail(`more than ${most} ${what}`)
  }
  const lastRolls = new Map<string, string>()
  return {
    block: (final) => {
      if (final.version < SAFE_VERSION) return
      for (const { transaction } of final.transactions) {
        const fault = valueFault(transaction, final, truth)
        if (fault !== undefined) fail(fault)
        if (transaction.kind === 'ballot') {
          const { uuid, credential } = transaction.ballot
          const minute = Math.floor(final.time / MINUTE_MS)
          // From version 5 on, each ballot names another one. No run has enough ballots for a slow-down.
          const replaced = transaction.replacement ? hex(transaction.replacement.replaced) : 'none'
          if (electionIn(final, uuid)?.record.ending !== undefined)
            count(`ballots of ${hex(credential)} in ${uuid} after ${replaced}`, 1)
          else count(`ballots of ${hex(credential)} in ${uuid} in minute ${minute}`, MAX_BALLOTS_A_MINUTE)
        }
        if (transaction.kind !== 'rollChunk') continue
        const rolls = `rolls of ${hex(transaction.registrar)} in ${transaction.uuid}`
        if (lastRolls.get(rolls) !== hex(transaction.rollHash)) count(rolls, MAX_ROLLS)
        lastRolls.set(rolls, hex(transaction.rollHash))
      }
      const live = final.elections.filter(
        ({ record }) => record.phase !== 'tallied' && record.phase !== 'abandoned',
      )
      if (live.length > MAX_LIVE_OF_ADMINISTRATOR) fail(`one administrator has ${live.length} live elections`)
    },
  }
}

function totalsFault(uuid: string, { ballots, details }: PaperTotals, final: Final): string | undefined {
  if (details !== undefined && details.weight !== BigInt(ballots))
    return `${ballots} paper ballots of equal voters weigh ${details.weight}`
  const voters = electionIn(final, uuid)?.record.roll?.voters ?? 0
  return ballots > voters ? `${ballots} paper ballots are stated for ${voters} voters` : undefined
}

function spendingFault(uuid: string, ticks: readonly number[] = [], final: Final): string | undefined {
  const { companion = '{}' } = electionIn(final, uuid)?.record ?? {}
  const { costs = [], spending } = JSON.parse(companion).rules?.questions[0] ?? {}
  const cents = ticks.reduce((sum, tick, i) => sum + tick * Math.round(100 * costs[i]), 0)
  return spending && cents > 100 * spending.max
    ? `a ballot spends ${cents / 100}, and the limit is ${spending.max}`
    : undefined
}

function valueFault(
  transaction: Transaction,
  final: Final,
  { institutions, ballots }: Truth,
): string | undefined {
  if (transaction.kind === 'ballot')
    return spendingFault(transaction.ballot.uuid, ballots.get(ballotIdIn(transaction))?.answers[0], final)
  if (transaction.kind === 'paperTotals') return totalsFault(transaction.uuid, transaction.totals, final)
  if (transaction.kind === 'request') {
    const { uuid, act } = transaction.request.parts[0]!
    return act.kind === 'totals' && act.totals ? totalsFault(uuid, act.totals, final) : undefined
  }
  if (transaction.kind !== 'draft') return undefined
  const { uuid, closesAt, mandatoryTrustees, trustees } = transaction.draft
  if (closesAt >= LAST_TIME) return `election ${uuid} closes at ${closesAt}, after the year 9999`
  const { companion, draft } = transaction
  const named = /(?:^|\n\n)Companion: ([0-9a-f]{64})$/.exec(draft.description)?.[1]
  if (named !== (companion && createHash('sha256').update(companion).digest('hex')))
    return `election ${uuid} names another companion than it has`
  const impostor = [...mandatoryTrustees, ...trustees].find(
    ({ name, publicKey }) => (institutions.get(name) ?? hex(publicKey)) !== hex(publicKey),
  )
  return impostor && `election ${uuid} gives the name of ${impostor.name} to another key`
}

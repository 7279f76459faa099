/**
 * Enters each block in the minutes of all elections of a run, and makes checkers that judge by these minutes.
 */

import { requestId } from '../../../../../core/ledger/record/requests-ssz.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { Act, ElectionRecord, PlanChange, RequestPart } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker, ElectionRunPlan, Final, Truth } from '../types.ts'
import { ballotIdIn, electionIn, hex } from './chain.ts'
import { isChange, type MinutedSignature, Minutes, textOf } from './minutes.ts'

/** An act that enough registrars have signed in all elections that its request names. */
export interface MinutedAct {
  readonly act: Act
  /** Whether the figures have changed since the first signature. */
  readonly isOutdated: boolean
}

interface Observer {
  /** Sees the minutes at the time of a block, before its transactions. */
  begin(minutes: Minutes): void
  /** Sees each of an election's transactions, and the act that it completes, before the minutes have them. */
  before(minutes: Minutes, transaction: Transaction, made: MinutedAct | undefined): void
}

export class MinutedProceedings {
  readonly all: readonly Minutes[]

  constructor({ contests, plan }: Truth) {
    this.all = contests.map((contest) => new Minutes(contest, plan))
  }

  of(uuid: string | undefined): Minutes | undefined {
    return this.all.find(({ contest }) => contest.draft.uuid === uuid)
  }

  /**
   * Returns the electorates or ballot papers that are counted with an election. A copy needs its roll for
   * that.
   */
  membersWith({ contest: { part } }: Minutes): readonly Minutes[] {
    if (part !== 'electorate' && part !== 'paper') return []
    const copy = this.all.find(({ contest, hasRoll }) => contest.original !== undefined && hasRoll)
    return this.all.filter(({ contest }) =>
      contest.original === undefined ? contest !== copy?.contest.original : contest === copy?.contest,
    )
  }

  add(final: Final, observer?: Observer): void {
    for (const minutes of this.all)
      minutes.begin(final.time, electionIn(final, minutes.contest.draft.uuid)?.record)
    for (const minutes of this.all) observer?.begin(minutes)
    for (const { transaction } of final.transactions) this.#enter(transaction, observer)
    for (const minutes of this.all) {
      const record = electionIn(final, minutes.contest.draft.uuid)?.record
      if (record !== undefined) minutes.end(record)
    }
  }

  #enter(transaction: Transaction, observer: Observer | undefined): void {
    if (transaction.kind === 'request' || transaction.kind === 'change') {
      const { request, registrar, isRetraction } = transaction
      const parts =
        transaction.kind === 'request'
          ? transaction.request.parts
          : [{ uuid: transaction.uuid, act: transaction.request.change }]
      const { expiresAt } = request
      // Hidden totals and their open form are one request.
      const isTotals = 'parts' in request && parts[0]!.act.kind === 'totals'
      const id = isTotals ? hex(requestId(request)) : textOf(request)
      const signature = { request: id, registrar: hex(registrar), expiresAt, isRetraction }
      this.#enterSignature(transaction, parts, signature, observer)
      return
    }
    const minutes = this.of(uuidOf(transaction))
    if (minutes === undefined) return
    const act = transaction.kind === 'draftWithdrawal' ? ({ kind: 'cancel' } as const) : undefined
    observer?.before(minutes, transaction, act && { act, isOutdated: false })
    if (act !== undefined) minutes.make(act)
    if (transaction.kind === 'ballot') minutes.cast(transaction.ballot.credential, ballotIdIn(transaction))
    if (transaction.kind === 'rollStrike')
      minutes.strike(transaction.credentials, hex(transaction.registrar), false)
  }

  #enterSignature(
    transaction: Transaction,
    parts: readonly RequestPart[],
    signature: MinutedSignature,
    observer: Observer | undefined,
  ): void {
    const named = parts.flatMap(({ uuid, act }) => {
      const minutes = this.of(uuid)
      return minutes === undefined ? [] : [{ minutes, act }]
    })
    const isMade = named
      .map(
        ({ minutes, act }) => (act.kind === 'unstrike' || !('step' in act)) && minutes.sign(act, signature),
      )
      .every(Boolean)
    for (const { minutes, act } of named) {
      const made = isMade ? { act, isOutdated: minutes.isOutdated(signature.request) } : undefined
      observer?.before(minutes, transaction, made)
      if (isMade) minutes.make(act)
      if (act.kind === 'strike') minutes.strike(act.voters, signature.registrar, signature.isRetraction)
    }
  }
}

function uuidOf(transaction: Transaction): string | undefined {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid
  return 'uuid' in transaction ? transaction.uuid : undefined
}

/** The rules for one election. Each returns a violation, or undefined. */
interface Rules {
  /** Sees the minutes at the time of a block, before its transactions. */
  begin?(): void
  /** Judges a final transaction, before the minutes have it. */
  transaction?(transaction: Transaction): string | undefined
  /** Judges a change of plans, before the minutes have it. */
  change?(change: PlanChange): string | undefined
  /** Judges any act that is made, before the minutes have it. */
  made?(made: MinutedAct): string | undefined
  /** Judges the record after a block. */
  record?(record: ElectionRecord, final: Final): string | undefined
  /** Judges that an honest trustee shuffles or decrypts. */
  count?(): string | undefined
  /** Judges the pool's answer to a ballot. */
  answer?(credential: Uint8Array, code: string, time: number): string | undefined
}

/** Makes a checker that applies rules to each election, in the runs whose plan has this feature. */
export function byMinutes(
  rulesFor: (minutes: Minutes, proceedings: MinutedProceedings) => Rules,
  feature: keyof ElectionRunPlan = 'changesPlans',
): CreateElectionChecker {
  return ({ truth, fail }) => {
    if (!truth.plan[feature]) return {}
    const proceedings = new MinutedProceedings(truth)
    const rules = new Map(proceedings.all.map((minutes) => [minutes, rulesFor(minutes, proceedings)]))
    const judge = (minutes: Minutes | undefined, faultBy: (rules: Rules) => string | undefined): void => {
      const fault = minutes && faultBy(rules.get(minutes)!)
      if (fault !== undefined) fail(`election ${minutes!.contest.draft.uuid}: ${fault}`)
    }
    const observer: Observer = {
      begin: (minutes) => rules.get(minutes)!.begin?.(),
      before: (minutes, transaction, made) => {
        judge(minutes, (own) => own.transaction?.(transaction))
        if (made === undefined) return
        const { act } = made
        judge(minutes, (own) => own.made?.(made) ?? (isChange(act) ? own.change?.(act) : undefined))
      },
    }
    return {
      block: (final) => {
        proceedings.add(final, observer)
        for (const minutes of proceedings.all) {
          const record = electionIn(final, minutes.contest.draft.uuid)?.record
          judge(minutes, (own) => record && own.record?.(record, final))
        }
      },
      act: ({ transaction }) => {
        if (transaction.kind === 'partialDecryption' || transaction.kind === 'mixingPart')
          judge(proceedings.of(transaction.uuid), (own) => own.count?.())
      },
      answer: (transaction, code, time) => {
        if (transaction.kind !== 'ballot') return
        const { uuid, credential } = transaction.ballot
        judge(proceedings.of(uuid), (own) => own.answer?.(credential, code, time))
      },
    }
  }
}

/** The times of an exchange leave room for trustees that miss their turns. */

import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { exchangeProblems } from '../../../../apps/office/importing/drafts/exchange-drafts.ts'
import type { ExchangeFields } from '../../../../apps/office/importing/drafts/exchange-field.ts'
import * as plans from '../../../../apps/office/importing/drafts/exchange-plan.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { mixingTurnMs } from '../../../../core/ledger/mixing/turns.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aDraft, aGenesis, aTrustee } from '../../../support/ledger/ledger-builders.ts'

const MINUTE = 60_000
const NOW = Date.UTC(2027, 4, 1, 8)
const { parameters } = aGenesis()
const AROUND = { now: NOW, parameters }
const VOTERS = 9000
/** Two trustees of five are silent, and the others need their whole turns. */
const TURNS_MS = 5 * mixingTurnMs(1, VOTERS, parameters)

function anElection(opensAt: number): ElectionDraft {
  const trustees = [1, 2, 3, 4, 5].map((i) => aTrustee(`trustee ${i}`))
  return aDraft({ opensAt, closesAt: opensAt + MINUTE, mandatoryTrustees: [], trustees, trusteeThreshold: 3 })
}

function planned(fields: ExchangeFields, election: ElectionDraft) {
  const plan = unwrap(
    plans.planExchanges([{ election, exchange: { voters: VOTERS, ...fields } }], AROUND),
  )[0]!
  const warning = exchangeProblems(plan, election, 'UTC').find(
    ({ code }) => code === 'tight-exchange',
  )?.advice
  return { plan, warning, roomMs: election.opensAt - (plan.reserve ?? plan.first).closesAt }
}

function assertSafeAsAdvised(fields: ExchangeFields, warning: string | undefined): void {
  const advised = Date.parse(/opensAt to (\S+)$/.exec(warning ?? '')?.[1] ?? assert.fail('no warning'))
  const again = planned(fields, anElection(advised))
  assert.ok(again.roomMs >= TURNS_MS && again.warning === undefined)
}

describe('the plan of an exchange', () => {
  it('has default times that leave room for every missed turn that the threshold tolerates', () => {
    for (let minutes = 50; minutes < 400; minutes += 7)
      for (const fields of [{}, { reserve: false }]) {
        const { plan, warning, roomMs } = planned(fields, anElection(NOW + minutes * MINUTE))
        assert.ok(roomMs >= TURNS_MS && warning === undefined, `${minutes} minutes`)
        assert.ok(plan.first.opensAt >= NOW + (minutes * MINUTE) / 4, 'voters have time to log in')
      }
  })

  it('names an opening that would do if the election opens too soon for any such times', () => {
    const fields = { reserve: false }
    assertSafeAsAdvised(fields, planned(fields, anElection(NOW + 30 * MINUTE)).warning)
  })

  it('keeps tight times that the file names, and the command and the desk warn of them', () => {
    const fields = { opensAt: '+60m', closesAt: '+105m', reserve: false }
    const election = anElection(NOW + 120 * MINUTE)
    const { plan, warning } = planned(fields, election)
    assert.deepEqual(plan.first, { opensAt: NOW + 60 * MINUTE, closesAt: NOW + 105 * MINUTE })
    assertSafeAsAdvised(fields, warning)
    assert.match(textOf(exchangeProblems(plan, election, 'UTC')[0]!.message), /2027-\d\d-\d\d \d\d:\d\d\./)
  })

  it('is not moved so early that its key ceremony cannot be repeated', () => {
    for (let seconds = 360; seconds < 1000; seconds += 10) {
      const fields = { voters: 1500, reserve: false }
      const { plan } = planned(fields, anElection(NOW + seconds * 1000))
      assert.ok(plan.first.opensAt >= NOW + Math.min(210_000, seconds * 500), `${seconds} s`)
      if (plan.first.opensAt >= NOW + 210_000) continue
      assert.equal(planned(fields, anElection(plan.safeOpensAt ?? assert.fail())).warning, undefined)
    }
  })

  it('names a later time for an exchange that the file opens too soon for a second ceremony', () => {
    const { plan, warning } = planned({ opensAt: '+2m' }, anElection(NOW + 600 * MINUTE))
    assert.match(warning ?? '', /the exchange's opensAt to 2027-05-01T08:24:00Z/)
    assert.ok(plan.safeOpensAt !== undefined)
  })

  it('warns if a second ceremony would leave no time to sign the roll of the exchange', () => {
    assert.ok(planned({ opensAt: '+5m' }, anElection(NOW + 600 * MINUTE)).warning !== undefined)
  })

  it('warns if letters can be exchanged more than a week before the vote', () => {
    const week = 7 * 24 * 60 * MINUTE
    const { plan } = planned({}, anElection(NOW + week))
    const withGap = (ms: number): string =>
      exchangeProblems(plan, anElection(plan.first.opensAt + ms), 'UTC')
        .map(problemLine)
        .join()
    assert.doesNotMatch(withGap(week), /Safari/)
    assert.match(withGap(week + 1), /Safari can delete a voter’s key/)
  })

  it('warns in the command and at the desk if missed turns leave no time to sign by hand', () => {
    const election = anElection(NOW + 60 * MINUTE)
    const { plan, warning } = planned({}, election)
    assert.equal(warning, undefined)
    assert.deepEqual(
      exchangeProblems(plan, election, 'UTC').map(({ code }) => code),
      ['short-signing'],
    )
  })

  it('has the same times in all electorates of a poll, with room for the largest', () => {
    const election = anElection(NOW + 60 * MINUTE)
    const poll = [30, VOTERS].map((voters) => ({ election, exchange: { voters } }))
    const [small, large] = unwrap(plans.planExchanges(poll, AROUND))
    assert.deepEqual([small!.first, small!.reserve], [large!.first, large!.reserve])
    assert.ok(election.opensAt - small!.reserve!.closesAt >= TURNS_MS)
  })
})

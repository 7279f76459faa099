/** The time until which registrars can sign a change of a voter. */
import assert from 'node:assert/strict'
import { requestDeadline } from '../../../../apps/office/network/queries/requests.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { aVotingDay } from '../../../support/client/voters-with-codes.ts'
import { aChain, recordOf } from '../../../support/ledger/ledger-builders.ts'

describe('the deadline of a change of a voter', () => {
  it('is the end of voting for a new code, and later for a removal', () => {
    const chain = aChain()
    const record = recordOf(chain, memberUuid(aVotingDay(chain), 0))
    const [credential, spare] = [new Uint8Array(32), new Uint8Array(32)]
    const request = { reason: '', expiresAt: closingOf(record) + 60_000 }
    assert.equal(
      requestDeadline({ ...request, change: { kind: 'replace', credential, spare } }, [record]),
      closingOf(record),
    )
    assert.equal(
      requestDeadline({ ...request, change: { kind: 'remove', credential } }, [record]),
      request.expiresAt,
    )
  })
})

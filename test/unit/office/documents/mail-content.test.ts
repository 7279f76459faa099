import assert from 'node:assert/strict'
import { describeMembers } from '../../../../apps/office/mail/compose.ts'
import type { Member } from '../../../../client/group/member.ts'

const aPaper = (status: string, closesAt: number): Member =>
  ({ status, closesAt, changes: [] }) as unknown as Member

describe('the e-mails of several ballot papers', () => {
  it('announce the earliest closing of the papers that will still take ballots', () => {
    const announced = (...papers: readonly Member[]) => describeMembers(papers, true).member?.closesAt
    assert.equal(announced(aPaper('closed', 1), aPaper('open', 3), aPaper('open', 2)), 2)
    assert.equal(announced(aPaper('frozen', 5), aPaper('open', 2)), 2)
    assert.equal(announced(aPaper('cancelled', 1), aPaper('tallied', 2)), 2)
  })
})

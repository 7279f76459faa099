import assert from 'node:assert/strict'
import { describeMembers } from '../../../../apps/office/mail/compose.ts'
import type { Member } from '../../../../client/group/member.ts'

const aPaper = (status: string, closesAt: number): Member =>
  ({ status, closesAt, changes: [] }) as unknown as Member

describe('the e-mails of several ballot papers', () => {
  it('announce the earliest closing of the papers that are still open', () => {
    const members = [aPaper('closed', 1), aPaper('open', 3), aPaper('open', 2)]
    assert.equal(describeMembers({ members, slowest: members[1] }, true).member, members[2])
  })
})

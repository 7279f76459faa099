/** What the desk offers while the count of an election is on hold. */
import assert from 'node:assert/strict'
import { entriesOf } from '../../../apps/desk/model/listing.ts'
import { type ElectionMail, isInTime } from '../../../apps/desk/model/mail.ts'
import { mail } from '../../../apps/desk/model/tasks/mail.ts'
import type { ElectionSnapshot } from '../../../apps/desk/model/tasks/task.ts'
import { singleMember } from '../../../apps/office/network/queries/selection.ts'
import { memberFor, scheduleOf } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { openWithCodes } from '../../support/client/voters-with-codes.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aChain, extend, recordOf } from '../../support/ledger/ledger-builders.ts'

/** Returns the record of one election while it is open, and then on hold. */
function openThenHeld(): readonly ElectionRecord[] {
  const chain = aChain()
  const uuid = openWithCodes(chain, { provisions: { closing: RANGE } })
  const open = recordOf(chain, uuid)
  extend(chain, [], atSecond(100))
  return [open, recordOf(chain, uuid)]
}

describe('the desk during a hold', () => {
  it('sends no e-mail that calls people to vote', () => {
    const maySend = (record: ElectionRecord): boolean =>
      isInTime(
        { election: { slowest: memberFor(record), members: [memberFor(record)] } } as unknown as ElectionMail,
        'codes',
      )
    assert.deepEqual(openThenHeld().map(maySend), [true, false])
  })

  it('has no task of calling people to vote', () => {
    const tasks = (record: ElectionRecord): string | undefined => {
      const files = { roll: toHex(record.roll!.hash), mails: { unreached: 1 } }
      const snapshot = {
        ...singleMember({ record } as ElectionWithCeremony),
        registrar: record.draft.registrars[0],
        files,
      } as ElectionSnapshot
      return mail(snapshot)?.id
    }
    assert.deepEqual(openThenHeld().map(tasks), ['unreached', undefined])
  })

  it('does not list the election under "Voting now"', () =>
    atADesk(
      async ({ browser, chain }) => {
        openWithCodes(chain, { provisions: { closing: RANGE } })
        extend(chain, [], atSecond(100))
        assert.deepEqual((await browser.open('elections')).text.match(/<h2>[^<]*/g), ['<h2>Count on hold'])
      },
      { registrars: 3 },
    ))

  it('lists a poll as open if a later group can still vote', () => {
    const groups = openThenHeld()
      .toReversed()
      .map((record, i) => ({
        ...record,
        ...record.draft,
        ...scheduleOf(record),
        uuid: electorateUuid('A'.repeat(28), i),
        administrator: '',
        hasSafeguards: true,
      }))
    const outline = { id: 'A'.repeat(28), kind: 'poll', name: 'Pool', members: groups } as const
    const [poll] = entriesOf(groups, new Map(groups.map(({ uuid }) => [uuid, outline])))
    assert.equal(statusOf(poll!.first), 'open')
  })
})

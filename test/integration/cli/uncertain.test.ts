/** Results with uncertain ballots or a tied ranking, by the commands of registrars and voters. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { ballotName } from '../../../client/queries/ballot-name.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { aCountedMotion, aLateList, aTiedRanking } from '../../support/client/uncertain-scenes.ts'
import { aVote } from '../../support/ledger/changes.ts'
import { agreeOn, CANCEL, declaring } from '../../support/ledger/endings.ts'
import { idIn, inTown, type OfficeTown, says } from '../../support/office/town.ts'

const ACCEPT = ['--accept-difference', '--reason', 'The court allows it']

/** Writes and verifies a declaration, and returns its file without the marks around names. */
async function declaration({ run, path }: OfficeTown, uuid: string): Promise<string> {
  await run('records', uuid, '--declaration', path('declared.html'))
  await says(run('verify', path('declared.html')), /Every word and figure/)
  return readFileSync(path('declared.html'), 'utf8').replace(/<\/?bdi>/g, '')
}

describe('a motion that a late list of paper voters would carry', () => {
  it('has no verdict until both registrars accept the difference', () =>
    inTown(async (town) => {
      const { chain, as, run, change } = town
      const uuid = aLateList(chain)
      const declare = ['election', 'declare', uuid]
      await says(run('election', 'result', uuid), /No decision: some ballots.*voter: 2.*--accept-difference/s)
      await says(run('election', 'result', uuid, '--json'), /"reason":"uncertain".*"surplus":2/)
      const { stderr } = await as(1, ...declare, '--reason', 'A remark')
      assert.match(stderr, /difference-open.*--accept-difference/)
      assert.match(stderr, /change cancel/)
      await says(as(1, ...declare, '--accept-difference'), /Give a --reason/, 2)
      const asked = await says(as(1, ...declare, ...ACCEPT), /is carried.*accept the difference/s)
      await says(as(2, ...declare), /difference-open/, 1)
      await says(change(2, 'sign', uuid, idIn(asked)), /With your signature, you accept/)
      const page = await declaration(town, uuid)
      assert.match(page, /is carried.*The court allows it/s)
      assert.match(page, /The registrars accept the difference/)
    }))

  it('gets none from a declaration that accepts nothing, nor from an older layout', () =>
    inTown(async (town) => {
      const uuid = aLateList(town.chain)
      agreeOn(town.chain, uuid, declaring())
      const page = await declaration(town, uuid)
      assert.match(page, /No decision: some ballots are uncertain/)
      const older = town.write('older.html', page.replace('"version":3', '"version":1'))
      await says(town.run('verify', older), /layout 1 would hide/, 1)
    }))

  it('can be repeated with the old letters, as the draft of its copy says', () =>
    inTown(async ({ chain, run, path, write, administer }) => {
      const uuid = aLateList(chain)
      agreeOn(chain, uuid, CANCEL)
      await run('election', 'copy', uuid, '--out', path('a.json'))
      const file = { ...JSON.parse(readFileSync(path('a.json'), 'utf8')), opensAt: '+1h', closesAt: '+2h' }
      await says(administer('draft', write('b.json', JSON.stringify(file))), /old letters.*credentials copy/s)
    }))

  it('keeps its figures when it is voided', () =>
    inTown(async ({ chain, run, path }) => {
      const uuid = aLateList(chain)
      agreeOn(chain, uuid, CANCEL)
      await says(run('election', 'result', uuid), /have voided this result.*Yes +2 +2 +4/s)
      await run('records', uuid, '--html', path('report.html'))
      assert.match(readFileSync(path('report.html'), 'utf8'), /have voided this result.*struck-off voter: 2/s)
    }))
})

describe('one online ballot beside a clear vote on paper', () => {
  it('stays sealed, as its receipt says, and the verdict stands', () =>
    inTown(async (town) => {
      const { chain, as, run } = town
      const uuid = aCountedMotion(chain, [1, 0], [1, 4], 5)
      const cast = aVote(chain, uuid, 0)
      assert.ok(cast.kind === 'ballot')
      const name = ballotName({ networkId: chain.networkId, uuid, ballotId: ballotId(cast.ballot) })
      await says(
        run('receipt', 'check', name, '--json'),
        /"counts":false.*"isSealed":true.*ballot-sealed/s,
        1,
      )
      for (const seat of [1, 2] as const) await says(as(seat, 'election', 'declare', uuid), /cannot change/)
      assert.match(await declaration(town, uuid), /has failed.*stay sealed.*: 1\..*cannot change/s)
    }))
})

describe('a tied ranking', () => {
  it('has no winner until the lot gives one', () =>
    inTown(async (town) => {
      const { chain, as, run } = town
      const uuid = aTiedRanking(chain)
      const open = await says(run('election', 'result', uuid), /lot between Voss and Haddad.*Voss +2 +3/s)
      assert.doesNotMatch(open, /Winner|elected|drop/)
      const json = await says(run('election', 'result', uuid, '--json'), /"status":"tied".*"undecided":1/)
      assert.doesNotMatch(json, /"(winners|elected)":\[[^\]]/)
      await says(as(1, 'election', 'declare', uuid), /tie-open/, 1)
      for (const seat of [1, 2] as const)
        await says(as(seat, 'election', 'declare', uuid, '--lot', 'Haddad', 'Voss'), /Winner: Haddad/)
      assert.match(await declaration(town, uuid), /Winner: Haddad.*Voss dropped out, by the lot/s)
    }))

  it('can be declared with its tie open', () =>
    inTown(async (town) => {
      const uuid = aTiedRanking(town.chain)
      agreeOn(town.chain, uuid, declaring())
      assert.match(await declaration(town, uuid), /"headline">(<p>)?A tie is open/)
    }))
})

/** Results with uncertain ballots or a tied ranking, by the commands of registrars and voters. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as COUNTING_TEXTS } from '../../../apps/locales/compiled/counting.ts'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { ballotName } from '../../../client/queries/ballot-name.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { aCountedMotion, aLateList, aTiedRanking } from '../../support/client/uncertain-scenes.ts'
import { ANY, assertFails, assertShows, exits, failure, withFields } from '../../support/doors/outcomes.ts'
import { aVote } from '../../support/ledger/changes.ts'
import { agreeOn, CANCEL, declaring } from '../../support/ledger/endings.ts'
import { idIn, inTown, type OfficeTown } from '../../support/office/town.ts'

const ACCEPT = ['--accept-difference', '--reason', 'The court allows it']

/** Writes and verifies a declaration, and returns its file without the marks around names. */
async function declaration({ run, path }: OfficeTown, uuid: string): Promise<string> {
  await run('records', uuid, '--declaration', path('declared.html'))
  await exits(run('verify', path('declared.html')), 0)
  return readFileSync(path('declared.html'), 'utf8').replace(/<\/?bdi>/g, '')
}

describe('a motion that a late list of paper voters would carry', () => {
  it('has no verdict until both registrars accept the difference', () =>
    inTown(async (town) => {
      const { chain, as, run, change } = town
      const uuid = aLateList(chain)
      const declare = ['election', 'declare', uuid]
      await exits(
        run('election', 'result', uuid),
        0,
        '--accept-difference',
        VERDICT_TEXTS.gaps.uncertain,
        VERDICT_TEXTS.uncertain.surplus({ number: '2' }),
      )
      await exits(
        run('election', 'result', uuid, '--json'),
        0,
        withFields({ reason: 'uncertain' }),
        withFields({ surplus: 2 }),
      )
      const { stderr } = await as(1, ...declare, '--reason', 'A remark')
      assertFails(stderr, 'difference-open', '--accept-difference')
      assertShows(stderr, 'change cancel')
      await exits(as(1, ...declare, '--accept-difference'), 2, failure('usage', '--reason'))
      const asked = await exits(
        as(1, ...declare, ...ACCEPT),
        0,
        VERDICT_TEXTS.carried,
        VERDICT_TEXTS.uncertain.accepted,
      )
      await exits(as(2, ...declare), 1, failure('difference-open'))
      await exits(change(2, 'sign', uuid, idIn(asked)), 0, say.ending.difference({ names: ANY }))
      const page = await declaration(town, uuid)
      assertShows(page, VERDICT_TEXTS.carried, VERDICT_TEXTS.remark({ remark: 'The court allows it' }))
      assertShows(page, VERDICT_TEXTS.uncertain.accepted)
    }))

  it('gets none from a declaration that accepts nothing, nor from an older layout', () =>
    inTown(async (town) => {
      const uuid = aLateList(town.chain)
      agreeOn(town.chain, uuid, declaring())
      const page = await declaration(town, uuid)
      assertShows(page, VERDICT_TEXTS.gaps.uncertain)
      const older = town.write('older.html', page.replace('"version":3', '"version":1'))
      await exits(town.run('verify', older), 1, failure('declaration-malformed', 'layout 1'))
    }))

  it('keeps its figures when it is voided', () =>
    inTown(async ({ chain, run, path }) => {
      const uuid = aLateList(chain)
      agreeOn(chain, uuid, CANCEL)
      await exits(run('election', 'result', uuid), 0, 'Yes 2 2 4', VERDICT_TEXTS.gaps.voided)
      await run('records', uuid, '--html', path('report.html'))
      assertShows(
        readFileSync(path('report.html'), 'utf8'),
        VERDICT_TEXTS.gaps.voided,
        VERDICT_TEXTS.uncertain.surplus({ number: '2' }),
      )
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
      await exits(
        run('receipt', 'check', name, '--json'),
        1,
        withFields({ counts: false, isSealed: true }),
        failure('ballot-sealed'),
      )
      for (const seat of [1, 2] as const)
        await exits(as(seat, 'election', 'declare', uuid), 0, VERDICT_TEXTS.uncertain.harmless)
      assertShows(
        await declaration(town, uuid),
        VERDICT_TEXTS.failed,
        VERDICT_TEXTS.uncertain.sealed({ number: '1' }),
        VERDICT_TEXTS.uncertain.harmless,
      )
    }))
})

describe('a tied ranking', () => {
  it('has no winner until the lot gives one', () =>
    inTown(async (town) => {
      const { chain, as, run } = town
      const uuid = aTiedRanking(chain)
      const open = await exits(
        run('election', 'result', uuid),
        0,
        'Voss 2 3',
        COUNTING_TEXTS.openTie({ names: 'Voss and Haddad' }),
      )
      assert.doesNotMatch(open, /Winner|elected|drop/)
      const json = await exits(
        run('election', 'result', uuid, '--json'),
        0,
        withFields({ status: 'tied' }),
        withFields({ undecided: 1 }),
      )
      assert.doesNotMatch(json, /"(winners|elected)":\[[^\]]/)
      await exits(as(1, 'election', 'declare', uuid), 1, failure('tie-open'))
      for (const seat of [1, 2] as const)
        await exits(
          as(seat, 'election', 'declare', uuid, '--lot', 'Haddad', 'Voss'),
          0,
          COUNTING_TEXTS.winner({ name: 'Haddad' }),
        )
      assertShows(
        await declaration(town, uuid),
        COUNTING_TEXTS.winner({ name: 'Haddad' }),
        COUNTING_TEXTS.ties.exclusion({ tied: ANY, chosen: 'Voss', rule: 'the lot' }),
      )
    }))

  it('can be declared with its tie open', () =>
    inTown(async (town) => {
      const uuid = aTiedRanking(town.chain)
      agreeOn(town.chain, uuid, declaring())
      assert.match(await declaration(town, uuid), /"headline">(<p>)?A tie is open/)
    }))
})

/** Registrars decide on a ballot paper that has too few ballots. */
import { strict as assert } from 'node:assert'
import { dirname, join } from 'node:path'
import { idOf, waitingActs } from '../../../apps/office/network/queries/request-status.ts'
import { requestsOf } from '../../../apps/office/network/queries/requests.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { wholeRequest } from '../../../core/ledger/requests/waiting.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskScene } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { duePages } from '../../support/desk/ending.ts'
import { aCouncilVote, type CouncilVote, castCouncilBallots } from '../../support/desk/short-paper.ts'
import { assertLacks, assertShows, fieldNamed, pathOf } from '../../support/desk/shows.ts'
import { changeTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import {
  agreeOn,
  CANCEL,
  castVotes,
  RELEASE,
  requestedBy,
  statusTextOf,
} from '../../support/ledger/endings.ts'
import { aRequestSignature, extend, privateKeyOf, recordOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

/** Closes a council's vote, and lets the desk's registrar ask to count the others. */
async function askToCountOthers({ chain, browser }: DeskScene): Promise<CouncilVote> {
  const vote = aCouncilVote(chain)
  castCouncilBallots(chain, vote)
  extend(chain, [], vote.closesAt)
  await browser.sign(await browser.open(`count-others?election=${vote.id}`))
  return vote
}

describe('the page that counts the other ballot papers', () => {
  it('says that the signature is the last one if a colleague has asked only for the cancellation', () =>
    atADesk(async ({ chain, browser }) => {
      const vote = aCouncilVote(chain)
      const [, , library = ''] = vote.uuids
      castCouncilBallots(chain, vote)
      extend(chain, [], vote.closesAt)
      extend(chain, [requestedBy(chain, 'registrar 2', library, CANCEL)])

      const preview = await browser.open(`count-others?election=${vote.id}`)
      assertLacks(preview, officeTexts.signing.awaited(), officeTexts.signing.finalLater)

      await browser.sign(preview)
      assert.equal(statusTextOf(chain, library), 'cancelled')
      assert.deepEqual(await duePages(browser, vote.id), ['release'])
    }))

  it('leaves two requests that a command signs only in the order that begins the count', () =>
    atADesk(async (scene) => {
      const { chain, folder, peer } = scene
      const vote = await askToCountOthers(scene)
      const key = join(dirname(folder), 'registrar-2.key')
      await saveKey(key, privateKeyOf('registrar 2'), 'registrar')
      const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
      const run = (...words: string[]) => runCommand([...words, '--key', key, '--yes', ...network])
      const [release = '', , cancel = ''] = waitingActs(vote.uuids.map((uuid) => recordOf(chain, uuid))).map(
        idOf,
      )

      for (const early of [
        ['change', 'sign', vote.id, release],
        ['election', 'release', vote.id],
      ])
        assert.match(
          (await run(...early)).stderr,
          RegExp(`Sign it first: psephos change sign \\w+ ${cancel}`),
        )
      for (const id of [cancel, release]) succeeded(await run('change', 'sign', vote.id, id))
      extend(chain, [])
      const statuses = vote.uuids.map((uuid) => statusOf(recordOf(chain, uuid)))
      assert.deepEqual(statuses, ['decrypting', 'decrypting', 'cancelled'])
    }))

  it('takes the place of the page of the release while the cancellation waits', () =>
    atADesk(async ({ chain, browser }) => {
      const vote = aCouncilVote(chain)
      const [mayor = '', ward = '', library = ''] = vote.uuids
      castCouncilBallots(chain, vote)
      extend(chain, [], vote.closesAt)
      extend(chain, [requestedBy(chain, 'registrar 2', library, CANCEL)])
      extend(chain, [requestedBy(chain, 'registrar 2', [mayor, ward], RELEASE)])

      assert.equal(pathOf(await browser.open(`release?election=${vote.id}`)), 'count-others')
    }))
})

describe('the reopening of a vote with too few ballots', () => {
  it('stays a choice beside a colleague’s cancellation, which is then no task and cannot be signed', () =>
    atADesk(
      async (scene) => {
        const { chain, browser, restart } = scene
        const vote = aCouncilVote(chain, 3)
        const [, , library = ''] = vote.uuids
        castCouncilBallots(chain, vote)
        extend(chain, [], vote.closesAt)
        extend(chain, [requestedBy(chain, 'registrar 2', library, CANCEL)])
        const [cancellation = ''] = waitingActs([recordOf(chain, library)]).map(idOf)
        assert.deepEqual(await duePages(browser, vote.id), ['count-others', 'change'])

        const move = { kind: 'move', from: vote.closesAt, to: vote.closesAt + 3_600_000 } as const
        agreeOn(chain, vote.uuids, move, ['registrar 2', 'registrar 3'])
        castVotes(chain, library, 2)
        const later = await restart()
        assertLacks(
          await later.open(`election?election=${vote.id}`),
          changeTexts.kinds.cancel,
          texts.elections.tasks['count-others'],
          officeTexts.release.others,
          officeTexts.release.countOthers(),
        )

        for (const page of ['changes?', `request?request=${cancellation}&does=sign&`]) {
          const { text } = await later.open(`${page}election=${vote.id}`)
          assertShows(text, changeTexts.kinds.cancel, changeTexts.outdated, changeTexts.kinds.move())
          assertLacks(text, texts.plans.check, fieldNamed('plan'))
        }
        await withFrontEnds(scene, async ({ sign, registrar }) => {
          const message = /is out of date.*Closing on .* instead of/s
          const network = ['--genesis', join(scene.folder, 'genesis.json'), '--peer', scene.peer]
          assert.match((await runCommand(['change', 'list', library, ...network])).stdout, message)
          assert.match((await sign('change', 'sign', vote.id, cancellation, '--yes')).stderr, message)
          await assert.rejects(registrar.planSignature(vote.id, cancellation), {
            code: 'change-invalid',
            message,
          })
        })
      },
      { registrars: 3 },
    ))

  it('proposes a possible end, outdates the cancellation, and is told only until the next closing', () =>
    atADesk(async (scene) => {
      const { chain, browser, restart } = scene
      const vote = await askToCountOthers(scene)
      const records = () => vote.uuids.map((uuid) => recordOf(chain, uuid))

      const form = formFields((await browser.open(`change?election=${vote.id}&act=reopen`)).text)
      const preview = await browser.post('change', { ...form, reason: 'Too few ballots', does: 'check' })
      await browser.sign(preview)
      const move = records()[2]!.requests!.waiting.find(({ act }) => act.kind === 'move')!
      extend(chain, [aRequestSignature(chain, 'registrar 2', wholeRequest(records(), move.id)!)])
      assert.deepEqual(waitingActs(records()), [])
      assertShows(
        await (await restart()).open(`election?election=${vote.id}`),
        texts.elections.tasks['tell-voters'],
      )

      extend(chain, [], closingOf(records()[0]!))
      assert.deepEqual(
        requestsOf(records(), chain.state.head.time).filter(({ follows }) => follows),
        [],
      )
    }))
})

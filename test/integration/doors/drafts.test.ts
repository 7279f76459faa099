/** Takes publications, rolls and motions through their doors. Each must show every fact of the office's view. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Administrator, Registrar } from '../../../apps/office/library/office.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { withSpares } from '../../support/desk/spares.ts'
import { commandPreview, deskPreview } from '../../support/doors/doors.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { assertSameFacts } from '../../support/doors/views.ts'
import { plainText } from '../../support/doors/words.ts'
import { inAMeeting } from '../../support/office/meeting.ts'
import { aPerson, runCommand } from '../../support/processes/command-line.ts'

describe('desk, command and library show the same facts before', () => {
  it('a publication', () =>
    withSpares(async ({ browser, chain, folder, peer, path, as }) => {
      const uuid = await aDraftAtTheDesk(browser)
      const file = join(folder, 'elections', uuid, 'draft.json')
      const desk = deskPreview(await browser.open(`publish?election=${uuid}`))
      const command = commandPreview(await as('administrator 1', 'election', 'draft', file, '--dry-run'))

      const warnings: string[] = []
      await using administrator = await Administrator.open({
        genesisFile: join(folder, 'genesis.json'),
        keyFile: path('administrator 1.key'),
        peers: [peer],
        onWarning: (warning) => warnings.push(warning),
      })
      const plan = await administrator.planDraft(JSON.parse(readFileSync(file, 'utf8')))
      assertSameFacts(
        { ...plan, view: { ...plan.view, finality: undefined } },
        warnings,
        [desk, command],
        ['Shall it be rebuilt?', '2 of 2', 'registrar 2'],
      )

      await plan.sign({ accept: plan.problems.map(({ code }) => code) })
      assert.ok(elections(chain.state).some(({ draft }) => draft.uuid === uuid))
    }))

  it("the second signature of a roll, with a list that lacks the register's e-mail addresses", () =>
    withSpares(async (scene) => {
      const { browser, uuid: election, path, save, as } = scene
      const names = ['Ada', 'Ben', 'Cy']
      const full = await save(
        'full.csv',
        `Name,E-mail\n${names.map((name) => `${name},${name}@town.example`).join('\n')}`,
      )
      const list = `Name\n${names.join('\n')}`
      const files = { roll: path('codes/roll.json'), register: path('codes/register.csv') }
      succeeded(
        await runCommand([
          'credentials',
          'generate',
          '--voters',
          full,
          '--election',
          election,
          '--spares',
          '4',
          '--out',
          path('codes'),
        ]),
      )
      succeeded(await as('registrar 2', 'roll', 'publish', election, files.roll))

      await bringList(browser, election, list)
      const page = await browser.post('compare', {
        election,
        passphrase,
        roll: readFileSync(files.roll),
        register: readFileSync(files.register),
      })
      assert.doesNotMatch(page.text, /Not compared|@town/)
      assertShows(plainText(visibleHtml(page.text)), 'Voters: 3')

      await withFrontEnds(
        scene,
        async ({ registrar, warnings }) => {
          const lists = ['--voters', await save('own.csv', list), '--register', files.register]
          const signer = [
            '--genesis',
            join(scene.folder, 'genesis.json'),
            '--peer',
            scene.peer,
            '--key',
            path('registrar 1.key'),
          ]
          const command = commandPreview(
            await runCommand(
              ['roll', 'sign', election, files.roll, ...lists, ...signer],
              '',
              aPerson('yes', 'no'),
            ),
          )
          const plan = await registrar.planRollSignature(
            election,
            files,
            names.map((name) => ({ name })),
          )
          assertSameFacts(
            plan,
            warnings,
            [deskPreview(page), command],
            ['Voters: 3', 'given out: 4', 'administrator 1', election],
          )
          assert.deepEqual(await plan.sign({ accept: plan.problems.map(({ code }) => code) }), {
            isAccepted: true,
          })
        },
        'registrar 1',
      )
    }))

  it('the signature of a motion', () =>
    atADesk(({ browser, chain }) =>
      inAMeeting(chain, async ({ id, roster: election, motions, act, path, peer, record }) => {
        const network = { genesisFile: path('genesis.json'), peers: [peer], onWarning: () => {} }
        await using chair = await Administrator.open({ ...network, keyFile: path('administrator 1.key') })
        await using registrar = await Registrar.open({ ...network, keyFile: path('registrar 1.key') })
        const next = await chair.planMeeting({ name: 'Spring', opensAt: '+2h', closesAt: '+5h', motions: 1 })
        await next.sign({ accept: next.problems.map(({ code }) => code) })
        assert.ok(elections(chain.state).some(({ draft }) => draft.uuid === memberUuid(next.id, 0)))
        assert.equal(await registrar.prepareMeeting(id, path('letters')), motions)
        const wording = { question: 'Raise the dues?', majority: 'at least 2/3 of valid votes' }
        assert.equal(await (await chair.planWording(id, wording)).sign(), 1)
        const plan = await registrar.planMotion(id, { act: 'sign', number: 1 }, { motions })
        await browser.send('meeting', { election, does: 'unlock', passphrase })
        await browser.send('meeting', { election, does: 'bring', motions: readFileSync(motions) })
        const page = await browser.open(`meeting?election=${election}`)
        for (const text of [page.text, plan.text, (await act(2, 'sign', 1)).stderr])
          assertShows(plainText(text), 'Raise the dues?', 'Abstain', '(members: 4)')
        await plan.sign()
        assert.ok(record(1).roll)
      }),
    ))
})

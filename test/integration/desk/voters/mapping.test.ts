/** The desk's questions about an uploaded list, and the mapping that it stores. */
import { strict as assert } from 'node:assert'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inheritedVoters } from '../../../../apps/desk/model/voters/copy-voters.ts'
import { loadVoters, storeList } from '../../../../apps/desk/model/voters/list.ts'
import { assignRoles, meaningsOf } from '../../../../apps/desk/pages/voters/mapping/columns.ts'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { DeskFolder } from '../../../../apps/desk/store/folder.ts'
import { membershipOf } from '../../../../core/ledger/record/series.ts'
import { withPapers } from '../../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, type DeskScene, PASSPHRASE } from '../../../support/desk/desk.ts'
import { beginDraft } from '../../../support/desk/desk-drafts.ts'
import { pressButton } from '../../../support/desk/lists.ts'
import { aDeskDraft, cosign } from '../../../support/desk/registrar.ts'
import { assertLacks, assertShows, fieldNamed, including, linkToPage } from '../../../support/desk/shows.ts'
import { officeTexts, texts } from '../../../support/desk/texts.ts'
import { aPreparation, aRoll, extend } from '../../../support/ledger/ledger-builders.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const NO = { weighted: 'no' }
const YES = { weighted: 'yes' }

/** Returns a clerk who remembers the last screen. No screen may name an option of the command. */
async function clerkAt({ browser, folder: path }: DeskScene, election: string) {
  const folder = new ElectionFolder(await DeskFolder.open(path), election)
  let screen: DeskReply
  const show = async (reply: Promise<DeskReply>): Promise<string> => {
    screen = await reply
    assert.doesNotMatch(screen.text, / --[a-z]/)
    return screen.text
  }
  const press = async (does: string, changes = {}): Promise<string> => {
    if (does === 'columns' && screen.text.includes('value="to-columns"')) await press('to-columns')
    return show(pressButton(browser, screen, does, changes))
  }
  return {
    folder,
    press,
    upload: (list: string | Uint8Array, page = 'voters') =>
      show(browser.send(page, { election, does: 'bring', list: Buffer.from(list) })),
    answer: (columns = {}, votes: object = NO) => press('columns', columns).then(() => press('votes', votes)),
    take: async () => {
      await press('take')
      const { voters } = await loadVoters(folder, (await folder.progress.read()).voters!)
      return voters.map(({ name, weight }) => `${name} ${weight}`)
    },
  }
}

function withClerk(
  use: (clerk: Awaited<ReturnType<typeof clerkAt>>, scene: DeskScene) => Promise<void>,
): Promise<void> {
  return atADesk(async (scene) => {
    const draft = aDeskDraft({ opensAt: Date.now() + 2_000_000 })
    const prepared = aPreparation(scene.chain.networkId, draft, aRoll(1))
    extend(scene.chain, [prepared.draft, ...prepared.keys])
    await use(await clerkAt(scene, draft.uuid), scene)
  })
}

async function openPolling(scene: DeskScene, election: string): ReturnType<typeof clerkAt> {
  await scene.browser.send('codes', { election, passphrase: PASSPHRASE })
  cosign(scene, election, 'registrar 2')
  return clerkAt({ ...scene, browser: await scene.restart() }, election)
}

describe('the mapping of a list at the desk', () => {
  it('keeps any proposed order, and two roles of one column', () => {
    const roles = { name: [4, 2, 3, 1, 0], email: [0], line: [8, 7, 6, 5], 'mailing-city': [9, 5] }
    const meanings = Array.from({ length: 10 }, (_, column) => meaningsOf(roles, column))
    assert.deepEqual(assignRoles(meanings, roles), roles)
  })

  it('confirms a list without warnings on one page, but asks about each column of numbers', () =>
    withClerk(async ({ upload, take }) => {
      for (const heading of ['Votes', 'Fee', 'Xq'])
        assertLacks(await upload(`Name;${heading}\nPia Rook;60\nQuin Sala;60\n`), 'value="take"')
      const preview = await upload('Name;Born\nPia Rook;1970-02-03\nQuin Sala;4.5.1980\n')
      assertShows(preview, texts.columns.votes.oneEach, 'Name', texts.columns.meanings.name, 'Born', 'Other')
      assert.deepEqual(await take(), ['Pia Rook 1', 'Quin Sala 1'])
    }))

  it('needs an answer about votes, and takes none from an outdated window', () =>
    withClerk(async ({ upload, press, take, folder }, { browser }) => {
      await upload('Name,weight\nPia,60\nQuin,30\n')
      await press('to-columns')
      const first = await browser.open(`voters?election=${folder.uuid}`)
      const question = await press('columns')
      assertLacks(question, ' checked')
      const seen = /name="shown" value="(\w+)"/.exec(question)![1]!
      await browser.send('voters', { election: folder.uuid, does: 'take', seen })
      assert.equal((await folder.progress.read()).voters, undefined)
      assertShows(await press('votes'), texts.columns.choose)
      await upload('Name,weight\nRae,60\nSam,30\n')
      await pressButton(browser, first, 'columns', { 'skip-2': 'yes' })
      await press('columns')
      await press('votes', NO)
      assert.deepEqual(await take(), ['Rae 1', 'Sam 1'])
    }))

  it('needs an answer about a doubtful heading and a sum, also with remembered columns', () =>
    withClerk(async ({ upload, press, answer, take }) => {
      const list = 'Register\nXa;Xb;Xc\nPia;10;7\nQuin;20;9\nRae;40;3\nAll holders;70;\n'
      await upload(list)
      assertShows(await press('columns'), linkToPage('#headingRow'))
      assertShows(await press('columns', { headingRow: '2' }), texts.columns.doubtful.unanswered({ line: 6 }))
      await answer({ 'line-6': 'skip' })
      assert.deepEqual(await take(), ['Pia 1', 'Quin 1', 'Rae 1'])
      await upload(list)
      assertShows(await press('columns'), texts.columns.doubtful.unanswered({ line: 6 }))
      await upload('Name\nPia\nSoma\n')
      assertShows(await press('columns'), texts.columns.doubtful.unanswered({ line: 3 }))
      await answer({ 'line-3': 'keep' })
      assert.deepEqual(await take(), ['Pia 1', 'Soma 1'])
    }))

  it('asks about a sum that shows only once the votes have a column', () =>
    withClerk(async ({ upload, press, answer, take, folder }, { browser }) => {
      await upload('Name;Xb;Xc\nPia;10;a\nQuin;20;b\nRae;40;c\nAll holders;70;d\n')
      const seen = /name="shown" value="(\w+)"/.exec(await answer({}, { ...YES, weight: '1' }))![1]!
      await browser.send('voters', { election: folder.uuid, does: 'take', seen })
      assert.equal((await folder.progress.read()).voters, undefined)
      assertShows(await press('lines'), texts.columns.doubtful.unanswered({ line: 5 }))
      await press('lines', { 'line-5': 'skip' })
      assert.deepEqual(await take(), ['Pia 10', 'Quin 20', 'Rae 40'])
    }))

  it('joins no other name to a full name, and does not warn of columns without a meaning', () =>
    withClerk(async ({ upload, press, answer }) => {
      await upload('Name;Xb;Address\nPia;Rook;1 Quay Road, Eastwick\n')
      assertShows(
        await press('columns', { 'column-1-0': 'name' }),
        texts.columns.onlyOne({ columns: including('A &quot;Name&quot;, B &quot;Xb') }),
      )
      assertShows(
        await press('columns', { 'column-1-0': 'family' }),
        texts.columns.wholeOrParts({ columns: including('B &quot;Xb&quot;') }),
      )
      assertLacks(await answer({ 'column-1-0': '' }), officeTexts.address.leftOut())
    }))

  it('refuses decimals that the published election cannot count, and shows the way out', () =>
    withClerk(async ({ upload, answer, folder }, { browser }) => {
      await upload('Name;Votes\nPia;1,25\nQuin;2\n')
      const refusal = await answer({}, YES)
      assert.match(
        refusal,
        /Line 2: <bdi>Pia.*enter 100 under &quot;Parts of one vote.*href="[^"]*changes\?election=/s,
      )
      const seen = /name="shown" value="(\w+)"/.exec(refusal)![1]!
      await browser.send('voters', { election: folder.uuid, does: 'take', seen })
      assert.equal((await folder.progress.read()).voters, undefined)
    }))

  it('asks for a newer list on a screen with one way to continue', () =>
    withClerk(async ({ upload, answer, take, folder }, { browser }) => {
      await upload('Pia\nQuin\n')
      await answer()
      await take()
      const path = `voters?election=${folder.uuid}`
      assertLacks(await browser.open(path), 'type="file"')
      for (const text of [(await browser.open(`${path}&newer=yes`)).text, await upload('')])
        assert.deepEqual(text.match(/type="file"|>Continue</g), ['type="file"', '>Continue<'])
    }))

  it('joins a name in order, and remembers columns but no rows for another election', () =>
    atADesk(async (scene) => {
      const { upload, press, answer, take } = await clerkAt(
        scene,
        (await beginDraft(scene.browser)).election!,
      )
      const list = 'Xa;Xb;Xc;Xd\nRook;Pia;May;1,5\nSala;Quin;;2\nTull;Rae;Jo;4\n'
      await upload(list)
      const names = { headingRow: '1', 'column-0-0': 'family', 'column-1-0': 'given', 'column-2-0': 'middle' }
      const wrong = await press('columns', {
        ...names,
        'column-2-0': 'id',
        'column-3-0': 'id',
        'skip-3': 'yes',
      })
      assertShows(wrong, texts.columns.onlyOne({ columns: including('C &quot;Xc&quot;, D &quot;Xd') }))
      const preview = await answer({ 'column-2-0': 'middle', 'column-3-0': '' }, { ...YES, weight: '3' })
      assertShows(preview, '<dd>5.5<', '<td>1,5<')
      assert.deepEqual(await take(), ['Pia May Rook 15', 'Rae Jo Tull 40'])
      assertLacks(await readFile(join(scene.folder, 'columns.json'), 'utf8'), 'Xa', 'Rook')
      const next = await clerkAt(scene, (await beginDraft(scene.browser)).election!)
      await next.upload(`Spring\n${list}`)
      assertLacks(await next.press('columns'), ' checked')
      await next.press('votes', YES)
      assert.deepEqual(await next.take(), ['Pia May Rook 15', 'Quin Sala 20', 'Rae Jo Tull 40'])
    }))

  it('reads a voter file of Belenios without logins', () =>
    withClerk(async ({ upload, answer, take }) => {
      await upload('pia@club.example,,12\nquin@club.example\n')
      await answer({}, YES)
      assert.deepEqual(await take(), ['pia@club.example 12', 'quin@club.example 1'])
    }))

  it('shows namesakes with their flats, and imports both', () =>
    withClerk(async ({ upload, press, answer, take }) => {
      await upload('Name,Flat\nJohn Smith,1A\nJohn Smith,7B\nMary Jones,2A\n')
      assertShows(await answer(), 'John Smith · 1A', 'John Smith · 7B', texts.columns.byAddress)
      assertShows(await press('by-address'), texts.columns.firstAddress, [
        texts.columns.meanings.apartment,
        '1A',
      ])
      assert.deepEqual(await take(), ['John Smith 1', 'John Smith 1', 'Mary Jones 1'])
    }))

  it('offers to tell namesakes apart by their addresses, which other voters may share', () =>
    withClerk(async ({ folder, upload, press, answer, take }, scene) => {
      const list =
        'Name,Street,Town\nEva Roth,Oak St 4,Linden\nEva Roth,Ash St 9,Linden\nBo Roth,Ash St 9,Linden\n'
      await upload(list.replace('Oak St 4', 'ash st 9'))
      assertLacks(await answer(), 'by-address')
      await upload(list)
      assertShows(
        await answer(),
        'Oak St 4',
        'Ash St 9',
        texts.columns.byAddress,
        texts.columns.skipLine({ line: 3 }),
      )
      assert.doesNotMatch(await press('by-address'), /same number/)
      assert.deepEqual(await take(), ['Eva Roth 1', 'Eva Roth 1', 'Bo Roth 1'])
      const station = await openPolling(scene, folder.uuid)
      await station.upload('Name,Street,Town\nEva Roth,Ash St 9,Linden\n', 'paper')
      const ticked = await station.press('take')
      assertShows(ticked, 'Eva Roth', 'Ash St 9')
      assertLacks(ticked, 'Oak St', 'Bo Roth')
    }))

  it('leaves out or keeps any line', () =>
    withClerk(async ({ upload, press, answer, take }) => {
      await upload('Name\nAl\nBo\nCy\nDi\nAl\nEd\nFay\nGus\nHal\nTotal\n')
      assertShows(await press('columns', { lines: '5, 99' }), texts.columns.noLine({ line: 99 }))
      assertShows(
        await press('columns', { lines: '5', 'line-11': 'skip' }),
        '"skip-5" value="yes" checked',
        '"skip-6"',
      )
      assertShows(
        await answer({ 'skip-11': undefined }),
        officeTexts.lists.faults.twice(),
        texts.columns.skipLine({ line: 6 }),
      )
      await press('skip')
      assert.equal((await take()).join().replaceAll(' 1', ''), 'Al,Bo,Cy,Ed,Fay,Gus,Hal,Total')
      await upload('Al\nBo\n')
      assertShows(await press('columns', { 'skip-1': 'yes', 'skip-2': 'yes' }), texts.columns.noVoter)
    }))

  it('asks for sheet, spelling, separator, heading and decimal sign if the file leaves them open', () =>
    withClerk(async ({ upload, press, answer, take }) => {
      assertLacks(await upload('Name;Votes\nPia;1.250\nQuin;2\n'), 'value="read"')
      assert.match(await answer({}, YES), /What is &quot;1.250/)
      await press('decimals', { decimalSign: ',' })
      assert.deepEqual(await take(), ['Pia 1250', 'Quin 2'])
      const sheets = ['Ada', 'Cy'].map((name) => ({ name, rows: [['Name'], [name]] }))
      assertShows(await upload(anXlsx(sheets)), texts.columns.questions.sheet)
      assertShows(await press('read'), texts.columns.choose)
      await press('read', { sheet: 'Cy' })
      await answer()
      assert.deepEqual(await take(), ['Cy 1'])
      assertShows(await upload(Buffer.from('name\nBj\u00f8rn\n', 'latin1')), texts.columns.questions.encoding)
      await press('read', { encoding: 'windows-1250' })
      await answer()
      assert.deepEqual(await take(), ['Bjřrn 1'])
      assertShows(await upload('Xa,Xb\nRook,Pia\nSala,Quin\n'), texts.columns.questions.separator)
      await press('read', { separator: 'comma' })
      assertShows(await press('columns', { headingRow: '2' }), 'A</span> <bdi>Rook')
      assertShows(await press('add-meaning', { 'column-0-0': 'family', 'column-1-0': 'given' }), 'column-0-1')
      assertShows(await answer({ 'column-0-1': 'id' }), ['Quin Sala', 'Sala'])
    }))

  it('reads a station’s list like the election’s, or by the columns that the clerk chooses', () =>
    withClerk(async (clerk, scene) => {
      await clerk.upload('Xa;Xb;Xc\nRook;Pia;7\nSala;Quin;9\n')
      await clerk.answer({ headingRow: '1', 'column-0-0': 'family', 'column-1-0': 'given' })
      await clerk.take()
      const { upload, press } = await openPolling(scene, clerk.folder.uuid)
      assertShows(await upload('Xa;Xb;Xc\nRook;Pia;7\n', 'paper'), [texts.paper.matched, 1, 'Pia Rook'])
      assertShows(await upload('Name;Votes;Xz\nSala;paper;Quin\n', 'paper'), texts.columns.title)
      await press('columns', { 'column-0-0': 'family', 'column-2-0': 'given' })
      await press('all-rows')
      assertShows(await press('take'), texts.paper.waiting({ count: 1 }))
      assertShows(await upload('Name;Votes;Xz\nRook;paper;Pia\n', 'paper'), texts.columns.rowsTitle)
      assertShows(await press('all-rows'), [texts.paper.matched, 1, 'Pia Rook'])
    }))

  it('takes the lines that a column selects, and asks about such a column before it ticks voters off', () =>
    withClerk(async (clerk, scene) => {
      const list = 'Name;Status\nPia Rook;Active\nRex Tam;Deceased\nQuin Sala;Active\n'
      await clerk.upload(list)
      assertShows(await clerk.answer(), officeTexts.mapping.unusedValues())
      await clerk.press('to-rows')
      await clerk.press('rows', { 'value-1-0': 'yes' })
      assert.deepEqual(await clerk.take(), ['Pia Rook 1', 'Quin Sala 1'])
      await clerk.upload(`${list}Sam Uhl;Removed\n`)
      assert.match(await clerk.answer(), /Left out: .*Removed/)
      assert.deepEqual(await clerk.take(), ['Pia Rook 1', 'Quin Sala 1'])
      const { upload, press } = await openPolling(scene, clerk.folder.uuid)
      await upload('Name;Box;Voted\nPia Rook;East;no\nQuin Sala;East;yes\nRex Tam;West;yes\n', 'paper')
      const again = await press('rows', { 'value-1-0': 'yes' })
      assertShows(again, texts.columns.rowsTitle, officeTexts.mapping.unusedValues())
      assertLacks(again, 'value="take"')
      assertShows(await press('rows', { 'value-1-0': 'yes', settled: 'yes' }), [texts.paper.matched, 2])
      await upload('Name;Box;Ballot\nPia Rook;East;Out\nQuin Sala;East;Back\nRex Tam;West;Back\n', 'paper')
      assertShows(
        await press('rows', { 'value-1-0': 'yes' }),
        officeTexts.mapping.unusedValues(),
        fieldNamed('settled'),
      )
      assertShows(
        await press('rows', { 'value-1-0': '', 'value-2-1': 'yes', settled: 'yes' }),
        [texts.paper.matched, 1, 'Quin Sala'],
        'value="take"',
      )
      const timed = await upload('Name;Came at\nPia Rook;9:41\nQuin Sala;-\nRex Tam;9:52\n', 'paper')
      assertShows(timed, texts.columns.rowsTitle, [texts.columns.filledCell, '(2)'])
      assert.match(
        await press('rows', { 'value-1-0': 'yes' }),
        /filled cell \(2\).*Left out: .*-.* \(1\).*value="take"/s,
      )
      const asked = await upload('Name;Voted on paper\nPia Rook;no\nSala, Quin;yes\n', 'paper')
      assertShows(asked, texts.columns.rowsTitle)
      assertLacks(asked, 'value="take"', ' checked')
      assertShows(await press('rows'), texts.columns.oneColumn)
      assertShows(await press('all-rows'), [texts.paper.matched, 2])
      await press('to-rows')
      assertShows(await press('rows', { 'value-1-1': 'yes' }), [texts.paper.matched, 1, 'Quin Sala'])
      assertShows(await press('take'), texts.paper.waiting({ count: 1 }))
    }))

  it('keeps the reading of a list without a mapping, also for its stations', () =>
    withClerk(async ({ folder }, scene) => {
      await scene.browser.post('unlock', { passphrase: PASSPHRASE })
      const file = await storeList(
        folder,
        '',
        Buffer.from('Nombre;Primer apellido;Xc\nPía;Roca;a\nQuino;Sala;b\n'),
      )
      await folder.progress.change((progress) => ({ ...progress, voters: { file, options: {}, voters: 2 } }))
      const { upload } = await openPolling(scene, folder.uuid)
      assertShows(await upload('Nombre;Primer apellido\nPía;Roca\n', 'paper'), [
        texts.paper.matched,
        1,
        'Pía',
      ])
    }))

  it('names the column for ballot papers, and is inherited by the copy of one paper', () =>
    withPapers(
      async (scene) => {
        const { upload, answer, take, folder } = await clerkAt(scene, scene.id)
        await upload('Name;Xb;Xc;Xd;Votes\nAda;1;Hill 3;k7;1,5\nAda;2;Quay 4;k8;2\n')
        await answer({ 'column-1-0': 'papers', 'column-2-0': 'line', 'column-3-0': 'id' }, YES)
        await take()
        const parts = []
        for (const record of scene.records().slice(1)) {
          const part = await inheritedVoters(folder, await folder.progress.read(), membershipOf(record))
          const { voters, address } = await loadVoters(folder, part!.voters)
          assert.deepEqual(address, { line: ['Xc'] })
          parts.push(...voters.map(({ id, weight, typedWeight }) => [id, weight, typedWeight]))
        }
        assert.deepEqual(parts, [
          ['k7', 15n, '1.5'],
          ['k8', 2n, undefined],
        ])
      },
      { weightScale: 10 },
    ))
})

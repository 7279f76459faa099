/** The desk's practice through its forms: its separation from real networks, restarts, and own elections. */

import assert from 'node:assert/strict'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startDesk } from '../../apps/desk/server.ts'
import { DeskFolder } from '../../apps/desk/store/folder.ts'
import { saveOfficeKey } from '../../apps/office/founding/officer-keys.ts'
import { readSite } from '../../apps/office/network/site.ts'
import { Voter } from '../../client/programs.ts'
import { toHex, utf8 } from '../../core/base/bytes.ts'
import { networkIdOf } from '../../core/ledger/genesis.ts'
import { loadKey } from '../../node/keys/files/key-files.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { close, openDesk } from '../support/browser/clerk.ts'
import { aBrowser, type DeskBrowser } from '../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields } from '../support/desk/desk-drafts.ts'
import { previewList } from '../support/desk/lists.ts'
import { settingsOf } from '../support/desk/mail-desk.ts'
import { aMailServer } from '../support/office/mail-server.ts'
import { requireBuild } from '../support/processes/processes.ts'

function inPractice(browser: DeskBrowser): DeskBrowser {
  return {
    ...browser,
    open: (page) => browser.open(`practice/${page}`),
    send: (page, fields) => browser.send(`practice/${page}`, fields),
  }
}

async function assertSeparate(real: DeskBrowser, path: string): Promise<void> {
  for (const page of ['key', 'key-file', 'card', 'backup', 'invitation', 'reply', 'reply-file'])
    assert.equal((await inPractice(real).open(page)).status, 404, page)
  const key = await loadKey(join(path, 'keys/registrar/registrar.key'), 'registrar')
  await assert.rejects(
    saveOfficeKey(join(path, 'copy.key'), key, { office: 'registrar', name: 'Ada' }),
    /only for practice/,
  )
  await assert.rejects(startDesk({ folder: path }), { code: 'not-a-desk' })
  const { peers } = await (await DeskFolder.open(path)).settings.read()
  const address = new URL(peers[0]!).host
  assert.match(address, /^127\.0\.0\.1:/)
  const { genesis } = await readSite(address, new AbortController().signal)
  assert.match(
    (await real.send('network', { address, id: toHex(networkIdOf(genesis)) })).text,
    /This is a practice network/,
  )
  const unmarked = utf8(Buffer.from(genesis).toString().replace('"practice": true,', ''))
  const voter = await Voter.open({ genesis: unmarked, peers })
  await assert.rejects(voter.elections().finally(() => voter.close()))
}

async function prepareOwnElection(desk: DeskBrowser): Promise<void> {
  const election = await aDraftAtTheDesk(desk)
  const checking = await desk.open(`publish?election=${election}`)
  assert.doesNotMatch(checking.text, /type="password"/)
  assert.match(checking.text, /bridge&gt; \(Practice\)/)
  await desk.sign(checking, '')
  const list = (await desk.open('sample-voters')).bytes
  const offered = await previewList(desk, { election, list })
  await desk.send('voters', { ...formFields(offered.text), does: 'take' })
  const codes = formFields((await desk.open(`codes?election=${election}`)).text)
  assert.match((await desk.send('codes', codes)).text, /You have signed the list(?!.*other registrars)/s)
}

async function assertMarkedMails(desk: DeskBrowser, election: string): Promise<void> {
  const server = await aMailServer()
  try {
    await desk.send('mail-server', { ...settingsOf(server), election })
    const mailing = { election, mailing: 'reminder' }
    const shown = await desk.send('mailing', { ...mailing, does: 'text', subject: 'Vote', text: 'Please' })
    await desk.send('mailing', { ...mailing, does: 'send', seen: formFields(shown.text).seen ?? '' })
    assert.match(server.mails.at(-1)!.source, /Subject: \[Practice\] Vote.*not a real election/s)
  } finally {
    await server.stop()
  }
}

describe("the desk's practice", () => {
  before(requireBuild)

  it('stays apart from the real desk, survives a kill, holds own elections, and is deleted', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'practice')
      let { url, desk } = await openDesk(directory)
      const restart = async (): Promise<DeskBrowser> => {
        await close(desk, 'SIGKILL')
        ;({ url, desk } = await openDesk(directory))
        return aBrowser(url)
      }
      try {
        let real = await aBrowser(url)
        const before = readdirSync(directory)
        const { election = '' } = formFields((await real.send('try', {})).text)
        await assertSeparate(real, path)

        real = await restart()
        assert.match((await real.send('try', {})).text, /People who have voted: 20/)
        const practice = inPractice(real)
        await prepareOwnElection(practice)
        await assertMarkedMails(practice, election)
        assert.match((await practice.send('overview', { election, does: 'close' })).text, /See the result/)
        await practice.send('result', { election, does: 'recount' })
        const report = await practice.open(`kept?election=${election}&file=report.html`)
        assert.match(report.text, /<strong>Practice: this is not a real election/)

        real = await restart()
        writeFileSync(join(path, 'data/chain'), 'damaged')
        assert.match((await real.open('practice/elections')).text, /The practice has stopped.*Start afresh/s)
        assert.match((await real.send('try', { does: 'delete' })).text, /Try it on this computer/)
        assert.deepEqual(readdirSync(directory), before)
      } finally {
        await close(desk)
      }
    }))

  it("neither uses nor deletes a person's own folder of that name", () =>
    inTemporaryDirectory(async (directory) => {
      const desk = await startDesk({ folder: directory })
      try {
        mkdirSync(join(directory, 'practice'))
        writeFileSync(join(directory, 'practice/notes'), 'mine')
        const browser = await aBrowser(desk.url)
        for (const does of ['', 'afresh', 'delete'])
          assert.match((await browser.send('try', { does })).text, /not-a-desk/)
        assert.deepEqual(readdirSync(join(directory, 'practice')), ['notes'])
      } finally {
        await desk.stop()
      }
    }))
})

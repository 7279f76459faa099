/** One desk for a folder, and its end by a button. */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { lockFileOf, takeLock } from '../../../apps/desk/instance-lock.ts'
import { BackgroundWork } from '../../../apps/desk/model/background-work.ts'
import { closePage } from '../../../apps/desk/pages/closing/page.ts'
import { formOf } from '../../../apps/desk/pages/forms.ts'
import type { DeskPageRequest, PageResponse } from '../../../apps/desk/pages/page.ts'
import { startDesk } from '../../../apps/desk/server.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aBrowser, requestPage } from '../../support/desk/desk.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe('a desk', () => {
  it('is open once for a folder, however many are started at the same moment', () =>
    inTemporaryDirectory(async (directory) => {
      const folder = join(directory, 'desk')
      const desks = await Promise.all(Array.from({ length: 5 }, () => startDesk({ folder })))
      const [own, ...more] = desks.filter(({ isOther }) => !isOther)
      assert.deepEqual([new Set(desks.map(({ url }) => url)).size, more.length], [1, 0])
      for (const other of desks.filter(({ isOther }) => isOther)) await other.stop()
      assert.equal((await requestPage(own!.url)).status, 200, 'the others did not close it')
      const door = readFileSync(lockFileOf(folder), 'utf8')
      assert.ok(door.includes(`url=${own!.url}"`))
      if (process.platform !== 'win32') assert.equal(statSync(lockFileOf(folder)).mode & 0o077, 0)
      await own!.stop()
      assert.ok(!existsSync(lockFileOf(folder)))
    }))

  it('leads to the open desk if both are given one port, and refuses that port for another folder', () =>
    inTemporaryDirectory(async (directory) => {
      const [folder, port] = [join(directory, 'desk'), await reservePorts(1)]
      const desks = await Promise.all([startDesk({ folder, port }), startDesk({ folder, port })])
      try {
        assert.equal(desks[0].url, desks[1].url)
        assert.deepEqual(desks.map(({ isOther }) => isOther).sort(), [false, true])

        const other = join(directory, 'other')
        await assert.rejects(startDesk({ folder: other, port }), { code: 'address-in-use' })
        assert.ok(!existsSync(lockFileOf(other)))
      } finally {
        for (const desk of desks) await desk.stop()
      }
    }))

  it('leaves the folder to another computer, whose desk it cannot ask, until the named file is deleted', () =>
    inTemporaryDirectory(async (folder) => {
      const [first, file] = [await startDesk({ folder }), lockFileOf(folder)]
      const page = readFileSync(file, 'utf8').replace(
        `"computer" content="${hostname()}"`,
        '"computer" content="room-12"',
      )
      writeFileSync(file, page)
      const renamed = await startDesk({ folder })
      await first.stop()
      assert.equal(renamed.url, first.url, 'a desk that answers is on this computer, whatever its name was')

      writeFileSync(file, page)
      const refusal = await startDesk({ folder }).then(
        (desk) => desk.stop(),
        (error) => error,
      )
      assert.equal(refusal?.code, 'desk-in-use')
      assert.ok(refusal.message.includes('"room-12"') && refusal.message.endsWith(file), refusal.message)
      assert.equal(readFileSync(file, 'utf8'), page)

      rmSync(file)
      const second = await startDesk({ folder })
      await second.stop()
      assert.equal(second.isOther, false)
    }))

  it('opens although a killed one has left its page, and another program has the port now', () =>
    inTemporaryDirectory(async (directory) => {
      const folder = join(directory, 'desk')
      await (await startDesk({ folder })).stop()
      const server = createServer((_, response) => void response.end('another program'))
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      const { port } = server.address() as AddressInfo
      for (const left of [`<a href="http://127.0.0.1:${port}/?key=abc">`, '']) {
        writeFileSync(lockFileOf(folder), left)
        const desk = await startDesk({ folder })
        assert.equal(desk.isOther, false)
        await desk.stop()
      }
      server.closeAllConnections()
      server.close()
    }))

  it('leaves the folder to a desk that is too busy to answer, but only while its process exists', () =>
    inTemporaryDirectory(async (folder) => {
      const silent = createServer(() => {})
      await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve))
      const address = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`
      const [busy, own] = [`${address}/?key=busy`, `${address}/?key=own`]
      await takeLock(folder, async () => busy, TEXTS)
      assert.equal(await takeLock(folder, async () => own, TEXTS, 10), busy)

      // No system gives a process this id.
      const page = readFileSync(lockFileOf(folder), 'utf8').replace(`"${process.pid}"`, `"${2 ** 31 - 1}"`)
      writeFileSync(lockFileOf(folder), page)
      assert.equal(await takeLock(folder, async () => own, TEXTS, 10), own)
      silent.closeAllConnections()
      silent.close()
    }))

  it('ends by the button below its pages, and leaves a page that says so', () =>
    inTemporaryDirectory(async (directory) => {
      const desk = await startDesk({ folder: join(directory, 'desk') })
      const browser = await aBrowser(desk.url)
      assertShows(await browser.open('network'), 'action="close"')
      const last = await browser.send('close', {})
      assertShows(last, texts.closing.closed)
      assertLacks(last, '<link rel="stylesheet"', '<script')
      await desk.closed
      await desk.stop()
      await assert.rejects(requestPage(desk.url), { code: /^ECONN/ })
    }))

  it('asks before it stops work that goes on', async () => {
    const work = new BackgroundWork()
    await work.begin('codes', () => new Promise(() => {}))
    const closings: string[] = []
    const press = (does: string): Promise<PageResponse> => {
      const data = new FormData()
      data.set('does', does)
      const visit = { texts: TEXTS, work, close: () => closings.push(does) }
      return closePage.submit!(visit as unknown as DeskPageRequest, formOf(data))
    }
    const question = await press('')
    assert.deepEqual(['title' in question && question.title, closings], ['The desk is still working', []])
    await press('anyway')
    assert.deepEqual(closings, ['anyway'])
  })
})

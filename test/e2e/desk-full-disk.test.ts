/**
 * A desk whose disk is full in each step: it says so in words, leaves nothing half written, and goes on when
 * there is room.
 */
import { strict as assert } from 'node:assert'
import { readdir } from 'node:fs/promises'
import { atADesk, type DeskBrowser, type DeskReply } from '../support/desk/desk.ts'
import { aMortalDesk } from '../support/desk/mortal-desk.ts'
import { shows } from '../support/desk/shows.ts'
import { texts } from '../support/desk/texts.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { LINUX, program, skipWithout } from '../support/programs/needs.ts'
import { aFullDisk } from '../support/storage/full-disk.ts'
import { prepare, STEPS } from './desk-steps.ts'

/** Ends a step at the first page that says that there is no room. */
class NoRoom extends Error {}

function careful({ open, send, ...browser }: DeskBrowser): DeskBrowser {
  const checked = (reply: DeskReply): DeskReply => {
    if ([texts.advice['check-disk'], texts.errors['file-unwritable']].some((text) => shows(reply, text)))
      throw new NoRoom()
    return reply
  }
  return {
    ...browser,
    open: async (page) => checked(await open(page)),
    send: async (page, fields) => checked(await send(page, fields)),
  }
}

/** Files that were not finished. */
async function leftIn(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder, { recursive: true })
  return names.filter((name) => /(?:^|\/)\.[0-9a-f-]{36}$|\.new-/.test(name))
}

describe('a desk whose disk is full', () => {
  before(function () {
    requireBuild()
    skipWithout(this, LINUX, program('prlimit'))
  })

  it('says so in every step, leaves nothing half written, and goes on when there is room', () => {
    const desk = aMortalDesk()
    return atADesk(
      async (given) => {
        const browser = await given.restart()
        const scene = await prepare(given, browser)
        const disk = await aFullDisk(scene.folder, desk.pid)
        if (disk.kind === 'limit on files')
          process.stdout.write('      (this user may not mount a file system: files have a limit instead)\n')
        try {
          for (const step of STEPS) {
            await disk.fill()
            const acts = step.act(careful(browser), scene)
            if (step.makesRoom === true && disk.kind === 'file system') await acts
            else await assert.rejects(acts, NoRoom, step.name)
            assert.deepEqual(await leftIn(scene.folder), [], step.name)
            await disk.empty()
            await step.check(scene, await step.act(browser, scene))
          }
        } finally {
          await disk.close()
        }
      },
      { registrar: 'registrar 2', start: desk.start },
    )
  })
})

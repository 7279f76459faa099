import { strict as assert } from 'node:assert'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { dataPaths } from '../../../node/home/home.ts'
import { withKeyFilesLock } from '../../../node/home/key-lock.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { ROOT } from '../../support/source/source-files.ts'

const BUNDLER = new URL('../../../scripts/import-bundled.js', import.meta.url)
const PROGRAM = new URL('../../support/office/changing-process.ts', import.meta.url)
/** One bundle starts much sooner than the hundreds of modules in it. */
const START = `import(${JSON.stringify(BUNDLER)}).then((one) => one.importBundled(${JSON.stringify(PROGRAM)}))`

/** Starts a process that adds its name to a list, and waits until it is ready. */
async function aChanger(path: string, name: string, count: number) {
  const child = spawn(process.execPath, ['-e', START, PROGRAM.href, path, name, `${count}`], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  assert.equal((await lines.next()).value, 'ready')
  return {
    hold: async () => {
      child.stdin.write('h')
      assert.equal((await lines.next()).value, 'holding')
    },
    finish: async () => {
      child.stdin.end('a')
      assert.deepEqual(await ended, [0, null])
    },
    kill: async () => {
      child.kill('SIGKILL')
      await ended
    },
  }
}

const namesIn = (path: string): string[] => JSON.parse(readFileSync(path, 'utf8')).names

describe('a file that several processes change', () => {
  it('keeps all changes of those that find the claim of a killed one, and nothing else stays', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'list.json')
      const names = ['Ada', 'Ben', 'Cy']
      const killed = await aChanger(path, 'killed', 1)
      const others = await Promise.all(names.map((name) => aChanger(path, name, 20)))
      await killed.hold()
      await killed.kill()

      await Promise.all(others.map((one) => one.finish()))

      assert.deepEqual(
        namesIn(path).sort(),
        names.flatMap((name) => Array(20).fill(name)),
      )
      assert.deepEqual(readdirSync(directory), ['list.json'])
    }))

  it('keeps both changes if a process stands still for so long that another takes it for dead', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'list.json')
      const [slow, quick] = await Promise.all([aChanger(path, 'slow', 1), aChanger(path, 'quick', 1)])
      await slow.hold()

      await quick.finish()
      await slow.finish()

      assert.deepEqual(namesIn(path), ['quick', 'slow'])
    }))
})

describe('the lock of a home’s keys', () => {
  it('still keeps other processes out after it has refused a task of its own process', () =>
    inTemporaryDirectory(async (home) => {
      const script = `new (require('classic-level').ClassicLevel)(process.argv[1]).open().then(
        () => console.log('open'), (error) => console.log(error.cause.code))`
      const tryElsewhere = (): string =>
        spawnSync(process.execPath, ['-e', script, dataPaths(home).keyLock], { cwd: ROOT, encoding: 'utf8' })
          .stdout

      await withKeyFilesLock(home, async () => {
        await assert.rejects(
          withKeyFilesLock(home, async () => {}),
          { code: 'home-in-use' },
        )
        assert.equal(tryElsewhere(), 'LEVEL_LOCKED\n')
      })
      assert.equal(await withKeyFilesLock(home, async () => 'again'), 'again')
    }))
})

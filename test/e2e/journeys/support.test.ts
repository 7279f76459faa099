import { strict as assert } from 'node:assert'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { withComputer } from '../../support/journeys/computer.ts'
import { commandIn } from '../../support/journeys/manual.ts'
import { filesBelow, ROOT } from '../../support/source/source-files.ts'

describe('journeys', () => {
  it('import nothing from the source, except through the colleague', async () => {
    const { metafile } = await build({
      absWorkingDir: ROOT,
      entryPoints: filesBelow('test/e2e/journeys').filter((path) => path.endsWith('.ts')),
      bundle: true,
      packages: 'external',
      external: ['*/colleague.ts'],
      format: 'esm',
      outdir: join(ROOT, 'unwritten'),
      write: false,
      metafile: true,
    })
    assert.deepEqual(
      Object.keys(metafile.inputs).filter((path) => !path.startsWith('test/')),
      [],
    )
  })

  it('run as an ordinary user at a terminal, fail with its screen, and leave no process behind', async function () {
    let pid: string | undefined
    await withComputer(this, async (computer) => {
      const terminal = await computer.terminal('a folder')
      assert.match(await terminal.run('id -u\nstty \\\n  size'), /^[1-9]\d*\n24 80$/)
      assert.equal(await terminal.run('read -p "Name? " a; echo "$a"', ['Name?', 'Bo']), 'Name? Bo\nBo')
      await terminal.run(`echo short; echo ${'word '.repeat(20)}`)
      assert.deepEqual([terminal.rows.length, terminal.cutLines.length], [3, 1])
      await assert.rejects(terminal.run('echo Pool ($5)'), /syntax error/)
      terminal.type(commandIn('docs/guides/auditors.md', 'psephos verify'))
      await assert.rejects(terminal.sees('psephos verify --'), /error: .*\[exit code [12]\]/s)
      terminal.type(`sh -c 'trap "" HUP; echo "pid $$."; exec sleep 1000'`)
      pid = (await terminal.sees(/pid (\d+)\./))[1]
      await assert.rejects((await computer.terminal()).run("echo O'Neil"), /incomplete/)
    })
    assert.ok(!existsSync(`/proc/${pid}`) || readFileSync(`/proc/${pid}/cmdline`, 'utf8') === '')
  })
})

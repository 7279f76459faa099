import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { JourneyTerminal } from '../../support/journeys/terminal.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { LINUX, program, skipWithout } from '../../support/programs/needs.ts'

/** The keys that a user presses after `psephos`, and the arguments that result. */
const COMPLETED: Readonly<Record<string, string>> = {
  'ele\tres\tID --wa\t': 'election|result|ID|--wait',
  '--js\tgov\tpro\tupg\t--pro\t6': '--json|governance|propose|upgrade|--protocol|6',
  'help ro\tpub\t': 'help|roll|publish',
  'completion z\t': 'completion|zsh',
  'keys create --office reg\t': 'keys|create|--office|registrar',
  'keys create --office=reg\t': 'keys|create|--office=registrar',
  'roll publish ID my\t--key to\t.\t': 'roll|publish|ID|my roll.json|--key|town.key',
  'status --home to\t': 'status|--home|town/',
  'status --home=to\t': 'status|--home=town/',
  'verify --peer https://a.example:443/ --thr\t2': 'verify|--peer|https://a.example:443/|--threads|2',
  'keys create --name my\t': 'keys|create|--name|my',
  'start --stop-w\t': 'start|--stop-w',
}

describe('the Tab key', () => {
  it('completes commands, options, choices and paths in bash, but no texts or hidden options', function () {
    skipWithout(this, LINUX, program('bash'), program('script'))
    return inTemporaryDirectory(async (cwd) => {
      writeFileSync(join(cwd, 'script.bash'), (await runCommand(['completion', 'bash'])).stdout)
      for (const file of ['my roll.json', 'town.key']) writeFileSync(join(cwd, file), '')
      mkdirSync(join(cwd, 'town'))

      const terminal = new JourneyTerminal({ cwd, env: { PATH: process.env.PATH } })
      try {
        await terminal.ends()
        await terminal.run(`source script.bash; psephos() { local IFS='|'; echo "$*"; }`)
        for (const [keys, args] of Object.entries(COMPLETED)) {
          terminal.enter(`psephos ${keys}`)
          assert.equal((await terminal.ends()).trim(), args)
        }
      } finally {
        await terminal.close()
      }
    })
  })
})

/**
 * `psephos enrolment`, from the server's key to the roll, with three servers, a real identity provider and a
 * network of one peer.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import iconv from 'iconv-lite'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { inLogInTown, LOG_IN_ELECTION } from '../../support/enrolment/log-in-town.ts'
import { runCommand } from '../../support/processes/command-line.ts'

async function makeLetters(voters: string, out: string): Promise<void> {
  const run = await runCommand([
    'credentials',
    'generate',
    '--voters',
    voters,
    '--election',
    LOG_IN_ELECTION,
    '--out',
    out,
  ])
  assert.equal(run.exitCode, 0, run.stderr)
}

describe('psephos enrolment', () => {
  it('makes the same roll at each registrar, although one server dropped entries and one died', () =>
    inLogInTown(async ({ path, network, enrolment, open, enrol }) => {
      for (const number of [1, 2, 3]) {
        const files = ['--key', path(`registrar-${number}.key`), '--out', path(`desk-${number}.key`)]
        await enrolment('key', LOG_IN_ELECTION, ...files, ...network)
      }
      const check = await enrolment('check', '--config', path('desk-1.yaml'))
      assertShows(check.stdout, '5 voters')
      await open([1, 2, 3], async () => {
        assert.deepEqual(await enrol('Ada Nguyen', [1, 2, 3]), [200, 200, 200])
        assert.deepEqual(await enrol('Bo Lund', [1]), [200])
      })
      // The third server is dead from now on.
      await open([1, 2], async () => {
        assert.deepEqual(await enrol('Cy Ortiz', [1, 2]), [200, 200])
        const status = await enrolment(
          'status',
          '--config',
          path('desk-1.yaml'),
          '--missing',
          path('remind.csv'),
        )
        assertShows(status.stdout, '3 of 5')
        assertShows(readFileSync(path('remind.csv'), 'utf8'), '"Di Okafor",,di@athens.example "Ed Sato"')
      })
      for (const number of [1, 2])
        await enrolment(
          'export',
          '--config',
          path(`desk-${number}.yaml`),
          '--out',
          path(`${number}.evidence`),
        )
      const roll = async (files: readonly string[], out: string): Promise<string> => {
        const options = ['--voters', path('voters.csv'), '--out', path(out), '--json']
        const { stdout } = await enrolment('roll', ...files.map(path), ...options)
        assert.deepEqual(JSON.parse(stdout).faults, [
          {
            code: 'entries-missing',
            desk: 'registrar 2',
            people: ['Bo Lund'],
            detail: JSON.parse(stdout).faults[0].detail,
          },
        ])
        return readFileSync(path(`${out}/roll.json`), 'utf8')
      }
      const first = await roll(['1.evidence', '2.evidence'], 'roll-1')
      assert.equal(await roll(['2.evidence', '1.evidence'], 'roll-2'), first)
      assert.equal(JSON.parse(first).length, 3)
      assertShows(readFileSync(path('roll-1/register.csv'), 'utf8'), '"Ada Nguyen",', ',,ad@athens.example')
      await makeLetters(path('roll-1/missing.csv'), path('letters'))
      const all = ['--letters', path('letters'), '--voters', path('voters.csv'), '--out', path('roll-3')]
      const whole = await enrolment('roll', path('1.evidence'), path('2.evidence'), ...all)
      assertShows(whole.stdout, '3 of 5')
      assert.equal(JSON.parse(readFileSync(path('roll-3/roll.json'), 'utf8')).length, 5)
      await makeLetters(path('voters.csv'), path('too-many'))
      const twice = ['--letters', path('too-many'), '--voters', path('voters.csv'), '--out', path('roll-4')]
      const refused = await runCommand(['enrolment', 'roll', path('1.evidence'), ...twice])
      assertFails(refused, 'letters-invalid', 'Ada Nguyen', 'Bo Lund', 'Cy Ortiz')
      // Without --yes, the entries stay.
      await runCommand(['enrolment', 'forget', '--config', path('desk-1.yaml')])
      await enrolment('status', '--config', path('desk-1.yaml'))
      await enrolment('forget', '--config', path('desk-1.yaml'), '--yes')
      const gone = await runCommand(['enrolment', 'status', '--config', path('desk-1.yaml')])
      assertFails(gone, 'no-entries')
    }))

  it('finds a wrong secret, and providers and settings that cannot work', () =>
    inLogInTown(async ({ path, network, enrolment }) => {
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      const settings = readFileSync(path('desk-1.yaml'), 'utf8')
      writeFileSync(path('secret'), 'expired')
      for (const [written, expected] of [
        ['secretFile: secret', 'PROBLEM provider:'],
        ['kind: google', ['Google', 'provider.acceptsSessions']],
        ['kind: franceconnect', 'provider.acceptsSessions'],
        ['secretFile: secret, acceptsSessions: true', 'warning provider:'],
        ['secretFile: secret, authentication: private_key_jwt', ['PROBLEM files:', 'PEM']],
        ['omit: [pkce]', 'provider.secretFile'],
      ] as const) {
        writeFileSync(path('desk-1.yaml'), settings.replace('secretFile: secret', written))
        const run = await runCommand(['enrolment', 'check', '--config', path('desk-1.yaml')])
        assertShows(run.stdout + run.stderr, expected)
        assert.notEqual(run.exitCode, 0)
      }
    }))

  it('shows how names read in the code page that it has guessed', () =>
    inLogInTown(async ({ path, network, enrolment }) => {
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      const names = ['Анна Петрова', 'Иван Соколов', 'Мария Кузнецова', 'Сергей Смирнов', 'Ольга Новикова']
      const list = ['name,email', ...names.map((name, i) => `${name},${i}@x.example`)].join('\n')
      writeFileSync(path('voters.csv'), iconv.encode(list, 'windows-1251'))
      const { stdout } = await runCommand(['enrolment', 'check', '--config', path('desk-1.yaml')])
      assertShows(stdout, 'windows-1251', 'Анна Петрова', 'voters.encoding')
    }))

  it('names people whom no log-in finds, and what does not answer, before voters come', () =>
    inLogInTown(async ({ path, network, provider, enrolment }) => {
      const config = ['--config', path('desk-1.yaml')]
      renameSync(path('secret'), path('later'))
      const missing = await runCommand(['enrolment', 'check', ...config])
      renameSync(path('later'), path('secret'))
      assertShows(missing.stdout, 'PROBLEM files:', 'desk-1.key', path('secret'))
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      writeFileSync(path('voters.csv'), 'name,email\nAda,a@x.example\nBo,A@x.example\nCy,c@x.example\nDi,\n')
      const settings = readFileSync(path('desk-1.yaml'), 'utf8')
      writeFileSync(path('desk-1.yaml'), settings.replace(/^opens: .*/m, 'opens: 2000-01-01T00:00:00Z'))
      await provider.stop()
      const { exitCode, stdout, stderr } = await runCommand(['enrolment', 'check', ...config])
      await provider.restart()
      assert.equal(exitCode, 1)
      assertShows(stdout, 'warning voters: "Ada" and "Bo"')
      assertShows(stdout, 'warning voters: "Di"')
      assertShows(stdout, 'PROBLEM provider:')
      assertShows(stdout, 'warning network:')
      assertFails(stderr, 'check-failed')
    }))
})

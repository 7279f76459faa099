/**
 * `psephos enrolment`, from the server's key to the roll, with three servers, a real identity provider and a
 * network of one peer.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import iconv from 'iconv-lite'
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
      assert.match(check.stdout, /voters: .*5 voters/)
      assert.match(check.stdout, /provider: .* answers/)
      assert.doesNotMatch(check.stdout, /PROBLEM/)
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
        assert.match(status.stdout, /3 of 5 voters have enrolled/)
        assert.match(readFileSync(path('remind.csv'), 'utf8'), /"Di Okafor",,di@athens.example\n"Ed Sato"/)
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
      assert.match(
        readFileSync(path('roll-1/register.csv'), 'utf8'),
        /"Ada Nguyen",[0-9a-f]{64},,ad@athens.example/,
      )
      await makeLetters(path('roll-1/missing.csv'), path('letters'))
      const all = ['--letters', path('letters'), '--voters', path('voters.csv'), '--out', path('roll-3')]
      const whole = await enrolment('roll', path('1.evidence'), path('2.evidence'), ...all)
      assert.match(whole.stdout, /3 of 5 voters have enrolled.*\n2 others have a letter/)
      assert.equal(JSON.parse(readFileSync(path('roll-3/roll.json'), 'utf8')).length, 5)
      await makeLetters(path('voters.csv'), path('too-many'))
      const twice = ['--letters', path('too-many'), '--voters', path('voters.csv'), '--out', path('roll-4')]
      const refused = await runCommand(['enrolment', 'roll', path('1.evidence'), ...twice])
      assert.match(
        refused.stderr,
        /letters-invalid: Ada Nguyen, Bo Lund and Cy Ortiz got a letter and have also/,
      )
      const kept = await runCommand(['enrolment', 'forget', '--config', path('desk-1.yaml')])
      assert.match(kept.stdout, /Nothing was deleted/)
      await enrolment('forget', '--config', path('desk-1.yaml'), '--yes')
      const gone = await runCommand(['enrolment', 'status', '--config', path('desk-1.yaml')])
      assert.match(gone.stderr, /error: no-entries/)
    }))

  it('finds a wrong secret, and providers and settings that cannot work', () =>
    inLogInTown(async ({ path, network, enrolment }) => {
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      const settings = readFileSync(path('desk-1.yaml'), 'utf8')
      writeFileSync(path('secret'), 'expired')
      for (const [written, expected] of [
        ['secretFile: secret', /PROBLEM provider: .*the provider refuses this server/],
        ['kind: google', /Google cannot be asked for a new log-in.*set provider.acceptsSessions/],
        ['kind: franceconnect', /next user of that browser.*set provider.acceptsSessions/],
        ['secretFile: secret, acceptsSessions: true', /warning provider: .*next user of that browser/],
        ['secretFile: secret, authentication: private_key_jwt', /PROBLEM files: .*private key in PEM/],
        ['omit: [pkce]', /provider\.secretFile: is missing/],
      ] as const) {
        writeFileSync(path('desk-1.yaml'), settings.replace('secretFile: secret', written))
        const run = await runCommand(['enrolment', 'check', '--config', path('desk-1.yaml')])
        assert.match(run.stdout + run.stderr, expected)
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
      assert.match(stdout, /windows-1251, which reads "Анна Петрова".*voters\.encoding/)
    }))

  it('names people whom no log-in finds, and what does not answer, before voters come', () =>
    inLogInTown(async ({ path, network, provider, enrolment }) => {
      const config = ['--config', path('desk-1.yaml')]
      renameSync(path('secret'), path('later'))
      const missing = await runCommand(['enrolment', 'check', ...config])
      renameSync(path('later'), path('secret'))
      assert.match(
        missing.stdout,
        /PROBLEM files: no key can be read at .*desk-1\.key: make one .*\nPROBLEM files: no secret can be read at/,
      )
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      writeFileSync(path('voters.csv'), 'name,email\nAda,a@x.example\nBo,A@x.example\nCy,c@x.example\nDi,\n')
      const settings = readFileSync(path('desk-1.yaml'), 'utf8')
      writeFileSync(path('desk-1.yaml'), settings.replace(/^opens: .*/m, 'opens: 2000-01-01T00:00:00Z'))
      await provider.stop()
      const { exitCode, stdout, stderr } = await runCommand(['enrolment', 'check', ...config])
      await provider.restart()
      assert.equal(exitCode, 1)
      assert.match(
        stdout,
        /warning voters: "Ada" and "Bo" \(line 2 and 3\) have the same "email", so none of them/,
      )
      assert.match(stdout, /warning voters: "Di" \(line 5\): nothing in "email", so no log-in fits/)
      assert.match(stdout, /PROBLEM provider: the identity provider does not answer/)
      assert.match(stdout, /warning network: voters can get their keys more than a week before/)
      assert.match(stderr, /error: check-failed: one problem/)
    }))
})

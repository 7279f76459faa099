/** Ansible runs the playbook of `ops/ansible` against four hosts on the loopback interface, without systemd. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { isHomeWithoutGenesis } from '../../node/home/home.ts'
import { byDepth } from '../support/basics/depth.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { isAlive, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { LINUX, program, skipWithout } from '../support/programs/needs.ts'
import { ROOT } from '../support/source/source-files.ts'

const HOSTS = ['city', 'university', 'bar', 'paper']
const PATCHED = byDepth(HOSTS.slice(0, 2), HOSTS)

/** Runs the playbook, and returns how many tasks have changed something at each host. */
async function play(directory: string, ...options: readonly string[]): Promise<readonly number[]> {
  const env = {
    PATH: [join(directory, 'stand-ins'), join(ROOT, 'bin'), dirname(process.execPath), process.env.PATH].join(
      delimiter,
    ),
    HOME: directory,
    LANG: 'C.UTF-8',
    ANSIBLE_PIPELINING: '1',
    ANSIBLE_REMOTE_TEMP: join(directory, 'tmp'),
    NODE_OPTIONS: `--import=${new URL('../support/processes/cheap-scrypt.mjs', import.meta.url)}`,
  }
  // Ansible refuses the pipes of Node.js, which do not block.
  const command = [
    '-c',
    'ansible-playbook -i inventory.json "$0" "$@" </dev/null >log 2>&1',
    join(ROOT, 'ops/ansible/psephos.yml'),
    ...options,
  ]
  const failure = await promisify(execFile)('sh', command, { cwd: directory, env }).then(
    () => undefined,
    String,
  )
  const log = await readFile(join(directory, 'log'), 'utf8')
  assert.equal(failure, undefined, log)
  return HOSTS.map((host) => Number(new RegExp(`^${host} +: ok=\\d+ +changed=(\\d+)`, 'm').exec(log)?.[1]))
}

function anInventory(directory: string, port: number, check: string): object {
  const pages = HOSTS.map((_, i) => `127.0.0.1:${port + 4 + i}`)
  const host = (name: string, i: number): object => ({
    psephos_options: [
      ...['--name', `The ${name}`, '--network', 'Votes', '--domain', pages[i], '--port', `${port + i}`],
      ...'--notice 2 --tls none --service background --backup none'.split(' '),
    ],
    psephos_home: join(directory, name),
    psephos_inbox: join(directory, `${name}-inbox`),
    psephos_has_updates: `${PATCHED.includes(name)} && ! grep -s ^${name} ${directory}/patched`,
    // Notes how many nodes run meanwhile.
    psephos_patch: `echo ${name} $(curl -sI ${pages.join(' ')} | grep -c ^HTTP) >> ${directory}/patched`,
  })
  const vars = {
    ansible_connection: 'local',
    ansible_python_interpreter: '/usr/bin/python3',
    psephos_founders: 4,
    psephos_clerk: { file: 'clerk.card.json', check },
    psephos_stop:
      'pid=$(cat {{ home }}/node.pid); kill $pid; while grep -qs "^State:.[^Z]" /proc/$pid/status; do sleep 0.1; done',
  }
  return { validators: { vars, hosts: Object.fromEntries(HOSTS.map((name, i) => [name, host(name, i)])) } }
}

describe('the playbook for Ansible', () => {
  before(requireBuild)

  it('passes texts as they were typed, refuses numbers, and fails while a reboot is due', function () {
    skipWithout(this, LINUX, program('ansible-playbook'))
    return inTemporaryDirectory(async (directory) => {
      const plan = JSON.stringify({ needsRestart: true, changes: [] })
      const standIn = `#!/bin/sh\nprintf '[%s]' "$@" >> ${directory}/calls\necho '${plan}'`
      await mkdir(join(directory, 'stand-ins'))
      for (const name of ['psephos', 'systemctl', 'apt-get', 'find'])
        await writeFile(join(directory, 'stand-ins', name), standIn, { mode: 0o755 })
      const patch = async (...options: readonly unknown[]): Promise<unknown> => {
        const city = {
          ansible_connection: 'local',
          ansible_python_interpreter: '/usr/bin/python3',
          psephos_options: options,
          psephos_home: '/srv/town hall/',
          psephos_accepts_outage: 'false',
        }
        await writeFile(
          join(directory, 'inventory.json'),
          JSON.stringify({ validators: { hosts: { city } } }),
        )
        return play(directory, '--tags', 'patch')
      }

      await assert.rejects(patch('--telephone', 0o301234567), /in quotes/)
      await assert.rejects(patch('--name', "~ Ada's $HOME"), /need a reboot/)
      const calls = await readFile(join(directory, 'calls'), 'utf8')
      for (const call of ["[~ Ada's $HOME]", '[--can-stop]', '[stop][psephos@town hall]'])
        assert.ok(calls.includes(call), `${call} is not in ${calls}`)
    })
  })

  it('founds a network, admits a clerk, patches one host at a time, and then changes nothing', function () {
    skipWithout(this, LINUX, program('ansible-playbook'), program('curl'))
    return inTemporaryDirectory(async (directory) => {
      const create = 'keys create --office registrar --name Clerk --unencrypted --out'.split(' ')
      const { check } = await psephosJson<{ check: string }>([...create, join(directory, 'clerk.key')])
      const inventory = anInventory(directory, await reservePorts(8), check)
      await writeFile(join(directory, 'inventory.json'), JSON.stringify(inventory))
      const readPids = (): Promise<readonly number[]> =>
        Promise.all(
          HOSTS.map((host) => readFile(join(directory, host, 'node.pid'), 'utf8').then(Number, () => 0)),
        )

      try {
        await play(directory, '--limit', 'city')
        assert.ok(await isHomeWithoutGenesis(join(directory, 'city')), 'one card of four founds nothing')
        assert.ok((await play(directory)).every((changed) => changed > 0))
        const pids = await readPids()
        assert.deepEqual(await play(directory), [0, 0, 0, 0])
        assert.deepEqual(await readPids(), pids)

        const patched = await readFile(join(directory, 'patched'), 'utf8')
        assert.equal(patched, PATCHED.map((host) => `${host} 3\n`).join(''))
        const show = ['governance', 'show', '--home', join(directory, 'paper')]
        assert.deepEqual((await psephosJson<{ registrars: unknown }>(show)).registrars, ['Clerk'])
      } finally {
        for (const pid of await readPids()) if (pid > 0 && isAlive(pid)) process.kill(pid, 'SIGKILL')
      }
    })
  })
})

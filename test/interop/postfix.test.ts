/** The clerk's desk and the example of `psephos/office` send e-mails through Postfix. */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { Voter } from '../../client/programs.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { ELECTION as election, settingsOf, withMail } from '../support/desk/mail-desk.ts'
import { psephosJson, until } from '../support/processes/processes.ts'
import { aStartedTown, skipToClosing, skipToOpening, someOffices } from '../support/processes/town.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { postfixNeed, withPostfix } from '../support/programs/postfix.ts'
import { ROOT } from '../support/source/source-files.ts'

const LIST = `Name;E-mail
Pia;pia.o'neil@athens.example
Neil;neil@athens.example
Max;max+vote@müller.example
Zoe;zoë@athens.example
Clerk;clerk@athens.example
`
const MAILBOXES = ['vote', 'clerk', 'neil'].map((name) => `${name}@athens.example`)
const EXAMPLE = join(ROOT, 'docs/examples/members-election.mjs')
const ID = 'BoathouseVote1'
const MEMBERS = ['ada', 'ben', 'cleo'].map((name) => `${name}@athens.example`)
const CODE = /^\w{5}-\w{6}-\w{5}-\w{6}$/gm

describe('e-mails through Postfix', () => {
  before(function () {
    skipWithout(this, postfixNeed())
  })

  it('arrive or come back, and the desk marks exactly the voters who were not reached', () =>
    withPostfix(MAILBOXES, ({ port, mailbox }) =>
      withMail(LIST, {}, async ({ browser, server }) => {
        await browser.send('mail-server', { ...settingsOf(server), port: `${port}` })
        const post = async (fields: Record<string, string>): Promise<string> =>
          (await browser.send('mailing', { election, mailing: 'notice', ...fields })).text
        const example = await post({
          does: 'text',
          subject: 'Vote',
          text: 'Dear {voter}, ask clerk@athens.example.',
        })
        const seen = /name="seen" value="(\w+)"/.exec(example)?.[1] ?? ''
        assert.match(await post({ does: 'send', seen }), /Handed over to your mail server<\/dt><dd>5</)
        await mailbox('neil@athens.example', /Dear Neil/)
        const returned = await mailbox('vote@athens.example', /(?:Dear \w+, ask.*){3}/s)

        assert.match(await post({ does: 'returned', returned }), /Returned<\/dt><dd>3</)
        assert.match((await browser.open(`mail?election=${election}`)).text, />Pia<.*>Max<.*>Zoe</s)
      }),
    ))

  it('bring each member one code and one reminder, although the program is killed while an e-mail is in flight', () =>
    withPostfix(MEMBERS, ({ port, mailbox }) =>
      withDirectoryAndClock(async (directory, skipTo) => {
        // The test skips to both times, which a slow machine could miss.
        await writeFile(
          join(directory, 'club.mjs'),
          (await readFile(EXAMPLE, 'utf8')).replace(/(At: '\+\d+)m'/g, "$1h'"),
        )
        await mkdir(join(directory, 'node_modules'))
        await symlink(ROOT, join(directory, 'node_modules/psephos'))
        const town = await aStartedTown(await someOffices(directory, 3))
        const { genesis, administratorKey, registrarKeys } = town
        const cosign = (...args: readonly string[]) =>
          psephosJson([...args, '--yes', '--genesis', genesis, '--key', registrarKeys[1]])

        // Postfix takes the second e-mail, but the program dies before it hears that.
        let club: ChildProcess
        let queued = 0
        const wire = createServer((program) => {
          const postfix = connect(port, '127.0.0.1')
          for (const socket of [program, postfix]) socket.on('error', () => {})
          program.pipe(postfix).on('data', (answer) => {
            if (`${answer}`.includes('queued as') && ++queued === 2) club.kill('SIGKILL')
            else program.write(answer)
          })
          postfix.on('end', () => program.end())
        })
        await once(wire.listen(0, '127.0.0.1'), 'listening')
        let output = ''
        const start = (): Promise<unknown> => {
          const args = [
            genesis,
            administratorKey,
            registrarKeys[0],
            `${(wire.address() as AddressInfo).port}`,
          ]
          club = spawn(process.execPath, ['club.mjs', ...args], { cwd: directory })
          for (const stream of [club.stdout, club.stderr]) stream!.on('data', (said) => (output += said))
          return once(club, 'close')
        }
        const says = (words: string): Promise<unknown> =>
          until(
            words,
            async () => output.includes(words) || (club.exitCode ? assert.fail(output) : undefined),
          )

        try {
          const first = start()
          await says('further registrars must sign')
          const codes = join(directory, `codes-${ID}`)
          await writeFile(
            join(directory, 'own.csv'),
            'name,number\nAda Okafor,17\nBen Larsen,23\nCleo Marin,31\n',
          )
          const lists = ['--voters', join(directory, 'own.csv'), '--register', join(codes, 'register.csv')]
          await cosign('roll', 'sign', ID, join(codes, 'roll.json'), ...lists)
          assert.deepEqual(await first, [null, 'SIGKILL'], output)

          const second = start()
          await says('status: frozen')
          assert.match(output, /missed the codes: Ben Larsen \(sending\)\nstatus: frozen/)
          await skipToOpening(town, ID, skipTo)
          const voter = await Voter.open({ genesis: await readFile(genesis) })
          for (const member of MEMBERS) {
            const [credential = ''] = (await mailbox(member, /can still vote/)).match(CODE) ?? []
            await voter.cast({ election: ID, credential, answers: [[1, 0]] })
          }
          await voter.close()
          await skipToClosing(town, ID, skipTo)
          await says('status: closed')
          await cosign('election', 'release', ID)
          await says('status: tallied')
          await cosign('election', 'declare', ID)
          assert.deepEqual(await second, [0, null], output)
          assert.match(output, /status: declared The motion is carried/)

          assert.equal(queued, 6)
          for (const member of MEMBERS) assert.equal((await mailbox(member, /./)).match(CODE)?.length, 1)
        } finally {
          club!.kill('SIGKILL')
          wire.close()
          await town.close()
        }
      }),
    ))
})

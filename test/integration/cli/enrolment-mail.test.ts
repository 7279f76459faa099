/** What the commands of an enrolment server say about its confirmations by e-mail. */

import { strict as assert } from 'node:assert'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { assertShows } from '../../support/doors/outcomes.ts'
import { inLogInTown, LOG_IN_ELECTION } from '../../support/enrolment/log-in-town.ts'
import { aMailServer, smtpRejection } from '../../support/office/mail-server.ts'

describe('psephos enrolment with a mail server', () => {
  it('warns of doubtful settings, and lists the voters whose e-mail was refused or waits', () =>
    inLogInTown(async ({ path, network, enrolment, open, enrol }) => {
      const refusals: Readonly<Record<string, Error>> = {
        'bo@athens.example': smtpRejection(550, 'no such user'),
        'cy@athens.example': smtpRejection(450, 'try again later'),
      }
      const server = await aMailServer({ refuses: (address) => refusals[address] })
      try {
        const { host, port, from, name } = server.settings
        const mail = JSON.stringify({ host, port, from, name, passwordFile: 'secret', text: 'Enrolled.' })
        const config = ['--config', path('desk-1.yaml')]
        writeFileSync(path('desk-1.yaml'), readFileSync(path('desk-1.yaml'), 'utf8').replace(/post\n$/, mail))
        const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
        await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
        appendFileSync(path('voters.csv'), 'Flo Adler,\nGus Roy,gus@athens\n')
        const check = await enrolment('check', ...config)
        assertShows(check.stdout, '2 of 7', 'line 7')
        assertShows(check.stdout, 'confirmation.user')
        assertShows(check.stdout, 'confirmation.replacedText')
        await open([1], async () => {
          for (const voter of ['Bo Lund', 'Cy Ortiz', 'Ada Nguyen']) await enrol(voter, [1])
          while (server.mails.length === 0) await wait(5)
        })
        await enrolment('status', ...config, '--unconfirmed', path('untold.csv'))
        assert.deepEqual(readFileSync(path('untold.csv'), 'utf8').match(/\w+@/g), ['bo@', 'cy@'])
      } finally {
        await server.stop()
      }
    }))

  it('warns a voter whose entry was replaced while its confirmation waited', () =>
    inLogInTown(async ({ path, network, enrolment, open, enrol }) => {
      let isLimited = true
      const server = await aMailServer({
        refuses: () =>
          isLimited ? smtpRejection(550, '5.4.5 Daily user sending limit exceeded') : undefined,
      })
      try {
        const { host, port, from, name } = server.settings
        const mail = JSON.stringify({ host, port, from, name, text: 'Enrolled.' })
        writeFileSync(path('desk-1.yaml'), readFileSync(path('desk-1.yaml'), 'utf8').replace(/post\n$/, mail))
        const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
        await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
        await open([1], async () => {
          await enrol('Ada Nguyen', [1])
          assert.deepEqual(
            await enrol('Ada Nguyen', [1], { auth_time: Math.floor(Date.now() / 1000) + 5 }),
            [200],
          )
          await enrol('Bo Lund', [1])
        })
        const lists = ['--letters', path('letters.csv'), '--unconfirmed', path('untold.csv')]
        await enrolment('status', '--config', path('desk-1.yaml'), ...lists)
        isLimited = false
        await open([1], async () => {
          while (server.mails.length < 2) await wait(5)
        })
        const warned = server.mails.filter(({ source }) =>
          /more than one enrolment.*Enrolled\./s.test(source),
        )
        assert.deepEqual(
          warned.map(({ to }) => to),
          ['ad@athens.example'],
        )
        for (const list of ['letters.csv', 'untold.csv'])
          assertShows(readFileSync(path(list), 'utf8'), ',replaced "Ada', ',yes "Bo')
      } finally {
        await server.stop()
      }
    }))
})

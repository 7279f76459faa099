/** An enrolment server's e-mails, through a mail server with a daily limit or OAuth. */

import { strict as assert } from 'node:assert'
import { setTimeout as wait } from 'node:timers/promises'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { MAIL_TRIES_MAX } from '../../../apps/enrolment/limits.ts'
import { ConfirmationMailer } from '../../../apps/enrolment/serving/confirmation-mailer.ts'
import { MAIL } from '../../../apps/enrolment/serving/mail-settings.ts'
import { buildMailerOptions } from '../../../apps/enrolment/serving/notice-text.ts'
import { REFUSED_IN_A_ROW_MAX } from '../../../apps/office/mail/limits.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { aMailServer, smtpRejection } from '../../support/office/mail-server.ts'
import { MAILBOX, withTokenIssuer } from '../../support/office/oauth-mail.ts'

describe('the e-mails of an enrolment server', () => {
  it('wait while tokens are denied, log why, and renew a token that expires soon', () =>
    withTokenIssuer(async (service) => {
      const server = await aMailServer(service.smtp)
      const { oauth, secret: password } = service.accounts['client secret']
      const { host, port } = server.settings
      const settings = MAIL.parse({
        host,
        port,
        oauth,
        passwordFile: 'secret',
        from: MAILBOX,
        name: 'Athens',
      })
      const log: string[] = []
      const messenger = new ConfirmationMailer(
        {
          ...buildMailerOptions(settings, { electionName: 'The bridge', registrar: 'Athens', password })!,
          pauseMs: 1,
        },
        (await EntryStore.open(createMemoryDatabase(), () => undefined)).book,
        async (name) => ({ name, email: 'ada@athens.example' }),
        createLogger('info', { write: (line) => void log.push(line) }),
      )
      service.lifetime = 60
      service.answer = [401, { error: 'invalid_client', error_description: 'AADSTS7000222' }]
      try {
        await messenger.start()
        for (const digit of 'ab') messenger.add(digit.repeat(64))
        while (messenger.isUp) await wait(5)
        assertShows(log.join(''), 'mail-token-denied')
        service.answer = undefined
        while (server.mails.length < 2) await wait(5)
        assert.equal(service.tokens.size, 2)
      } finally {
        await messenger.stop()
        await server.stop()
      }
    }))

  it('wait for as long as a daily limit lasts, and then go on', async () => {
    const ids = ['a', 'b'].map((digit) => digit.repeat(64))
    let tries = 0
    let isLimited = true
    const server = await aMailServer({
      reacts: () => {
        if (tries++ > 0 && isLimited) throw smtpRejection(550, '5.4.5 Daily user sending limit exceeded')
      },
    })
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    const log: string[] = []
    const messenger = new ConfirmationMailer(
      {
        server: server.settings,
        password: '',
        pauseMs: 1,
        mailTo: (text) => ({ subject: 'Enrolled', text }),
      },
      book,
      async (id) => ({ name: id, email: `${id[0]}@athens.example` }),
      createLogger('info', { write: (line) => void log.push(line) }),
    )
    try {
      await messenger.start()
      for (const id of ids) messenger.add(id)
      while (tries <= MAIL_TRIES_MAX + 1) await wait(5)
      assert.equal(messenger.isUp, false)
      isLimited = false
      while (!messenger.isUp) await wait(5)
      assert.deepEqual([...(await book.notices()).values()], ['sent', 'sent'])
      assert.equal(server.mails.length, 2)
      assert.deepEqual(
        log.map((line) => line.includes('mail-busy')),
        [true, false],
      )
    } finally {
      await messenger.stop()
      await server.stop()
    }
  })

  it('wait after many refusals in a row, and no address is given up or logged', async () => {
    const ids = Array.from({ length: REFUSED_IN_A_ROW_MAX + 2 }, (_, i) => `${10 + i}`)
    let relays = false
    const server = await aMailServer({
      refuses: (address) =>
        relays ? undefined : smtpRejection(554, `5.7.1 <${address}>: Relay access denied`),
    })
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    const log: string[] = []
    const messenger = new ConfirmationMailer(
      {
        server: server.settings,
        password: '',
        pauseMs: 1,
        mailTo: (text) => ({ subject: 'Enrolled', text }),
      },
      book,
      async (id) => ({ name: id, email: `${id}@athens.example` }),
      createLogger('info', { write: (line) => void log.push(line) }),
    )
    try {
      await messenger.start()
      for (const id of ids) messenger.add(id)
      while (messenger.isUp) await wait(5)
      assertShows(log.join(''), 'mail-all-refused', 'confirmation.user')
      relays = true
      while ((await book.notices()).size < 3) await wait(5)
      assert.deepEqual([...(await book.notices()).values()], ['sent', 'sent', 'sent'])
      assertLacks(log.join(''), '@')
    } finally {
      await messenger.stop()
      await server.stop()
    }
  })

  it('do not count as sent if the server breaks off instead of answering', async () => {
    const server = await aMailServer({ reacts: (_mail, drop) => drop() })
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    const log: string[] = []
    const messenger = new ConfirmationMailer(
      {
        server: server.settings,
        password: '',
        pauseMs: 1,
        mailTo: (text) => ({ subject: 'Enrolled', text }),
      },
      book,
      async (id) => ({ name: id, email: id === 'aa' ? 'ada@athens.example' : '' }),
      createLogger('info', { write: (line) => void log.push(line) }),
    )
    try {
      await messenger.start()
      for (const id of ['aa', 'bb']) messenger.add(id)
      while ((await book.notices()).size < 2) await wait(5)
    } finally {
      await messenger.stop()
      await server.stop()
    }
    assert.deepEqual([...(await book.notices()).values()], ['refused', 'refused'])
    assert.equal(messenger.isUp, false, 'a voter without an address says nothing about the server')
    assert.deepEqual(
      log.map((line) => line.includes('mail-broken-off')),
      [true],
    )
  })
})

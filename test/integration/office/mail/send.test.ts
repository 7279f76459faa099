/**
 * Mailings to a real mail server that refuses some voters, is slow, or drops the connection.
 */

import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { appendFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { MailLog } from '../../../../apps/office/mail/mail-log.ts'
import type { MailRecipient } from '../../../../apps/office/mail/recipients.ts'
import { type MailingJob, type StopSignals, sendMailing } from '../../../../apps/office/mail/send.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { assertShows, withCode } from '../../../support/doors/outcomes.ts'
import { aMailServer, smtpRejection, type TestMailServer } from '../../../support/office/mail-server.ts'

const voters = (count: number): readonly MailRecipient[] =>
  Array.from({ length: count }, (_, i) => {
    const name = `voter ${i + 1}`
    return { name, voter: String(i + 1).padStart(64, '0'), address: `v${i + 1}@athens.example` }
  })

const never = new AbortController().signal
const ENDS: StopSignals = { pause: never, stop: never }

/**
 * Calls `use` with a server and a function that makes a job for it. Each job reads the log from the disk, as
 * a new process does.
 */
function withServer(
  options: Parameters<typeof aMailServer>[0],
  use: (
    server: TestMailServer,
    jobFor: (recipients: readonly MailRecipient[], more?: Partial<MailingJob>) => MailingJob,
    path: string,
  ) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const server = await aMailServer(options)
    const path = join(directory, 'book.jsonl')
    try {
      const mailTo: MailingJob['mailTo'] = async ({ name }) => ({ subject: 'Vote', text: `Good day ${name}` })
      await use(
        server,
        (recipients, more) => ({
          mailing: 'notice',
          book: new MailLog(path),
          recipients,
          mailTo,
          server: server.settings,
          password: '',
          ...more,
        }),
        path,
      )
    } finally {
      await server.stop()
    }
  })
}

/** How many voters have which state. */
async function countsOf(path: string, recipients: readonly MailRecipient[]): Promise<Record<string, number>> {
  const record = await new MailLog(path).read()
  const counts: Record<string, number> = {}
  for (const { voter } of recipients) {
    const { what } = record.stateOf('notice', voter)
    counts[what] = (counts[what] ?? 0) + 1
  }
  return counts
}

const receivers = ({ mails }: TestMailServer): readonly string[] => mails.map(({ to }) => to)

/**
 * Sends to twelve voters through a server that takes ten e-mails, and then answers `command` with `reply`.
 * The greeting is the answer to an empty line. Returns the error's code, and the states of the e-mails.
 */
async function interrupted(command: string, reply: string): Promise<readonly unknown[]> {
  const usual: Record<string, string> = { '': '220 mail', DATA: '354 go on', QUIT: '221 bye' }
  let taken = 0
  const smtp = createServer((socket) => {
    let isText = false
    const answer = (line: string): void => {
      if (isText && line !== '.') return
      const said = taken >= 10 && line.split(' ')[0] === command ? reply : (usual[line] ?? '250 ok')
      if (isText) taken++
      isText = said.startsWith('354')
      socket[/^[24]21/.test(said) ? 'end' : 'write'](`${said}\r\n`)
    }
    createInterface({ input: socket.setNoDelay(true), crlfDelay: Number.POSITIVE_INFINITY })
      .on('line', answer)
      .on('error', () => {})
    answer('')
  })
  await once(smtp.listen(0, '127.0.0.1'), 'listening')
  const { port } = smtp.address() as AddressInfo
  let outcome: readonly unknown[] = []
  await withServer({}, async ({ settings }, jobFor, path) => {
    const job = jobFor(voters(12), { server: { ...settings, port } })
    outcome = [await sendMailing(job, ENDS).catch(({ code }) => code), await countsOf(path, voters(12))]
  }).finally(() => smtp.close())
  return outcome
}

describe('a mailing', () => {
  it('spaces single e-mails, so that a limit for a minute meets no burst', () => {
    const begun = performance.now()
    const arrivals: number[] = []
    return withServer(
      { reacts: () => void arrivals.push(performance.now() - begun) },
      async (server, jobFor) => {
        await sendMailing(jobFor(voters(3), { server: { ...server.settings, pace: 120 } }), ENDS)
        // A timer can end a little early. A slow machine only makes the gaps longer.
        assert.ok(arrivals[1]! > 450 && arrivals[2]! > 950, `${arrivals}`)
      },
    )
  })

  it('can be paused between two slow e-mails, while it holds no connection', () => {
    const pause = new AbortController()
    return withServer({ onClose: () => pause.abort() }, async (server, jobFor, path) => {
      const job = jobFor(voters(3), { server: { ...server.settings, pace: 0.01 } })
      await sendMailing(job, { pause: pause.signal, stop: never })
      assert.deepEqual(await countsOf(path, voters(3)), { handed: 1, waiting: 2 })
    })
  })

  for (const [what, command, reply, code] of [
    ['421 as the greeting', '', '421 4.3.2 too many connections', 'mail-busy'],
    ['421 after EHLO', 'EHLO', '421 4.7.0 come later', 'mail-busy'],
    ['421 for the sender', 'MAIL', '421 4.4.2 too many in this minute', 'mail-busy'],
    ['the limit of a tenant', 'RCPT', '550 5.7.233 over the limit for external mail', 'mail-busy'],
    ['the limit of a mailbox', '.', '550 5.4.5 enough for today', 'mail-busy'],
    ["Microsoft's limit on connections", '.', '432 4.3.2 Concurrent connections limit exceeded', 'mail-busy'],
    ["Microsoft's throttling", 'RCPT', '451 4.7.500 Server busy. Please try again later', 'mail-busy'],
    ["Amazon's throttling", '.', '454 Throttling failure: Maximum sending rate exceeded', 'mail-busy'],
    ["one mailbox's rate", 'RCPT', '450 4.2.1 too many messages for this user', undefined],
    ['a refusal to greet', '', '554 5.7.1 not from your network', 'mail-sender-refused'],
    ['a rule against the sender', 'RCPT', '550 5.7.26 unauthenticated', undefined],
  ] as const)
    it(`marks no voter after ${what}`, async () =>
      assert.deepEqual(await interrupted(command, reply), [code, { handed: 10, waiting: 2 }]))

  it('goes to 200 voters over few connections, and keeps the reason of each refusal', () =>
    withServer(
      { refuses: (address) => (/^v\d*7@/.test(address) ? smtpRejection(550, 'no such user') : undefined) },
      async (server, jobFor, path) => {
        const list = voters(200)
        await sendMailing(jobFor(list), ENDS)
        assert.deepEqual(await countsOf(path, list), { handed: 180, refused: 20 })
        assert.equal(new Set(receivers(server)).size, 180)
        const record = await new MailLog(path).read()
        assertShows(record.stateOf('notice', list[6]!.voter).reason!, 550, 'no such user')
        assert.equal(record.unreached, 20)
        assert.equal(server.connections(), 21, 'a new connection after each refusal')
        await sendMailing(jobFor(list), ENDS)
        assert.equal(server.mails.length, 180, 'a second pass has nothing to do')
      },
    ))

  it('waits for a slow server, and pauses after the e-mail in flight', () => {
    const pause = new AbortController()
    return withServer(
      {
        reacts: async ({ to }) => {
          if (to !== 'v3@athens.example') return
          pause.abort()
          await new Promise((resolve) => setTimeout(resolve, 300))
        },
      },
      async (server, jobFor, path) => {
        const list = voters(12)
        await sendMailing(jobFor(list), { pause: pause.signal, stop: never })
        assert.deepEqual(await countsOf(path, list), { handed: 3, waiting: 9 })
        await sendMailing(jobFor(list), ENDS)
        assert.deepEqual(
          receivers(server),
          list.map(({ address }) => address),
        )
      },
    )
  })

  it('leaves open whether an e-mail was sent when the connection broke before the answer', () =>
    withServer(
      {
        reacts: ({ to }, drop) => {
          if (to === 'v2@athens.example') drop()
        },
      },
      async (server, jobFor, path) => {
        const list = voters(4)
        await sendMailing(jobFor(list), ENDS)
        assert.deepEqual(await countsOf(path, list), { handed: 3, sending: 1 })
        await sendMailing(jobFor(list), ENDS)
        assert.equal(receivers(server).filter((to) => to === 'v2@athens.example').length, 1, 'never twice')
      },
    ))

  it('goes on after a power cut has broken off a line of its log', () =>
    withServer({}, async (server, jobFor, path) => {
      await sendMailing(jobFor(voters(2)), ENDS)
      await appendFile(path, '{"what":"sending","mailing":"notice","vot')
      await sendMailing(jobFor(voters(4)), ENDS)
      assert.deepEqual([await countsOf(path, voters(4)), server.mails.length], [{ handed: 4 }, 4])
    }))

  it('is sent once by two desks that work on one folder', () =>
    withServer({}, async (server, jobFor, path) => {
      const list = voters(30)
      await Promise.all([sendMailing(jobFor(list), ENDS), sendMailing(jobFor(list), ENDS)])
      assert.deepEqual(await countsOf(path, list), { handed: 30 })
      assert.equal(server.mails.length, 30)
    }))

  it('ends when the trouble is the server and not single addresses', async () => {
    await withServer({ refuses: () => smtpRejection(554, 'relay denied') }, async (server, jobFor, path) => {
      const list = voters(25)
      await assert.rejects(sendMailing(jobFor(list), ENDS), withCode('mail-all-refused', 'relay denied'))
      assert.deepEqual(await countsOf(path, list), { waiting: 25 })
      assert.equal(server.mails.length, 0)
    })
    await withServer({ reacts: (_, drop) => drop() }, async (_server, jobFor, path) => {
      const list = voters(25)
      await assert.rejects(sendMailing(jobFor(list), ENDS), { code: 'mail-broken-off' })
      assert.deepEqual(await countsOf(path, list), { sending: 3, waiting: 22 })
    })
  })

  for (const [answer, counts] of [
    ['confirm your own address first', { waiting: 2 }],
    ['5.6.0 content rejected', { waiting: 2 }],
    ['5.2.2 mailbox full', { refused: 2 }],
  ] as const)
    it(`blames an address after the message only if the answer names it: ${answer}`, () =>
      withServer(
        { reacts: () => Promise.reject(smtpRejection(550, answer)) },
        async (_server, jobFor, path) => {
          await sendMailing(jobFor(voters(2)), ENDS)
          assert.deepEqual(await countsOf(path, voters(2)), counts)
        },
      ))

  it('blames no address if the server refuses the sender when it hears of the recipient', () => {
    const answers = [
      "sorry, that domain isn't in my list of allowed rcpthosts (#5.7.1)",
      'SMTP AUTH is required for message submission on port 587',
      'Must issue a STARTTLS command first',
      'Client host blocked using list.example',
      'Unable to relay',
      '5.5.2 <pc>: Helo command rejected: need fully-qualified hostname',
      '5.3.4 Message size exceeds fixed limit',
    ]
    const list = voters(answers.length)
    return withServer(
      { refuses: () => smtpRejection(550, answers.pop()!) },
      async (_server, jobFor, path) => {
        await sendMailing(jobFor(list), ENDS)
        assert.deepEqual(await countsOf(path, list), { waiting: list.length })
      },
    )
  })

  it('reaches the other voters although the server puts off the first ten in every pass', () =>
    withServer(
      {
        refuses: (address) => (/^v(\d|10)@/.test(address) ? smtpRejection(450, 'no such domain') : undefined),
      },
      async (_server, jobFor, path) => {
        const list = voters(13)
        for (const _ of [1, 2])
          await assert.rejects(sendMailing(jobFor(list), ENDS), { code: 'mail-all-refused' })
        assert.deepEqual(await countsOf(path, list), { handed: 3, waiting: 10 })
      },
    ))

  it('leaves those for later whom the server cannot take now, and those without an address', () =>
    withServer(
      { refuses: (address) => (address.startsWith('v2@') ? smtpRejection(451, 'greylisted') : undefined) },
      async (server, jobFor, path) => {
        const [first, second, third] = voters(3)
        const { address: _, ...without } = third!
        await sendMailing(jobFor([first!, second!, without]), ENDS)
        assert.deepEqual(await countsOf(path, [first!, second!, without]), { handed: 1, waiting: 2 })
        const record = await new MailLog(path).read()
        assertShows(record.stateOf('notice', second!.voter).reason!, 'greylisted')
        assert.equal(server.mails.length, 1)
      },
    ))
})

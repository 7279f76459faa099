/** A real mail server on this machine, which refuses, delays or loses e-mails as a test wants. */
import { once } from 'node:events'
import type { AddressInfo, Socket } from 'node:net'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import type { MailServer } from '../../../apps/office/mail/server.ts'

/** An e-mail as the server got it. */
export interface ReceivedMail {
  readonly to: string
  readonly from: string
  /** Headers and text, as they came over the wire. */
  readonly source: string
}

/**
 * A hook that runs before the server answers an e-mail. To refuse the e-mail, throw a {@link refusal}. `drop`
 * closes all connections.
 */
export type MailReaction = (mail: ReceivedMail, drop: () => void) => void | Promise<void>

export interface TestMailServer {
  /** Settings for it, without a password. */
  readonly settings: MailServer
  /** The e-mails that it has taken, in their order. */
  readonly mails: readonly ReceivedMail[]
  /** The number of connections until now. */
  readonly connections: () => number
  /** Everything that clients have sent after the server's greeting, undecoded. */
  readonly heard: () => string
  stop(): Promise<void>
}

/** Creates an SMTP refusal such as `550 no such user`. */
export function smtpRejection(code: number, text: string): Error {
  return Object.assign(new Error(text), { responseCode: code })
}

/** Starts a server. `refuses` returns the answer with which it refuses a recipient. */
export async function aMailServer({
  refuses = () => undefined,
  reacts = () => undefined,
  ...options
}: SMTPServerOptions & {
  readonly refuses?: (address: string) => Error | undefined
  readonly reacts?: MailReaction
} = {}): Promise<TestMailServer> {
  const mails: ReceivedMail[] = []
  const sockets = new Set<Socket>()
  const drop = (): void => {
    for (const socket of sockets) socket.destroy()
  }
  let connections = 0
  let heard = ''
  const server = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    logger: false,
    disableReverseLookup: true,
    closeTimeout: 50,
    onRcptTo: ({ address }, _session, done) => done(refuses(address)),
    onData: async (stream, session, done) => {
      const source = Buffer.concat(await stream.toArray()).toString()
      const { mailFrom, rcptTo } = session.envelope
      const mail = { to: rcptTo[0]!.address, from: mailFrom ? mailFrom.address : '', source }
      try {
        await reacts(mail, drop)
        mails.push(mail)
        done()
      } catch (error) {
        done(error as Error)
      }
    },
    ...options,
  })
  server.on('error', () => {})
  server.server.on('connection', (socket: Socket) => {
    connections++
    sockets.add(socket)
    socket
      .setNoDelay(true)
      .once('resume', () =>
        socket.on('data', (bytes) => {
          heard += bytes
        }),
      )
      .on('close', () => sockets.delete(socket))
      .on('error', () => {})
  })
  server.listen(0, '127.0.0.1')
  await once(server.server, 'listening')
  const { port } = server.server.address() as AddressInfo
  return {
    settings: {
      host: '127.0.0.1',
      port,
      encryption: 'starttls',
      user: '',
      from: 'vote@athens.example',
      name: 'Town hall',
      replyTo: 'clerk@athens.example',
      pace: 6_000_000,
    },
    mails,
    connections: () => connections,
    heard: () => heard,
    stop: async () => {
      await new Promise<void>((resolve) => server.close(() => resolve()))
    },
  }
}

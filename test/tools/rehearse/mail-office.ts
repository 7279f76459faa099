/**
 * A mail server on this machine that takes e-mails to voters, refuses some addresses, and lets the scenario
 * return others.
 */
import type { AddressInfo } from 'node:net'
import { SMTPServer } from 'smtp-server'

export interface MailOffice {
  readonly port: number
  /** The addresses whose e-mails were taken, in this order. */
  readonly taken: readonly string[]
  close(): Promise<void>
}

/** Addresses that begin with `gone` are refused. */
export async function openMailOffice(): Promise<MailOffice> {
  const taken: string[] = []
  const server = new SMTPServer({
    disabledCommands: ['STARTTLS', 'AUTH'],
    onRcptTo: ({ address }, _, done) =>
      done(
        address.startsWith('gone')
          ? Object.assign(new Error('no such mailbox'), { responseCode: 550 })
          : null,
      ),
    onData: (stream, { envelope }, done) => {
      stream.resume()
      stream.once('end', () => {
        taken.push(...envelope.rcptTo.map(({ address }) => address))
        done()
      })
    },
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return {
    taken,
    port: (server.server.address() as AddressInfo).port,
    close: () => new Promise((resolve) => server.close(resolve)),
  }
}

/** Connects to the office's mail server, sends e-mails, and interprets the server's answers (RFC 5321). */
import { once } from 'node:events'
import { connect, isIP, type Socket } from 'node:net'
import { hostname } from 'node:os'
import { Readable } from 'node:stream'
import { domainToASCII } from 'node:url'
import MailComposer from 'nodemailer/lib/mail-composer'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import { FAMILY_ATTEMPT_MS } from '../../../network/limits.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { isFailure } from '../base/error.ts'
import { loadSecureContext } from '../network/tls.ts'
import { isThisMachine, type OAuth } from './grants.ts'
import { CONNECT_TIMEOUT_MS, REPLY_TIMEOUT_MS, STOP_TIMEOUT_MS } from './limits.ts'
import { classifyReply, isPasswordOff, isSignInOff, reasonIn, redact } from './smtp-errors.ts'
import type { MailText } from './text.ts'
import { AccessToken } from './token.ts'

/** The settings of the mail server and of the sender, without the password. */
export interface MailServer {
  readonly host: string
  readonly port: number
  /** When encryption begins: at once (`tls`), after the greeting (`starttls`), or never. */
  readonly encryption: 'starttls' | 'tls' | 'none'
  /** Empty if the server asks for no password. */
  readonly user: string
  /** If set, the user signs in with a token (XOAUTH2). */
  readonly oauth?: OAuth | undefined
  /** The sender's address and name. */
  readonly from: string
  readonly name: string
  /** The Reply-To address. If empty, replies go to the sender's address. */
  readonly replyTo: string
  /** The number of e-mails a minute. */
  readonly pace: number
}

/**
 * The outcome of sending an e-mail. Only `refused` blames the address. `later` means that the e-mail can be
 * sent again after some time, or when the sender's settings are mended. `lost` means that the connection
 * broke before the server could take the e-mail. `unknown` means that the server may have taken it.
 */
export type DeliveryResult =
  | { readonly what: 'handed' }
  | { readonly what: 'refused' | 'later'; readonly reason: string }
  | { readonly what: 'lost' | 'unknown'; readonly reason: string }

type SMTPError = SMTPConnection.SMTPError

const { errors } = say.mail

/** Whether other people on the network could read the server's OAuth token. Such settings are refused. */
export function exposesToken({
  oauth,
  encryption,
  host,
}: Pick<MailServer, 'oauth' | 'encryption' | 'host'>): boolean {
  return oauth !== undefined && encryption === 'none' && !isThisMachine(host)
}

/**
 * Returns the options for connecting. With `starttls`, encryption is required unless the server is on this
 * machine.
 */
export function connectionOptions({ host, port, encryption }: MailServer): SMTPConnection.Options {
  const isOptional = encryption === 'starttls' && isThisMachine(host)
  return {
    host,
    port,
    secure: encryption === 'tls',
    requireTLS: encryption === 'starttls' && !isOptional,
    ignoreTLS: encryption === 'none' || isOptional,
    connectionTimeout: CONNECT_TIMEOUT_MS,
    greetingTimeout: CONNECT_TIMEOUT_MS,
    socketTimeout: REPLY_TIMEOUT_MS,
  }
}

/**
 * Returns the name for the greeting: the machine's full name, or else the sender's domain. Without a name,
 * nodemailer says `[127.0.0.1]`, which Google's relay can refuse.
 */
export function greetingName(machine: string, from: string): string {
  const isFull = machine.includes('.') && isIP(machine) === 0 && !/\.local(?:domain)?$/i.test(machine)
  return domainToASCII(isFull ? machine : from.slice(from.lastIndexOf('@') + 1))
}

export class MailConnection {
  readonly #smtp: SMTPConnection
  readonly #server: MailServer
  #isClosed = false

  private constructor(server: MailServer, socket: Socket) {
    this.#server = server
    const options = connectionOptions(server)
    this.#smtp = new SMTPConnection({
      ...options,
      connection: socket,
      tls: options.ignoreTLS ? {} : { secureContext: loadSecureContext() },
      name: greetingName(hostname(), server.from),
      // Under the name XOAUTH2, nodemailer would skip the handler and send the token as a password.
      ...(server.oauth && { customAuth: { TOKEN: presentToken } }),
    })
    // Without this listener, an error between two commands would end the process. `#wait` handles the errors
    // during a command.
    this.#smtp.on('error', () => {})
  }

  /**
   * Connects and signs in. On failure, throws an error that says what is wrong with the settings or the
   * server. With OAuth, `password` is the secret for getting tokens, and connections can share a `token`.
   */
  static async open(
    server: MailServer,
    password: string,
    token: AccessToken = new AccessToken(),
  ): Promise<MailConnection> {
    const { oauth, user } = server
    if (oauth === undefined) return MailConnection.#connect(server, password)

    const current = token.current
    try {
      if (current !== undefined) return await MailConnection.#connect(server, current)
    } catch (error) {
      // A service can withdraw a token before it expires.
      if (!isFailure(error, 'mail-token-refused')) throw error
    }
    return MailConnection.#connect(server, await token.renew(oauth, user, password))
  }

  static async #connect(server: MailServer, password: string): Promise<MailConnection> {
    const connection = new MailConnection(server, await openSocket(server))
    const smtp = connection.#smtp
    try {
      await connection
        .#wait((done) => smtp.connect(done))
        .catch((error: SMTPError) => {
          throw connectionError(server, error).causedBy(error)
        })
      if (server.user !== '') await connection.#signIn(password)
      return connection
    } catch (error) {
      smtp.close()
      throw error
    }
  }

  async #signIn(password: string): Promise<void> {
    const smtp = this.#smtp
    const { host, user, oauth } = this.#server
    if (!smtp.allowsAuth && oauth === undefined)
      throw new Refusal('mail-login-unavailable', errors.loginUnavailable({ host }))

    const login = { user, pass: password, ...(oauth && { method: 'TOKEN' }) }
    await this.#wait((done) => smtp.login(login, done)).catch((refusal: SMTPError) => {
      const error = redactError(refusal, this.#server, password)
      throw (error.code === 'EAUTH' ? signInError : connectionError)(this.#server, error).causedBy(error)
    })
  }

  /**
   * Sends an e-mail to one address. Fails if the server refuses the sender, or with `mail-busy` if the sender
   * has reached a limit, because all e-mails would then fail. Every failure closes the connection, because
   * many servers accept nothing more on it.
   */
  async send(to: string, { subject, text }: MailText, signal?: AbortSignal): Promise<DeliveryResult> {
    const { from, name, replyTo } = this.#server
    const message = new MailComposer({
      from: { name, address: from },
      to: { name: '', address: to },
      subject,
      text,
      ...(replyTo !== '' && { replyTo: { name: '', address: replyTo } }),
      // Ask for no out-of-office replies (RFC 3834).
      headers: { 'Auto-Submitted': 'auto-generated' },
      disableFileAccess: true,
      disableUrlAccess: true,
    }).compile()
    const bytes = await message.build()

    let isUnderWay = false
    const content = Readable.from(
      (function* () {
        isUnderWay = true
        yield bytes
      })(),
    )

    const stop = (): void => void setTimeout(() => this.#smtp.close(), STOP_TIMEOUT_MS).unref()
    signal?.addEventListener('abort', stop, { once: true })
    try {
      // The composed envelope has its domains in ASCII, which servers without SMTPUTF8 require.
      await this.#wait((done) => this.#smtp.send(message.getEnvelope(), content, done))
      return { what: 'handed' }
    } catch (error) {
      this.close()
      return this.#outcomeOf(error as SMTPError, isUnderWay)
    } finally {
      signal?.removeEventListener('abort', stop)
    }
  }

  #outcomeOf(error: SMTPError, isUnderWay: boolean): DeliveryResult {
    const { code, command, responseCode = 0 } = error
    const reason = reasonOf(error)
    const isAnswer = code === 'EENVELOPE' || code === 'EMESSAGE'
    if (!isAnswer) return { what: isUnderWay ? 'unknown' : 'lost', reason }

    const { cause, isGeneral } = classifyReply(reason, command === 'RCPT TO' ? 'recipient' : 'message')
    // The server has not seen the recipient when it answers MAIL FROM.
    if (isGeneral || (command === 'MAIL FROM' && responseCode > 0))
      throw generalError(this.#server, error).causedBy(error)
    return { what: cause === 'address' ? 'refused' : 'later', reason }
  }

  /** Whether the connection can carry another e-mail. */
  get isOpen(): boolean {
    return !this.#isClosed && !this.#smtp.destroyed
  }

  /** Ends the connection with QUIT. */
  close(): void {
    if (this.isOpen) this.#smtp.quit()
    this.#isClosed = true
  }

  /** Waits for the answer to a command, or for the end of the connection. */
  #wait(start: (done: (error?: Error | null) => void) => void): Promise<void> {
    const smtp = this.#smtp
    return new Promise<void>((resolve, reject) => {
      const ended = (): void => reject(new Error('the connection was closed'))
      smtp.once('error', reject).once('end', ended)
      start((error) => {
        smtp.off('error', reject).off('end', ended)
        if (error) reject(error)
        else resolve()
      })
    })
  }
}

/** Connects with the system's resolver. nodemailer would ask the DNS before the hosts file, even for `localhost`. */
async function openSocket({ host, port }: MailServer): Promise<Socket> {
  const socket = connect({ host, port, autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS) })
    return socket
  } catch (error) {
    socket.destroy()
    const { syscall, code } = error as NodeJS.ErrnoException
    if (syscall === 'getaddrinfo')
      throw new Refusal('mail-host-unknown', errors.hostUnknown({ host })).causedBy(error)
    const reason = code === 'ABORT_ERR' ? 'ETIMEDOUT' : `${code}`
    throw new Refusal(
      'mail-unreachable',
      errors.unreachable({ host: `${host}, port ${port}`, reason }),
    ).causedBy(error)
  }
}

/** Signs in by XOAUTH2, if the server offers it. */
async function presentToken({
  auth,
  authMethods,
  sendCommand,
}: SMTPConnection.CustomAuthenticationContext): Promise<void> {
  if (!authMethods.includes('XOAUTH2')) throw new Error('it does not offer XOAUTH2 on this connection')
  const first = await sendCommand(`AUTH XOAUTH2 ${tokenProof(auth.user, auth.pass)}`)
  // Google answers a wrong token with a challenge, and refuses only after an empty line.
  const { response } = first.response.startsWith('334') ? await sendCommand('') : first
  if (!response.startsWith('235')) throw new Error('the token was refused')
}

function tokenProof(user: string | undefined, token: string | undefined): string {
  return base64(`user=${user}\x01auth=Bearer ${token}\x01\x01`)
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64')
}

/** Copies an error without the secret, in the forms that XOAUTH2, PLAIN and LOGIN send. */
function redactError(error: SMTPError, { user, oauth }: MailServer, secret: string): SMTPError {
  const sent = oauth ? [secret, tokenProof(user, secret)] : [`\0${user}\0${secret}`, secret].map(base64)
  const message = redact(error.message, sent)
  return Object.assign(new Error(message), error, { message, response: redact(error.response ?? '', sent) })
}

/** Returns the server's response in one line. */
function reasonOf({ response, message }: SMTPError): string {
  return reasonIn(response || message)
}

function signInError(server: MailServer, error: SMTPError): Refusal {
  const { host, user } = server
  const reason = reasonOf(error)
  if (classifyReply(reason).cause === 'later') return generalError(server, error)

  const facts = { host, user, reason }
  if (isSignInOff(reason)) return new Refusal('mail-sign-in-off', errors.signInOff(facts))
  if (server.oauth !== undefined) return new Refusal('mail-token-refused', errors.tokenRefused(facts))
  if (isPasswordOff(reason)) return new Refusal('mail-password-off', errors.passwordOff(facts))
  return new Refusal('mail-login-refused', errors.loginRefused({ host, reason: error.message }))
}

/** Returns the error for an answer that holds up all e-mails. */
function generalError({ host, from }: MailServer, error: SMTPError): Refusal {
  const facts = { host, from, reason: reasonOf(error) }
  if (error.responseCode === 530 || error.responseCode === 538)
    return new Refusal('mail-login-missing', errors.loginMissing(facts))
  return classifyReply(facts.reason).cause === 'later'
    ? new Refusal('mail-busy', errors.busy(facts))
    : new Refusal('mail-sender-refused', errors.senderRefused(facts))
}

/** Matches Node.js' error codes for invalid certificates. */
const CERTIFICATE = /CERT|SELF_SIGNED|UNABLE_TO_(?:GET|VERIFY)/

function connectionError(server: MailServer, error: SMTPError): Refusal {
  const { host, port } = server
  const { code, command, responseCode = 0, originalCode = '', timeoutType, message } = error
  // A server that refuses to greet does speak SMTP. Only a lasting refusal of STARTTLS is about encryption.
  if (responseCode >= 400 && (responseCode < 500 || command === 'CONN')) return generalError(server, error)

  const facts = { host: `${host}, port ${port}`, reason: message }
  if (CERTIFICATE.test(originalCode) || /certificate|altnames/i.test(message))
    return new Refusal('mail-certificate', errors.certificate(facts))
  if (/alert protocol version|unsupported protocol/.test(message))
    return new Refusal('mail-tls-old', errors.tlsOld(facts))
  const isOtherProtocol =
    /SSL|TLS|EPROTO/.test(`${code} ${originalCode}`) || timeoutType === 'GREETING_TIMEOUT'
  if (isOtherProtocol || code === 'EPROTOCOL') return new Refusal('mail-encryption', errors.encryption(facts))
  return new Refusal('mail-unreachable', errors.unreachable(facts))
}

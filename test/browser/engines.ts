/**
 * Opens Debian's Firefox and WebKit without a window. WebKit takes the commands of
 * WebDriver over HTTP from its driver. Firefox takes the same commands over a socket
 * (https://firefox-source-docs.mozilla.org/testing/marionette/Protocol.html). Its driver for HTTP,
 * `geckodriver`, is not in Debian.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { delimiter, join } from 'node:path'
import type { Readable } from 'node:stream'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { freePorts } from '../support/browser/town.ts'
import { until } from '../support/processes/processes.ts'
import {
  COMMANDS,
  createDriverPage,
  DriverError,
  type DriverPage,
  type SendDriverCommand,
} from './web-driver.ts'

/** Opens a browser for as long as `use` takes. */
export type BrowserEngine = <T>(use: (visitor: DriverPage) => Promise<T>) => Promise<T>

/** No browser knows the issuer of the tests' certificate. */
const CAPABILITIES = { acceptInsecureCerts: true }

/** Without names of hosts, Firefox reaches nothing but the servers of a test. */
const FIREFOX_SETTINGS = {
  'marionette.port': 0,
  'network.dns.disabled': true,
  'browser.startup.page': 0,
  'datareporting.policy.dataSubmissionEnabled': false,
  // Spare processes and moving pictures only take processor time.
  'dom.ipc.processPrelaunch.enabled': false,
  'browser.newtab.preload': false,
  'ui.prefersReducedMotion': 1,
  'layout.frame_rate': 10,
}

/** Opens Firefox with a new profile. */
export const firefox: BrowserEngine = (use) =>
  withProcesses(async (start, home) => {
    const lines = Object.entries(FIREFOX_SETTINGS).map(([name, value]) => `user_pref("${name}", ${value});\n`)
    writeFileSync(join(home, 'user.js'), lines.join(''))
    const { stdout } = start('firefox-esr', 'firefox-esr', ['--headless', '--marionette', '--profile', home])
    const port = await printed(stdout, /Listening on port (\d+)/)
    return use(createDriverPage(await overSocket(Number(port))))
  })

/** Opens the browser with which WebKit's developers test, on a screen in memory. */
export const webKit: BrowserEngine = (use) =>
  withProcesses(async (start) => {
    const options = '-displayfd 2 -screen 0 1600x2000x24 -nolisten tcp'
    const screen = start('Xvfb', 'xvfb', options.split(' '))
    const display = await printed(screen.stderr, /^(\d+)\n/m)
    const [port] = await freePorts(1)
    // Without a graphics card, plain painting is cheaper than layers.
    const environment = { DISPLAY: `:${display}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' }
    start('WebKitWebDriver', 'webkit2gtk-driver', [`--port=${port}`], environment)
    return use(createDriverPage(await overHttp(`http://127.0.0.1:${port}/session`)))
  })

interface Refused {
  readonly error: string
  readonly message: string
}

type Start = (
  program: string,
  debianPackage: string,
  args: readonly string[],
  environment?: NodeJS.ProcessEnv,
) => ChildProcessByStdio<null, Readable, Readable>

/**
 * Offers a way to start programs, and a home for them. Ends them and their children after `use`, or when this
 * process dies, however it does.
 */
function withProcesses<T>(use: (start: Start, home: string) => Promise<T>): Promise<T> {
  return inTemporaryDirectory(async (home) => {
    const running: { readonly group: number; readonly ended: Promise<unknown> }[] = []
    const start: Start = (program, debianPackage, args, environment = {}) => {
      if (!isInstalled(program))
        throw new Error(`${program} is not installed: on Debian, apt-get install ${debianPackage}`)
      const child = spawn('setpriv', ['--pdeathsig', 'KILL', program, ...args], {
        detached: true,
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { ...process.env, HOME: home, MOZ_CRASHREPORTER_DISABLE: '1', ...environment },
      })
      // The pipes close when the last process of the group has ended.
      running.push({ group: child.pid!, ended: new Promise((resolve) => child.once('close', resolve)) })
      child.stdout.resume()
      child.stderr.resume()
      return child
    }
    try {
      return await use(start, home)
    } finally {
      for (const { group, ended } of running.reverse()) {
        killGroup(group)
        await ended
      }
    }
  })
}

function killGroup(group: number): void {
  try {
    process.kill(-group, 'SIGKILL')
  } catch {
    // All of it has ended already.
  }
}

function isInstalled(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((directory) => existsSync(join(directory, program)))
}

/** Waits until a program prints a line of this form, and returns its first group. */
function printed(stream: Readable, form: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = ''
    const fail = (): void => reject(new Error(`no ${form} in what the program printed:\n${text}`))
    const timer = setTimeout(fail, MAX_WAIT_MS)
    stream.on('data', (part: Buffer) => {
      text = (text + part).slice(-10_000)
      const found = form.exec(text)?.[1]
      if (found === undefined) return
      clearTimeout(timer)
      resolve(found)
    })
    stream.once('end', fail)
  })
}

/** Opens a session with a driver that speaks HTTP, as soon as it listens. */
async function overHttp(address: string): Promise<SendDriverCommand> {
  const ask = async (method: string, url: string, body: object): Promise<unknown> => {
    const response = await fetch(url, { method, ...(method === 'POST' && { body: JSON.stringify(body) }) })
    const { value } = (await response.json()) as { readonly value: unknown }
    if (response.ok) return value
    const { error, message } = value as Refused
    throw new DriverError(error, message)
  }
  const open = (): Promise<unknown> =>
    ask('POST', address, { capabilities: { alwaysMatch: CAPABILITIES } }).catch((error: unknown) => {
      if (error instanceof DriverError) throw error
      return undefined
    })
  const { sessionId } = (await until('the driver of WebKit listens', open)) as {
    readonly sessionId: string
  }
  return (command, { id = '', ...parameters } = {}) => {
    const [method = '', path = ''] = COMMANDS[command].split(' ')
    return ask(method, `${address}/${sessionId}/${path.replace('{id}', String(id))}`, parameters)
  }
}

/**
 * Opens a session with Firefox. A message is its length, a colon, and JSON:
 * `[0, number, command, parameters]`, which `[1, number, error, result]` answers.
 */
async function overSocket(port: number): Promise<SendDriverCommand> {
  const socket = connect(port, '127.0.0.1')
  const waiting = new Map<number, (error: Refused | null, result: unknown) => void>()
  let received = Buffer.alloc(0)
  socket.on('data', (part: Buffer) => {
    received = Buffer.concat([received, part])
    for (;;) {
      const start = received.indexOf(':') + 1
      const end = start + Number(received.subarray(0, start - 1))
      if (start === 0 || received.length < end) return
      const message = JSON.parse(received.subarray(start, end).toString()) as unknown
      received = received.subarray(end)
      // The first message is a greeting, and no list.
      if (Array.isArray(message)) waiting.get(message[1])?.(message[2], message[3])
    }
  })
  const ended = new Promise<never>((_, reject) => {
    socket.once('error', reject)
    socket.once('close', () => reject(new Error('Firefox ended')))
  })
  ended.catch(() => undefined)
  const ask = (command: string, parameters: object): Promise<unknown> => {
    const number = waiting.size + 1
    const answer = new Promise((resolve, reject) => {
      waiting.set(number, (error, result) => {
        if (error !== null) reject(new DriverError(error.error, error.message))
        else resolve((result as { readonly value?: unknown } | null)?.value ?? result)
      })
    })
    const message = JSON.stringify([0, number, `WebDriver:${command}`, parameters])
    socket.write(`${Buffer.byteLength(message)}:${message}`)
    return Promise.race([answer, ended])
  }
  await ask('NewSession', CAPABILITIES)
  return (command, parameters = {}) => ask(command, parameters)
}

/**
 * A page in Firefox or WebKit, by the commands of WebDriver (https://www.w3.org/TR/webdriver2/). Elements are
 * found as people find them: by the role and the name that the browser also tells to screen readers.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'

/** The commands that are used here, each with its method and path. `{id}` is an element. */
export const COMMANDS = {
  Navigate: 'POST url',
  Refresh: 'POST refresh',
  FindElements: 'POST elements',
  ElementClick: 'POST element/{id}/click',
  ElementSendKeys: 'POST element/{id}/value',
  GetComputedLabel: 'GET element/{id}/computedlabel',
  ExecuteScript: 'POST execute/sync',
  SetWindowRect: 'POST window/rect',
  TakeScreenshot: 'GET screenshot',
} as const

/** Gives a command to a browser. Rejects with a {@link DriverError} if the browser refuses it. */
export type SendDriverCommand = (
  command: keyof typeof COMMANDS,
  parameters?: Readonly<Record<string, unknown>>,
) => Promise<unknown>

/** A refusal of a browser, with the code that WebDriver defines. */
export class DriverError extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(`${code}: ${message}`)
    this.code = code
  }
}

/** Elements by their roles. */
const ROLES = {
  button: 'button',
  link: 'a[href]',
  heading: 'h1, h2, h3',
  radio: 'input[type=radio]',
  checkbox: 'input[type=checkbox]',
  textbox: 'input[type=text], textarea',
} as const

/** The role of an element that a test can name. */
export type AriaRole = keyof typeof ROLES

/**
 * What a person does with a page. Each act waits until the page shows what it needs. A text must be the whole
 * name of an element.
 */
export interface DriverPage {
  open(address: string): Promise<void>
  reload(): Promise<void>
  see(role: AriaRole, name: string | RegExp): Promise<void>
  press(role: AriaRole, name: string | RegExp): Promise<void>
  /** Types into a field. */
  type(label: string | RegExp, text: string): Promise<void>
  /** Waits for a text, and returns the match. */
  read(text: RegExp): Promise<RegExpExecArray>
  /** Returns the address that the browser shows. */
  address(): Promise<string>
  /** Returns the value of an expression in the page, as text. */
  evaluate(expression: string): Promise<string>
  /** Returns a picture (PNG) of a window of this width and height. Browsers have a smallest width. */
  picture(width: number, height: number): Promise<Uint8Array>
}

const PAUSE_MS = 250
/** The page drew itself again between two commands. */
const REDRAWN: readonly string[] = ['stale element reference', 'no such element', 'element not interactable']

/** Visits pages in a browser that takes the commands of WebDriver. */
export function createDriverPage(send: SendDriverCommand): DriverPage {
  const run = async (expression: string): Promise<string> =>
    String(await send('ExecuteScript', { script: `return ${expression}`, args: [] }))
  const text = (): Promise<string> => run('document.body.innerText')

  /** Asks again and again until there is an answer. The error shows the page. */
  const until = async <T>(what: string, ask: () => Promise<T | undefined>): Promise<T> => {
    const deadline = performance.now() + MAX_WAIT_MS
    for (;;) {
      const answer = await ask().catch((error: unknown) => {
        if (!(error instanceof DriverError && REDRAWN.includes(error.code))) throw error
      })
      if (answer !== undefined) return answer
      if (performance.now() > deadline)
        throw new Error(`no ${what} in ${MAX_WAIT_MS} ms. The page says:\n${await text()}`)
      await wait(PAUSE_MS)
    }
  }
  /**
   * Returns the name of an element; an empty one if it is gone, or if nobody can see it, which WebKit calls
   * an unknown error.
   */
  const labelOf = async (id: string): Promise<string> => {
    try {
      return String(await send('GetComputedLabel', { id })).trim()
    } catch (error) {
      if (error instanceof DriverError) return ''
      throw error
    }
  }
  const withElement = async (
    role: AriaRole,
    name: string | RegExp,
    act: (id: string) => Promise<unknown>,
  ): Promise<void> => {
    await until(`${role} ${name}`, async () => {
      const found = await send('FindElements', { using: 'css selector', value: ROLES[role] })
      for (const element of found as readonly Readonly<Record<string, string>>[]) {
        const [id = ''] = Object.values(element)
        const label = await labelOf(id)
        if (typeof name === 'string' ? label !== name : !name.test(label)) continue
        await act(id)
        return true
      }
      return undefined
    })
  }
  return {
    open: async (address) => void (await send('Navigate', { url: address })),
    reload: async () => void (await send('Refresh')),
    see: (role, name) => withElement(role, name, async () => undefined),
    press: (role, name) => withElement(role, name, (id) => send('ElementClick', { id })),
    type: (label, typed) =>
      withElement('textbox', label, (id) => send('ElementSendKeys', { id, text: typed })),
    read: (form) => until(String(form), async () => form.exec(await text()) ?? undefined),
    address: () => run('location.href'),
    evaluate: run,
    picture: async (width, height) => {
      await send('SetWindowRect', { width, height })
      return Buffer.from(String(await send('TakeScreenshot')), 'base64')
    },
  }
}

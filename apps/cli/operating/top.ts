/**
 * `psephos top`: a live version of `psephos status`. In a terminal, it fills the screen. Otherwise it prints
 * each update as plain text.
 */

import { setTimeout as wait } from 'node:timers/promises'
import { reasonOf } from '../../../core/base/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { unlessAborted } from '../abort.ts'
import type { CommandContext } from '../context.ts'
import { TOP_INTERVAL_MS } from '../limits.ts'
import { sayAdvice } from '../say-advice.ts'
import { withNode } from './ask-node.ts'
import type { OpenScreen } from './screen.ts'
import { loadTasks } from './status.ts'
import { buildSections, drawFrame, pipeText, type TopReport } from './top-frame.ts'

export interface TopOptions extends ConnectionOptions {
  readonly once?: boolean
}

/** The keys that end `top`. In raw mode, Ctrl+C arrives as the character 0x03 instead of a signal. */
const QUIT_KEYS: readonly string[] = ['q', 'Q', '\x03']

/**
 * Keeps refreshing the report until the user presses `q` or Ctrl+C, or a signal arrives. Fails only if the
 * node does not answer the first request.
 */
export async function runTop(options: TopOptions, context: CommandContext): Promise<void> {
  const quit = new AbortController()
  const signal = AbortSignal.any([context.signal(), quit.signal])
  let report: TopReport
  /** Why there is no newer report. */
  let trouble: string | undefined
  let screen: OpenScreen | undefined
  const draw = (): void => {
    if (screen) screen.draw(drawFrame(report, { ...screen.size(), hasColours: context.hasColours }, trouble))
    else if (context.isForPerson)
      sayAdvice(context, ...buildSections(report, trouble).flatMap((section) => [...section, '']))
    else context.say(pipeText(report, trouble), '')
  }
  const onKey = (key: string): void => {
    if (QUIT_KEYS.includes(key.charAt(0))) quit.abort()
  }

  const last = await withNode(options, context, async (askReport) => {
    const ask = async (): Promise<TopReport> => {
      const fresh = await askReport()
      return { ...fresh, tasks: await loadTasks(fresh, options) }
    }

    report = await ask()
    if (!options.once && !context.isJson) screen = context.screen?.open(onKey, draw)
    using _shown = { [Symbol.dispose]: () => screen?.close() }
    draw()
    while (!options.once && (await wait(TOP_INTERVAL_MS, true, { signal }).catch(() => false))) {
      try {
        // The key `q` must not wait for the node's answer.
        const next = await unlessAborted(ask(), signal)
        if (next === undefined) break
        report = next
        trouble = undefined
      } catch (error) {
        // Keep the last report on screen, because the node may restart.
        trouble = reasonOf(error)
      }
      draw()
    }
    return report
  })

  context.end(last)
}

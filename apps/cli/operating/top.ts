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
import { loadTasks } from './status.ts'
import { buildSections, drawFrame, pipeText, type TopReport } from './top-frame.ts'

export interface TopOptions extends ConnectionOptions {
  readonly once?: boolean
}

/** The keys that end `top`. In raw mode, Ctrl+C arrives as the character 0x03 instead of a signal. */
const QUIT_KEYS: readonly string[] = ['q', 'Q', '\x03']

interface Show {
  readonly draw: (report: TopReport, trouble?: string) => void
  readonly close: () => void
}

/**
 * Keeps refreshing the report until the user presses `q` or Ctrl+C, or a signal arrives. Fails only if the
 * node does not answer the first request.
 */
export async function runTop(options: TopOptions, context: CommandContext): Promise<void> {
  const quit = new AbortController()
  const signal = AbortSignal.any([context.signal(), quit.signal])
  const last = await withNode(options, context, async (askReport) => {
    const ask = async (): Promise<TopReport> => {
      const report = await askReport()
      return { ...report, tasks: await loadTasks(report, options) }
    }

    let report = await ask()
    const show = options.once ? showAsText(context) : showLive(context, () => quit.abort())
    try {
      show.draw(report)
      while (!options.once && (await wait(TOP_INTERVAL_MS, true, { signal }).catch(() => false))) {
        try {
          // The key `q` must not wait for the node's answer.
          const next = await unlessAborted(ask(), signal)
          if (next === undefined) break
          report = next
          show.draw(report)
        } catch (error) {
          // Keep the last report on screen, because the node may restart.
          show.draw(report, reasonOf(error))
        }
      }
    } finally {
      show.close()
    }
    return report
  })

  context.end(last)
}

function showAsText(context: CommandContext): Show {
  const draw: Show['draw'] = (report, trouble) =>
    context.isForPerson
      ? sayAdvice(context, ...buildSections(report, trouble).flatMap((section) => [...section, '']))
      : context.say(pipeText(report, trouble), '')
  return { draw, close: () => undefined }
}

function showLive(context: CommandContext, quit: () => void): Show {
  if (context.screen === undefined || context.isJson) return showAsText(context)

  let shown: Parameters<Show['draw']> | undefined
  const redraw = (): void => {
    if (shown !== undefined)
      screen.draw(drawFrame(shown[0], { ...screen.size(), hasColours: context.hasColours }, shown[1]))
  }
  const screen = context.screen.open((key) => {
    if (QUIT_KEYS.some((quitKey) => key.startsWith(quitKey))) quit()
  }, redraw)

  return {
    draw: (...args) => {
      shown = args
      redraw()
    },
    close: screen.close,
  }
}

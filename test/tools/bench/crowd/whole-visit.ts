/**
 * One imitated voter's whole visit with an empty cache: the files, the questions, and the time to read.
 * `test/browser/vote/session-cost.test.ts` compares its connections and requests with those of Chromium.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { SimulatedBrowser } from '../../../../apps/cli/load/device.ts'
import { type LoadSite, PageSession, type ReadyBallot } from '../../../../apps/cli/load/page-session.ts'
import type { CrowdRequest } from './browser.ts'

/** The screens that a voter reads: start, code, question, review and receipt. */
export const SCREENS = 5
/** Files that a browser loads at once over HTTP/1.1. */
const FILES_AT_ONCE = 6

/** The files of a page: those of the first screen, with the HTML first, and those that follow the code. */
export interface PageFiles {
  readonly first: readonly string[]
  readonly later: readonly string[]
  /** Whether the first question uses the connection of the files. */
  readonly carryQuestion: boolean
}

export interface VisitScript {
  readonly files: PageFiles
  /** How long the voter reads each screen. */
  readonly readingMs: number
  readonly onStep?: (step: 'opened' | 'cast') => void
}

/** Finds the files among a browser's requests. */
export function filesIn(requests: readonly CrowdRequest[]): PageFiles {
  const code = requests.findIndex(({ path }) => path.includes('/voter/'))
  const files = (some: readonly CrowdRequest[]) => some.flatMap(({ path, body }) => (body ? [] : [path]))
  const carryQuestion =
    requests.find(({ body }) => body !== undefined)?.connection === requests[0]?.connection
  return { first: files(requests.slice(0, code)), later: files(requests.slice(code)), carryQuestion }
}

/** Visits the page until it shows the receipt. Returns `final`, or the code of what went wrong. */
export async function wholeVisit(
  device: SimulatedBrowser,
  site: LoadSite,
  ballot: ReadyBallot,
  { files, readingMs, onStep }: VisitScript,
): Promise<string> {
  const load = async ([...left]: readonly string[]): Promise<boolean> => {
    const loadRest = async (): Promise<boolean> =>
      left.length === 0 || ((await device.send(site.nodes[0]!, left.shift()!)).status === 200 && loadRest())
    return (await Promise.all(Array.from({ length: FILES_AT_ONCE }, loadRest))).every(Boolean)
  }
  const page = new PageSession(device, site)
  if (!(await load(files.first.slice(0, 1))) || !(await load(files.first.slice(1)))) return 'file-missing'
  device.sendsCookies = files.carryQuestion
  if (!(await page.readElection(ballot))) return 'no-peer'
  device.sendsCookies = false
  onStep?.('opened')
  await sleep(2 * readingMs)
  if (!(await page.lookUp(ballot))) return 'no-peer'
  if (!(await load(files.later))) return 'file-missing'
  await sleep(2 * readingMs)
  onStep?.('cast')
  return page.cast(ballot)
}

/**
 * Leads a visitor through a recount: choosing the archive, watching the progress, and reading the outcome.
 */

import { custodyOf } from '../../../../client/custody/holders.ts'
import { statusFileOf } from '../../../../client/records/archive-status.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { MAX_COMPANION_BYTES } from '../../../../core/election/rules/limits.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { element } from '../../parts/element.ts'
import type { PageFrame, PageScreen } from '../../parts/frame.ts'
import { sleep } from '../../parts/sleep.ts'
import type { ObserverNetwork } from '../network.ts'
import type { ObserverLocale } from '../parts.ts'
import { checkMissing, type DownloadedArchive, loadArchive } from './load.ts'
import { drawOpened, openFile, readStart } from './open-file.ts'
import { type DownloadLinks, drawOutcome, type RecountOutcome } from './outcome.ts'
import { recount } from './recount.ts'
import { createRunningView, type RunningView } from './running.ts'
import { drawStart, titleOf } from './start.ts'
import type { ExtraFiles } from './worker-messages.ts'

/** The parts of the page that a recount uses. */
export interface RecountPage {
  readonly words: () => ObserverLocale
  readonly frame: PageFrame
  readonly network: () => Promise<ObserverNetwork>
  /** Draws an error, and a button that tries again. */
  readonly problem: (error: unknown) => PageScreen
  /** The election to recount. If it is absent, visitors can only recount a file. */
  readonly record?: ElectionRecord | undefined
}

/**
 * How long to wait for the certified record after recounting a file. After that, the outcome is shown without
 * the record.
 */
const RECORD_WAIT_MS = 3000
/** The abort reason that is used when the visitor leaves the screen. */
const LEFT = 'left'

/**
 * Shows the first screen of a recount. Returns a function that stops the recount. Call that function when the
 * visitor leaves.
 */
export function openRecount(page: RecountPage): () => void {
  const { words: locale, frame, network, problem, record } = page
  const uuid = record?.draft.uuid ?? ''
  let stopping = new AbortController()
  let download: DownloadLinks | undefined
  const warnOfLone = createLoneWarning(page)

  const leave = (): void => {
    stopping.abort(LEFT)
    warnOfLone(undefined)
    for (const address of Object.values(download ?? {})) URL.revokeObjectURL(address)
    download = undefined
  }

  const start = (isStopped = false): void => {
    leave()
    warnOfLone(record?.draft.uuid)
    frame.show(() => drawStart(locale(), { record, isStopped, recountHere, recountFile, save }))
  }

  /** Runs a long task and shows a progress screen with a button that stops the task. */
  const runWithProgress = async (
    act: (onProgress: RunningView['update'], signal: AbortSignal) => Promise<void>,
  ): Promise<void> => {
    stopping = new AbortController()
    const { signal } = stopping
    const view = createRunningView(
      locale,
      frame,
      () => titleOf(locale(), record),
      () => stopping.abort(),
    )

    frame.show(view.draw)
    try {
      await act(view.update, signal)
    } catch (error) {
      if (!signal.aborted) frame.show(() => problem(error))
      else if (signal.reason !== LEFT) start(true)
    }
  }

  const save = (): Promise<void> =>
    runWithProgress(async (onProgress, signal) => {
      const loaded = await loadArchive((await network()).client, uuid, onProgress, signal)
      start()
      download = createDownloadLinks(loaded)
      for (const [ending, href] of Object.entries(download))
        element('a', { href, download: `${uuid}.${ending}` }).click()
    })

  const recountHere = (): Promise<void> =>
    runWithProgress(async (onProgress, signal) => {
      const { client } = await network()
      const loaded = await loadArchive(client, uuid, onProgress, signal)
      const { archive, proofs, certified } = loaded
      const companion = new Blob([certified.record.companion ?? ''])
      const recounted = await recount(archive, { onProgress, signal, proofs, companion })
      const isWhole = await checkMissing(client, archive, certified)
      signal.throwIfAborted()
      download = createDownloadLinks(loaded)
      show({ ...recounted, download, isWhole, record: certified.record })
    })

  const recountFile = (file: Blob, beside: ExtraFiles): Promise<void> =>
    runWithProgress(async (onProgress, signal) => {
      const opened = await openFile(file, beside)
      if (typeof opened === 'string' || opened.length > 1)
        return frame.show(() => drawOpened(locale(), opened, recountFile, () => start()))

      const { archive, ...extraFiles } = opened[0]!
      const { companion } = extraFiles
      const recounted = {
        ...(await recount(archive, { onProgress, signal, ...extraFiles })),
        // A file that is too large is cut off, and then fails the check of its hash.
        companion: companion && (await readStart(companion, MAX_COMPANION_BYTES + 1)),
      }

      const { election } = recounted.report
      const asking = isUuid(election) ? fetchRecord(election) : undefined
      const early = await Promise.race([asking, sleep(RECORD_WAIT_MS)])
      signal.throwIfAborted()
      show({ ...recounted, record: early })
      warnOfLone(early?.draft.uuid)

      const late = early ?? (await asking)
      if (late === early || signal.aborted) return
      // The certified record arrived late. Redraw without moving the focus, because the visitor is already
      // reading.
      outcome = { ...recounted, record: late }
      warnOfLone(late?.draft.uuid)
      frame.redraw()
      frame.say(document.querySelector('main h2')?.textContent ?? '')
    })

  let outcome: RecountOutcome
  const show = (recounted: RecountOutcome): void => {
    outcome = recounted
    frame.show(() => drawOutcome(locale(), outcome, () => start()))
  }

  /**
   * Reads the certified record. Resolves to undefined if the network does not answer, or does not know the
   * election.
   */
  const fetchRecord = (election: string): Promise<ElectionRecord | undefined> =>
    network()
      .then(async ({ client }) => (await client.election(election)).record)
      .catch(ignoreError)

  start()
  return leave
}

/** Returns a function that shows an election's warning of a lone validator, in place of the last one. */
function createLoneWarning({
  words: locale,
  frame,
  network,
}: RecountPage): (uuid: string | undefined) => void {
  let shown: string | undefined
  const warn = async (uuid: string): Promise<void> => {
    const { client } = await network()
    const [read, offices] = await Promise.all([client.election(uuid), client.genesis()])
    const lone = custodyOf(read, offices).loneValidator
    if (lone !== undefined && shown === uuid)
      frame.setWarning(() => locale().custody.texts.loneValidator({ name: locale().custody.name(lone) }))
  }

  return (uuid) => {
    shown = uuid
    frame.setWarning(undefined)
    // A recount also works without the network.
    if (uuid !== undefined) warn(uuid).catch(ignoreError)
  }
}

function createDownloadLinks({ archive, proofs, certified }: DownloadedArchive): DownloadLinks {
  const { companion } = certified.record
  const status = statusFileOf(certified.record)
  const addressOf = (content: BlobPart): string =>
    URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }))
  return {
    bel: URL.createObjectURL(archive),
    ...(proofs && { proofs: URL.createObjectURL(proofs) }),
    ...(companion !== undefined && { companion: addressOf(companion) }),
    ...(status && { status: addressOf(status) }),
  }
}

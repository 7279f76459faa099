/**
 * Collects the parts of a home's support file. It opens no key, passphrase or token, and takes no lock. Each part
 * has a time limit, and a part that fails is only noted as missing.
 */

import type { Profiler } from 'node:inspector'
import { basename, resolve } from 'node:path'
import { utf8 } from '../../../core/base/bytes.ts'
import { groupBy, indexBy, mapValues } from '../../../core/base/collections.ts'
import { compact, sortDescending } from '../../../core/base/lists.ts'
import { jsonFileText, reasonOf } from '../../../core/base/text.ts'
import { hasErrorCode, ignoreError } from '../../../core/base/unknown.ts'
import { dataPaths, type PublicHome, readHome, readSettings } from '../../../node/home/home.ts'
import { isSystemdHome, logPath } from '../../../node/home/service.ts'
import { applyDefaultSettings } from '../../../node/home/settings.ts'
import { type CodePlace, recorderPaths, type SavedViews } from '../../../node/monitoring/recorder/files.ts'
import { readLastSigned } from '../../../storage/last-signed.ts'
import { readWal } from '../../../storage/wal.ts'
import { asHomeOwner } from '../operating/owner.ts'
import { readReport, type StatusReport } from '../operating/report.ts'
import { reportText } from '../operating/report-text.ts'
import { consultHome } from '../operating/status.ts'
import { askRecorder, maxAnswerMs, type NodeContact, readRecorded } from './ask-recorder.ts'
import { MAX_HOT_FUNCTIONS, PART_TIMEOUT_MS } from './limits.ts'
import { readJournal, readLogFiles } from './logs.ts'
import { readMachineFacts } from './machine.ts'
import { Redactor, selectSettings } from './redact.ts'
import { type Manifest, NODE_STATES, type PartName } from './support-file.ts'

export interface Collected {
  readonly manifest: Omit<Manifest, 'release'>
  readonly parts: Readonly<Partial<Record<PartName, string>>>
  readonly report: StatusReport | undefined
}

/** What the parts are made of. A promise has settled, and rejects with the reason why its parts are missing. */
interface Sources {
  readonly directory: string
  readonly contact: NodeContact
  readonly profileSeconds: number
  readonly home: PublicHome | undefined
  readonly settings: PublicHome['settings'] | undefined
  readonly views: Promise<SavedViews>
  readonly previous: Promise<SavedViews>
  readonly report: StatusReport | undefined
  readonly journal: Promise<string> | undefined
}

export async function collectParts(directory: string, profileSeconds: number): Promise<Collected> {
  // The home's owner may not read the journal.
  const journal = isSystemdHome(directory) ? readJournal(directory) : undefined
  await journal?.catch(ignoreError)

  return asHomeOwner(directory, async () => {
    const contact = await limitTime(
      askRecorder(directory, profileSeconds),
      2 * PART_TIMEOUT_MS + maxAnswerMs(profileSeconds),
    ).catch((error: unknown): NodeContact => ({ state: 'silent', profileFault: reasonOf(error) }))
    const paths = recorderPaths(directory)
    const views = contact.views
      ? Promise.resolve(contact.views)
      : loadViews(paths.views, 'the last run of the node has saved nothing')
    const previous = loadViews(paths.previousViews, 'no earlier run has saved anything')
    const [home, settings, report, earlier] = await Promise.all([
      limitTime(readHome(directory)).catch(ignoreError),
      limitTime(readSettings(directory)).catch(ignoreError),
      views.then(extractReport).catch(ignoreError),
      previous.then(extractReport).catch(ignoreError),
    ])

    const redactor = new Redactor(settings, home?.genesis, compact([report, earlier]))
    const sources = { directory, contact, profileSeconds, home, settings, views, previous, report, journal }
    const parts: Partial<Record<PartName, string>> = {}
    const missing: Record<string, string> = {}
    // All parts are read at once, and noted in their order.
    const reads = Object.entries(createPartReaders(sources, redactor)).map(
      ([name, read]) => [name, limitTime(Promise.try(read))] as const,
    )
    await Promise.allSettled(reads.map(([, text]) => text))
    for (const [name, text] of reads)
      try {
        parts[name as PartName] = await text
      } catch (error) {
        missing[name] = redactor.redactText(reasonOf(error))
      }

    const { state, profile } = contact
    const hotFunctions = profile === undefined ? [] : listHotFunctions(profile as Profiler.Profile)
    const stack = contact.stack?.map(describePlace)
    const name = settings?.name ?? report?.name ?? basename(resolve(directory))
    return { manifest: { name, writtenAt: Date.now(), state, missing, hotFunctions, stack }, parts, report }
  })
}

function createPartReaders(
  { directory, contact, profileSeconds, home, settings, views, previous, report, journal }: Sources,
  redactor: Redactor,
): Readonly<Record<PartName, () => string | Promise<string>>> {
  const readJsonView = async (name: keyof SavedViews['texts'], indent?: number): Promise<string> =>
    redactor.redactJson(JSON.parse(viewOf(await views, name)), indent)
  const { log, olderLog } = recorderPaths(directory)

  return {
    'status.txt': async () => redactor.redactText(`${reportText(extractReport(await views))}\n`),
    'status.json': () => readJsonView('status', 2),
    'consensus.json': () => readJsonView('consensus', 2),
    'blocks.json': () => readJsonView('blocks'),
    'metrics.txt': async () => redactor.redactText(viewOf(await views, 'metrics')),
    'history.json': () => readJsonView('history'),
    'settings.json': () =>
      settings === undefined
        ? fail('node.yaml cannot be used: see psephos config check')
        : redactor.redactJson(selectSettings(applyDefaultSettings(settings)), 2),
    'home.json': async () => {
      const facts = await consultHome(contact.state === 'running' ? report : undefined, home)
      // Say where the WAL and the last-signed record stand, and give none of their content.
      const paths = dataPaths(directory)
      const wal = await readWal(paths.journal).then(
        (read) => (read?.ok ? { height: read.height, records: read.records.length } : read?.what),
        reasonOf,
      )
      const lastSigned = await readLastSigned(paths.lastSigned).then((read) => read?.recorded?.slot, reasonOf)
      return redactor.redactJson({ ...facts, wal, lastSigned }, 2)
    },
    'machine.json': async () => jsonFileText(await readMachineFacts(directory, contact.pid)),
    'node.log': async () =>
      redactor.redactLog(await readLogFiles([olderLog, log])) || fail('the node has recorded no line'),
    'service.log': async () =>
      redactor.redactLog(await (journal ?? readLogFiles([logPath(directory)]))) ||
      fail('neither systemd nor psephos setup keeps a log of this node'),
    'previous-run.json': async () => {
      const { savedAt, texts } = await previous
      const { status, consensus, history } = texts
      const parsed = mapValues({ status, consensus, history }, (text) => text && JSON.parse(text))
      return redactor.redactJson({ savedAt, ...parsed })
    },
    'profile.cpuprofile': () => {
      if (contact.profile !== undefined) return redactor.redactJson(contact.profile)
      const reason =
        profileSeconds === 0 ? '--profile was not given' : `the node ${NODE_STATES[contact.state]}`
      return fail(contact.profileFault ?? reason)
    },
  }
}

function loadViews(path: string, ifMissing: string): Promise<SavedViews> {
  return limitTime(readRecorded<SavedViews>(path)).catch((error: unknown) =>
    fail(hasErrorCode(error, 'file-not-found') ? ifMissing : reasonOf(error)),
  )
}

function viewOf({ texts, faults }: SavedViews, name: keyof SavedViews['texts']): string {
  return texts[name] ?? fail(faults[name] ?? 'the node did not give it')
}

function extractReport(views: SavedViews): StatusReport {
  return readReport(utf8(viewOf(views, 'status')))
}

async function limitTime<T>(work: Promise<T>, limitMs = PART_TIMEOUT_MS): Promise<T> {
  const late = Promise.withResolvers<never>()
  using _timer = setTimeout(
    () => late.reject(new Error(`it took over ${limitMs} ms: check the disk`)),
    limitMs,
  )
  return await Promise.race([work, late.promise])
}

function fail(reason: string): never {
  throw new Error(reason)
}

/** Lists the functions with the most samples, each with its share and its caller. */
function listHotFunctions({ nodes, samples = [] }: Profiler.Profile): readonly string[] {
  const callers = new Map(
    nodes.flatMap(({ children = [], callFrame }) => children.map((id) => [id, callFrame] as const)),
  )
  const byId = indexBy(nodes, ({ id }) => id)
  const byPlace = groupBy(samples, (id) => {
    const caller = callers.get(id)
    return (
      describePlace(byId.get(id)!.callFrame) + (caller?.url ? `, called by ${describePlace(caller)}` : '')
    )
  })
  const shares = [...byPlace].map(([name, { length }]) => ({
    name,
    percent: (100 * length) / samples.length,
  }))

  return sortDescending(shares, ({ percent }) => percent)
    .filter(({ percent }) => percent >= 1)
    .slice(0, MAX_HOT_FUNCTIONS)
    .map(({ name, percent }) => `${Math.round(percent)}% ${name}`)
}

function describePlace({ functionName, url, lineNumber }: CodePlace): string {
  return (functionName || '(anonymous)') + (url ? ` (${basename(url)}:${lineNumber + 1})` : '')
}

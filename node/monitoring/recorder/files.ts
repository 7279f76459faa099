/**
 * Defines the files in `data/recorder/`, through which a node's recorder and `psephos support` talk. Files need no
 * port and no token: the rights of the home decide who may ask.
 *
 * A command creates the empty file `ask-ID-SECONDS`, where SECONDS is the length of the wanted profile, or 0. The
 * recorder deletes it at once, and later writes `answer-ID`, which the command deletes.
 */
import { join } from 'node:path'
import { dataPaths } from '../../home/home.ts'

/** The node's views of itself. All but `blocks` are responses of the operator's server. */
export const VIEW_NAMES = ['status', 'consensus', 'metrics', 'history', 'blocks'] as const
export type ViewName = (typeof VIEW_NAMES)[number]

/** The content of `views` and `previousViews`, as JSON in gzip. */
export interface SavedViews {
  /** In milliseconds since 1970. */
  readonly savedAt: number
  readonly texts: Readonly<Partial<Record<ViewName, string>>>
  /** Why each other view is missing. */
  readonly faults: Readonly<Partial<Record<ViewName, string>>>
}

/** The content of an answer, as JSON in gzip. */
export interface RecorderAnswer {
  /** Absent if the main thread has given none in time. */
  readonly views?: SavedViews | undefined
  /** A profile of the main thread, in the format of Chrome's developer tools. */
  readonly profile?: object
  readonly profileFault?: string
  /** The calls in which a blocked main thread is, the innermost first. */
  readonly stack?: readonly CodePlace[] | undefined
}

export interface CodePlace {
  readonly functionName: string
  readonly url: string
  /** Counts from 0. */
  readonly lineNumber: number
}

export type RecorderPaths = Readonly<
  Record<'folder' | 'pid' | 'views' | 'previousViews' | 'log' | 'olderLog', string>
>

export function recorderPaths(home: string): RecorderPaths {
  const folder = dataPaths(home).recorder
  return {
    folder,
    pid: join(folder, 'pid'),
    views: join(folder, 'views.json.gz'),
    previousViews: join(folder, 'previous-views.json.gz'),
    log: join(folder, 'log'),
    olderLog: join(folder, 'older-log'),
  }
}

/**
 * Defines the types for the desk's pages. `index.ts` lists all pages, the server calls them, and `frame/`
 * wraps their content in an HTML document.
 */

import type { PageNotice } from '../../../client/format/notices.ts'
import { hasFields } from '../../../core/base/collections.ts'
import type { Desk } from '../model/desk.ts'
import type { Practice } from '../model/practice/practice.ts'
import type { SubmittedForm } from './forms.ts'
import type { PageContent } from './frame/components.ts'
import type { LocalTexts } from './frame/format.ts'

/** One request for a page, with everything that the page needs to answer it. */
export interface DeskPageRequest extends Desk {
  readonly texts: LocalTexts
  readonly practice: Practice
  /** The base address of the desk's pages, such as `http://127.0.0.1:4711/Xm3q/`. */
  readonly address: string
  /** The query parameters of the request's URL. */
  readonly query: Readonly<Record<string, string | undefined>>
  /** Closes the desk once the response to this request has been sent. */
  readonly close: () => void
}

/** The election, poll or meeting that a page is about. */
export interface PageSubject {
  /** Empty if the draft has no name yet. */
  readonly name: string
  readonly timeZone: string
}

export type ScreenNotice = PageNotice<PageContent>

/** A page to show. */
export interface DeskScreen {
  /** The text for both the document's title and the page's heading. */
  readonly title: string
  readonly body: PageContent
  /** The frame puts the most urgent notice above the body, and the others below it. */
  readonly notices?: readonly ScreenNotice[]
  readonly subject?: PageSubject | undefined
  /** The errors in the submitted form. */
  readonly errors?: FieldErrors
  /** The URL and the text of the back link at the top of the page. */
  readonly back?: readonly [string, string]
  /** Whether the page shows the progress of background work, and must reload when that work ends. */
  readonly isWaiting?: boolean
  /** Whether the body states the deadline of the page's task, which the frame then leaves out. */
  readonly statesDeadline?: boolean
  /** The ids of the forms that have led to this screen (`frame/unsent.ts`). */
  readonly sent?: string
}

/** The errors in a form. Maps a field's name to its error message. The key `''` stands for the whole form. */
export type FieldErrors = Readonly<Record<string, string>>

export function hasErrors(errors: FieldErrors): boolean {
  return hasFields(errors)
}

/** A file that the browser shows or saves. */
export interface DownloadResponse {
  readonly content: Uint8Array | string | AsyncIterable<Uint8Array>
  readonly type: string
  /** The file name under which the browser saves the content. Content with its own `policy` is shown first. */
  readonly saveAs?: string
  /** A content security policy that replaces the desk's default policy. */
  readonly policy?: string
}

/** A redirection to another page. */
export interface RedirectResponse {
  readonly goTo: string
}

export type PageResponse = DeskScreen | RedirectResponse | DownloadResponse

export interface DeskPage {
  /** The page's path below the desk's base address, such as `draft` or `vote/drafts.json`. */
  readonly path: string
  /** Whether the page works before the clerk has chosen a network. */
  readonly needsNoNetwork?: boolean
  /** Draws the page, without changing any data. */
  readonly show: (request: DeskPageRequest) => Promise<PageResponse>
  /** Whether `submit` changes nothing either. "Back" and "Reload" then answer the form anew. */
  readonly onlyReads?: boolean
  /** Handles a submitted form. Redirects after a change. The server keeps a screen, and redirects to it. */
  readonly submit?: (request: DeskPageRequest, form: SubmittedForm) => Promise<PageResponse>
}

type PageQuery = Readonly<Record<string, string | number>>

/** Returns the relative address of a page of the desk. A string as `query` is the id of the page's election. */
export function linkTo(path: string, query: string | PageQuery = {}, more: PageQuery = {}): string {
  const pairs = Object.entries({ ...(typeof query === 'string' ? { election: query } : query), ...more })
  const parameters = new URLSearchParams(pairs.map(([name, value]) => [name, String(value)]))
  return parameters.size === 0 ? path : `${path}?${parameters}`
}

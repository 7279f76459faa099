/**
 * Writes and reads all links to the pages. This file has no imports, because a page reads its link before it
 * loads the client.
 *
 * | page | after `#` |
 * |---|---|
 * | the voters' | `ID`, `ID/` or `ID/CODE` |
 * | the observers', `results.html` | `ID`, `ID/PLACE` or `/PLACE` (`apps/pages/results/main.ts`) |
 *
 * A page sends an id to the nodes, which must never see a voting code. Some ids look like a code without its
 * hyphens, so a slash marks them as ids.
 */

export type PageLink = VotersLink | ObserversLink

export interface VotersLink {
  readonly page: 'vote'
  readonly id?: string | undefined
  /** The voting code as it stands in the link. It can be mistyped or cut off. */
  readonly code?: string | undefined
  /** In place of `id`: a text that can be an id, a voting code, or a damaged one. It must not be sent. */
  readonly unclear?: string
}

export interface ObserversLink {
  readonly page: 'results'
  readonly id?: string | undefined
  readonly place?: string | undefined
}

const NAMED = /#\/*([1-9A-HJ-NP-Za-km-z]{14,64})(?:[#/]+([^#/?&]*)|[?&]|$)/

/** A code has 22 characters without its hyphens, or a few more or fewer if it is mistyped. */
const isLikeCode = (id: string): boolean => id.length >= 15 && id.length <= 29

/**
 * Writes a link. `site` is the address of the voters' page, and `search` a query such as `?lang=de`. Without
 * `site`, the link stays on its page.
 */
export function writeLink(link: PageLink, site?: string, search = ''): string {
  const { page, id = '' } = link
  const detail = page === 'vote' ? (link.code ?? (isLikeCode(id) ? '' : undefined)) : link.place
  const fragment = detail === undefined ? id : `${id}/${detail}`
  if (site === undefined) return `#${fragment}`
  return `${site}${page === 'vote' ? '' : 'results.html'}${search}${fragment && `#${fragment}`}`
}

/**
 * Reads a link to a page, or its part after `#`. Tolerates percent-encoding, even if applied twice, appended
 * parameters, and the blanks, quote marks and final punctuation that scanners, mail programs and people add.
 */
export function readLink(page: 'vote', text: string): VotersLink
export function readLink(page: 'results', text: string): ObserversLink
export function readLink(page: PageLink['page'], text: string): PageLink {
  const link = decodePercents(text)
    .normalize('NFKC')
    .replace(/[\s>\p{C}]/gu, '')
    .replace(/[^\p{L}\p{N}/]+$/u, '')
  if (page === 'results') {
    const [, id, place] = /#([^/?&]*)\/?([^/?&]*)/.exec(link) ?? []
    return { page, id: id || undefined, place: place || undefined }
  }

  const fragment = link.includes('#') ? link : `#${link.split('/').filter(Boolean).slice(-2).join('/')}`
  const [, id, code] = NAMED.exec(fragment) ?? []
  if (id !== undefined && (code !== undefined || !isLikeCode(id)))
    return { page, id, code: code || undefined }
  const unclear = id ?? /#(.+)/.exec(fragment)?.[1]
  return unclear === undefined ? { page, id, code } : { page, unclear }
}

function decodePercents(text: string): string {
  try {
    return decodeURIComponent(text.replace(/%(?:25)+/g, '%'))
  } catch {
    return text
  }
}

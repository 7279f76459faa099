/** Decides where a screen puts its notices. The desk and the voters' page share this rule. */

export type NoticeAudience = 'voter' | 'registrar' | 'administrator'

export interface PageNotice<Content> {
  /** Default: everybody. */
  readonly audience?: NoticeAudience
  /** Whether the notice is true of the present situation. Default: true. */
  readonly when?: boolean
  /** The reader must `act`, or should `know` something. `background` belongs on the page of rules. */
  readonly rank: 'act' | 'know' | 'background'
  /** By when the reader must act, in milliseconds since 1970. */
  readonly deadline?: number | undefined
  readonly content: Content
}

export interface SortedNotices<Content> {
  /** The only notice above the main button. */
  readonly first: PageNotice<Content> | undefined
  /** The notices below the main button. */
  readonly others: readonly PageNotice<Content>[]
  readonly background: readonly PageNotice<Content>[]
}

/** Sorts the notices that concern a reader. Those that need action come first, by their deadlines. */
export function sortNotices<Content>(
  notices: readonly PageNotice<Content>[],
  roles: readonly NoticeAudience[],
): SortedNotices<Content> {
  const due = notices
    .filter(({ when = true, audience }) => when && (audience === undefined || roles.includes(audience)))
    .sort((a, b) => (a.deadline ?? Number.MAX_VALUE) - (b.deadline ?? Number.MAX_VALUE))
  const ranked = (rank: PageNotice<Content>['rank']): PageNotice<Content>[] =>
    due.filter((notice) => notice.rank === rank)

  const [first, ...others] = [...ranked('act'), ...ranked('know')]
  return { first, others, background: ranked('background') }
}

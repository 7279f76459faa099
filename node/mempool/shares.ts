/**
 * Divides the mempool's verified transactions into shares, so that no party takes all the space in the
 * mempool or in blocks. A share is a queue with its own quota. Each election has a share for its ballots.
 * Each administrator, registrar, trustee and validator has a share for its transactions. A transaction counts
 * towards a share only after it is verified, because until then its author may be forged
 * (`unverified-quota.ts`).
 *
 * An election has a second share for repeats. A repeat is a ballot whose voter has another ballot that is
 * waiting or has recently become final (`slots.ts`). So voters who vote again and again delay only each
 * other, and never another voter's first ballot.
 *
 * An administrator can create any number of elections and trustees, and thus any number of shares. To keep
 * this fair, shares are combined into groups. The shares of an administrator's elections form one group, and
 * the shares of those elections' trustees form a second group. Every other share is a group of its own.
 *
 * In the mempool, a share may use up to `ROOM_SHARE` times as much space as is still free (Choudhury and
 * Hahne, "Dynamic queue length thresholds for shared-memory packet switches", 1998). For a group, the factor
 * is three times as high. So a share leaves space for the other shares in its group, and a group leaves space
 * for other groups.
 *
 * In a block, all groups get equal parts, and each group's part is split equally among its shares. Within a
 * share, the oldest transaction goes first. A block begins with one transaction, however large, from the
 * group and share that have waited longest. So every share eventually gets a turn, even if a single block has
 * no room for all shares.
 */
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { MempoolEntry } from './entry.ts'
import { mergeQueuesFairly } from './fair-queueing.ts'
import { ROOM_SHARE } from './limits.ts'
import { LinkedList, type LinkedListNode } from './linked-list.ts'
import type { SpaceUsed } from './usage.ts'

/** Returns the key of the administrator who drafted an election. */
export type AdministratorOf = (uuid: string) => Uint8Array | undefined

/** Whether a ballot must wait for the next minute, or for an older ballot of its voter. */
export type IsDeferred = (entry: MempoolEntry) => boolean

/** Rules for merging the shares' queues. By default, all transactions cost the same and none is left out. */
export interface MergeRules {
  readonly costOf?: (entry: MempoolEntry) => number
  /** Whether to leave out this transaction and all later transactions of its share. */
  readonly endsShare?: (entry: MempoolEntry) => boolean
  /** Whether to include this transaction. A skipped transaction is not charged to its share. */
  readonly isWanted?: (entry: MempoolEntry) => boolean
}

/**
 * Whether a transaction of this size fits into the free space and into its party's quota. The quota is the
 * free space multiplied by `quotaFactor`. `used` is the space that the party already uses.
 */
export function fitsQuota(
  used: SpaceUsed | undefined,
  size: number,
  free: SpaceUsed,
  quotaFactor: number = ROOM_SHARE,
): boolean {
  return (
    free.count >= 1 &&
    free.bytes >= size &&
    (used?.count ?? 0) + 1 <= quotaFactor * free.count &&
    (used?.bytes ?? 0) + size <= quotaFactor * free.bytes
  )
}

interface Group {
  readonly name: string
  count: number
  bytes: number
  /** The group's shares. The share whose turn is next comes first. */
  readonly shares: Set<Share>
}

interface Share {
  readonly name: string
  readonly group: Group
  count: number
  bytes: number
  /** Transactions that wait for a block, the oldest first. */
  readonly waiting: LinkedList<MempoolEntry>
  /**
   * The names of the shares that have had a turn in a block while this share was first in its group. Each of
   * them can send the group to the back of the queue only once (see `requeueServedShares`).
   */
  readonly passedBy: Set<string>
}

export class MempoolShares {
  /** The shares with transactions in the mempool, by name. */
  readonly #shares = new Map<string, Share>()
  /** The groups with transactions in the mempool, by name. The group whose turn is next comes first. */
  readonly #groups = new Map<string, Group>()
  /** The number of groups with waiting ballots. */
  #ballotGroups = 0
  readonly #administratorOf: AdministratorOf
  readonly #isDeferred: IsDeferred

  constructor(administratorOf: AdministratorOf, isDeferred: IsDeferred = () => false) {
    this.#isDeferred = isDeferred
    this.#administratorOf = administratorOf
  }

  /** Whether a transaction of this size fits into the quotas of its share and its group. */
  hasRoom(transaction: Transaction, size: number, free: SpaceUsed, isRepeat = false): boolean {
    const share = this.#shares.get(this.shareOf(transaction, isRepeat))
    const group = share?.group ?? this.#groups.get(this.#buildGroupName(transaction))
    return fitsQuota(share, size, free) && fitsQuota(group, size, free, 3 * ROOM_SHARE)
  }

  /** Returns the name of a transaction's group. */
  groupOf(transaction: Transaction): string {
    return this.#shares.get(this.shareOf(transaction))?.group.name ?? this.#buildGroupName(transaction)
  }

  /** Returns the space that a group's waiting transactions use, or undefined if it has none. */
  spaceUsedByGroup(group: string): SpaceUsed | undefined {
    return this.#groups.get(group)
  }

  /**
   * Returns how many more ballots of a share may wait. The total, `maxBallots`, is divided equally among the
   * groups that have ballots, and a group's part is divided equally among its shares.
   */
  countFreePlaces(shareName: string, groupName: string, maxBallots: number): number {
    const share = this.#shares.get(shareName)
    const group = this.#groups.get(groupName)
    const groupCount = this.#ballotGroups + (group === undefined ? 1 : 0)
    const shareCount = (group?.shares.size ?? 0) + (share === undefined ? 1 : 0)
    return maxBallots / groupCount / shareCount - (share?.count ?? 0)
  }

  /** Adds a verified transaction to its share's queue. Returns the link that `remove` needs. */
  add(entry: MempoolEntry): LinkedListNode<MempoolEntry> {
    const name = this.shareOf(entry.transaction, entry.isRepeat)
    const share = this.#shares.get(name) ?? this.#createShare(name, this.#buildGroupName(entry.transaction))

    if (share.group.count === 0 && entry.transaction.kind === 'ballot') this.#ballotGroups++
    adjustShareUsage(share, entry, 1)
    return share.waiting.add(entry)
  }

  remove(link: LinkedListNode<MempoolEntry>): void {
    const name = this.shareOf(link.value.transaction, link.value.isRepeat)
    const share = this.#shares.get(name)
    assert(share !== undefined, 'a transaction is counted while it waits')

    adjustShareUsage(share, link.value, -1)
    share.waiting.remove(link)
    if (share.count > 0) return

    this.#shares.delete(name)
    share.group.shares.delete(share)
    if (share.group.count > 0) return

    this.#groups.delete(share.group.name)
    if (link.value.transaction.kind === 'ballot') this.#ballotGroups--
  }

  /**
   * Returns the waiting transactions that a block may have made invalid. These are all transactions except
   * the ballots of elections that still accept ballots.
   */
  listPossiblyInvalid(mayGetBallots: (election: string) => boolean): readonly MempoolEntry[] {
    const found: MempoolEntry[] = []
    for (const { waiting } of this.#shares.values()) {
      const oldest = waiting.first?.value.transaction
      if (oldest?.kind === 'ballot' && mayGetBallots(oldest.ballot.uuid)) continue
      for (let link = waiting.first; link !== undefined; link = link.after) found.push(link.value)
    }
    return found
  }

  /**
   * Sends the shares and groups that have had their turn in a block to the back of the queue. Call this
   * method before the block's transactions are removed.
   *
   * A share has had its turn if its oldest transaction is among `ids`. A group has had its turn if its first
   * share has. So a large transaction that did not fit keeps its place, even if smaller ones filled up the
   * block. A deferred ballot (`IsDeferred`) never counts as the oldest transaction, because its share could
   * otherwise stay first forever.
   *
   * A party can send different transactions to each node. The nodes' mempools then disagree about which
   * transaction is oldest in a share, and which share is first in a group. So `blockShares` lists the shares
   * that had a turn according to the block itself. These shares and their groups go to the back,
   * whatever this mempool holds. However, each listed share can send its group to the back only once, until
   * the group's first share has had its own turn. Otherwise a cheating proposer could keep the first share
   * waiting forever.
   */
  requeueServedShares(
    ids: ReadonlySet<string>,
    blockShares: ReadonlyMap<string, Transaction> = new Map(),
  ): void {
    const servedGroups = new Set<Group>()
    for (const [name, transaction] of blockShares) {
      const group = this.#groups.get(this.groupOf(transaction))
      const [firstShare] = group?.shares ?? []
      if (firstShare === undefined || firstShare.passedBy.has(name)) continue
      firstShare.passedBy.add(name)
      servedGroups.add(firstShare.group)
    }

    for (const group of [...this.#groups.values()]) {
      for (const [position, share] of [...group.shares].entries()) {
        const oldest = this.#findOldestNotDeferred(share)
        const isServed = oldest === undefined || ids.has(oldest.id) || blockShares.has(share.name)
        if (!isServed) continue

        if (position === 0) servedGroups.add(group)
        share.passedBy.clear()
        if (group.shares.delete(share)) group.shares.add(share)
      }

      if (servedGroups.has(group) && this.#groups.delete(group.name)) this.#groups.set(group.name, group)
    }
  }

  /** Yields each share's oldest transaction that is not deferred, or its oldest if all are deferred. */
  *iterateOldestPerShare(): Generator<MempoolEntry> {
    for (const share of this.#shares.values()) {
      const oldest = this.#findOldestNotDeferred(share) ?? share.waiting.first?.value
      assert(oldest !== undefined, 'a share has a transaction')
      yield oldest
    }
  }

  /** Yields the waiting transactions in fair order. Skips ballots that must stay out of the next block. */
  iterateFairly(rules: MergeRules = {}): Generator<MempoolEntry> {
    const groups = [...this.#groups.values()].map(({ shares }) => [...shares])
    const firstShare = groups[0]?.[0]
    const fairness = {
      costOf: rules.costOf ?? (() => 1),
      lead: firstShare && this.#findOldestNotDeferred(firstShare),
    }

    const shareQueues = groups.map((shares) => shares.map((share) => this.#iterateShare(share, rules)))
    const groupQueues = shareQueues.map((queues) => mergeQueuesFairly(queues, fairness))
    return mergeQueuesFairly(groupQueues, fairness)
  }

  *#iterateShare({ waiting }: Share, { endsShare, isWanted }: MergeRules): Generator<MempoolEntry> {
    for (let link = waiting.first; link !== undefined; link = link.after) {
      const entry = link.value
      if (endsShare?.(entry) === true) return
      if (isWanted?.(entry) !== false && !this.#isDeferred(entry)) yield entry
    }
  }

  /** Returns a share's oldest transaction, skipping ballots that must stay out of the next block. */
  #findOldestNotDeferred({ waiting }: Share): MempoolEntry | undefined {
    let link = waiting.first
    while (link !== undefined && this.#isDeferred(link.value)) link = link.after
    return link?.value
  }

  #createShare(name: string, groupName: string): Share {
    const group = this.#groups.get(groupName) ?? { name: groupName, count: 0, bytes: 0, shares: new Set() }
    const share: Share = { name, group, count: 0, bytes: 0, waiting: new LinkedList(), passedBy: new Set() }

    group.shares.add(share)
    this.#groups.set(groupName, group)
    this.#shares.set(name, share)
    return share
  }

  /** Returns the name of a transaction's share. A share of ballots never has the same name as a group. */
  shareOf(transaction: Transaction, isRepeat = false): string {
    if (transaction.kind === 'ballot')
      return isRepeat ? `${transaction.ballot.uuid}/repeats` : transaction.ballot.uuid

    const group = this.#buildGroupName(transaction)
    if (transaction.kind === 'mixingPiece') return `${group}/${transaction.uuid}/${transaction.owner}`
    return 'trustee' in transaction ? `${group}/${toHex(transaction.trustee)}` : group
  }

  #buildGroupName(transaction: Transaction): string {
    // All evidence forms one group, because the `validator` field of an evidence transaction names the
    // accused, not the author.
    if (transaction.kind === 'evidence') return '/evidence'
    if ('validator' in transaction) return `/validator/${toHex(transaction.validator)}`
    if ('administrator' in transaction) return `/administrator/${toHex(transaction.administrator)}`
    if ('registrar' in transaction) return `/registrar/${toHex(transaction.registrar)}`
    if ('holder' in transaction) return `/holder/${toHex(transaction.holder)}`

    const isBallot = transaction.kind === 'ballot'
    const administrator = this.#administratorOf(isBallot ? transaction.ballot.uuid : transaction.uuid)
    return `/${isBallot ? 'ballots' : 'trustees'}/${toHex(administrator ?? new Uint8Array(0))}`
  }
}

/** Counts a transaction that enters (`change` is 1) or leaves (-1) a share and its group. */
function adjustShareUsage(share: Share, { bytes }: MempoolEntry, change: 1 | -1): void {
  share.count += change
  share.bytes += change * bytes.length
  share.group.count += change
  share.group.bytes += change * bytes.length
}

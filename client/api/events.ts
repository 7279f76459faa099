/** The events of a network, as `LightClient.events`, `psephos light events` and `api/events` give them. */

/**
 * Which events a listener gets. An event must match one value of each given filter. With a filter, there are no
 * events of offices, motions, addresses or the protocol.
 */
export interface EventOptions {
  /** The cursor of the last event that was handled, or `now`. Default: all events since the genesis. */
  readonly after?: string | undefined
  /** The ids of elections, polls or series, which also select their corrected copies. They need not exist yet. */
  readonly election?: string | readonly string[] | undefined
  /** The public keys of the administrators that drafted the elections, in hexadecimal. */
  readonly organiser?: string | readonly string[] | undefined
}

/** Something that happened on a network. Later releases may add types. */
export type NetworkEvent = {
  /** The uuid of the election, the public key of the office holder, or the id of the network. */
  readonly subject: string
  /** The block time at which it took effect, in milliseconds since 1970. */
  readonly time: number
  /** Store it, and pass it as `after` to go on behind this event. It works at every node of the network. */
  readonly cursor: string
} & (
  | (ElectionEvent & { readonly name: string; readonly organiser: string })
  | {
      readonly type: 'joined' | 'left'
      readonly office: 'validator' | 'administrator' | 'registrar' | 'trustee'
      readonly name: string
    }
  | { readonly type: 'upgraded'; readonly version: number }
  /** A validator has proposed a change to the network. `psephos governance approve` takes the id `motion`. */
  | {
      readonly type: 'proposed'
      readonly motion: string
      readonly proposer: string
      readonly measure: MeasureSummary
    }
  /** A quorum has approved a motion. This ends all open motions. */
  | { readonly type: 'decided'; readonly measure: MeasureSummary }
  /** A motion has ended without a decision. Without `motion`, a decision was dropped before it took effect. */
  | { readonly type: 'lapsed'; readonly motion?: string; readonly measure: MeasureSummary }
  /** The validator with the public key `subject` has published new addresses. */
  | { readonly type: 'moved'; readonly name: string; readonly addresses: readonly string[] }
  /** The validators have removed a picture or another file of the election `subject`. Delete your copy of it. */
  | { readonly type: 'file-removed'; readonly reason: string }
)

/** A change to the network on which the validators decide. Later releases may add kinds. */
export type MeasureSummary =
  | { readonly kind: 'upgrade'; readonly version: number }
  | { readonly kind: 'parameters'; readonly values: { readonly [name: string]: number } }
  | {
      readonly kind: 'offices'
      readonly changes: readonly {
        readonly office: 'validator' | 'administrator' | 'registrar' | 'trustee'
        readonly leaving?: { readonly name: string; readonly publicKey: string }
        readonly joining?: { readonly name: string; readonly publicKey: string }
      }[]
    }
  /** Removes a file of the election `uuid`, or lifts a hold on its disposal. */
  | { readonly kind: 'removeFile' | 'liftHold'; readonly uuid: string; readonly reason: string }

/** What happened to an election. */
export type ElectionEvent =
  /** `corrects` is the uuid of the election whose corrected copy this is. */
  | {
      readonly type: 'drafted'
      readonly opensAt: number
      readonly closesAt: number
      readonly corrects?: string
    }
  /** An election that the registrars reopen is `opened` and `closed` again. A meeting's roster is `closed` at its end. */
  | { readonly type: 'opened' | 'closed' | 'declared' }
  /**
   * `voted` of the `voters` have an online ballot that counts. This is the present figure, and no history: a
   * listener gets it at each start and when it has changed, until the count begins. It repeats the last cursor.
   */
  | { readonly type: 'turnout'; readonly voted: number; readonly voters: number }
  /** The registrars changed the plans. `closesAt` is set for `move`. */
  | {
      readonly type: 'changed'
      readonly change: 'close' | 'move' | 'withdraw' | 'replace' | 'proxy' | 'add' | 'remove'
      readonly reason: string
      readonly closesAt?: number
    }
  /** The online ballots are counted. `voted` is their number. It comes again if sealed ballots are opened. */
  | { readonly type: 'counted'; readonly voted: number }
  /** The election has no result. */
  | { readonly type: 'cancelled' | 'failed'; readonly reason: string }
  /** The registrars have decided to delete the ballots, rolls and files, at `dueAt` or later. */
  | { readonly type: 'disposal-scheduled'; readonly dueAt: number; readonly reason: string }
  /** A hold ends a scheduled disposal, and forbids one until it is lifted. `holder` is a public key. */
  | { readonly type: 'held' | 'hold-lifted'; readonly holder: string; readonly reason: string }
  /** The nodes delete the ballots, rolls and files now. */
  | { readonly type: 'disposed' }

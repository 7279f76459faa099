/**
 * Makes the requests that the voters' page makes for one vote, but verifies no answer, so that one machine can
 * imitate a crowd. `test/browser/vote/requests.test.ts` compares these requests with those of a real browser.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { backOffMs } from '../../../client/queries/back-off.ts'
import { type AttemptEnd, CastSchedule } from '../../../client/queries/schedule.ts'
import { sortDescending } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeHeader } from '../../../core/ledger/blocks/block.ts'
import { DEFAULT_PARAMETERS } from '../../../core/ledger/genesis.ts'
import { maxAwakeGapMs } from '../../../core/ledger/protocol-version.ts'
import type { BlockHeader } from '../../../core/ledger/types.ts'
import { encodeForm, FORM_TYPE } from '../../../network/http/form.ts'
import { isBusyStatus } from '../../../network/http/transport.ts'
import { encodeLightRequest } from '../../../network/messages/blocks.ts'
import { encodeUuid } from '../../../network/messages/queries.ts'
import { decodeOutcomes } from '../../../network/messages/transactions.ts'
import { type CastRequest, encodeCastRequest, encodeVoterRequest } from '../../../network/messages/voting.ts'
import { buildProtocolUrlPath } from '../../../network/protocol-ids.ts'
import type { Protocol } from '../../../network/types.ts'
import type { SimulatedBrowser } from './device.ts'
import type { DeviceResponse } from './http.ts'

/** A ballot that is ready to be cast. */
export type ReadyBallot = Omit<CastRequest, 'waitMs'>

export interface LoadSite {
  readonly networkId: Uint8Array
  /** The web addresses of the nodes. The first one serves the page. */
  readonly nodes: readonly URL[]
}

/** One voter's page, on a device of its own. */
export class PageSession {
  readonly #device: SimulatedBrowser
  readonly #site: LoadSite
  /** The newest height that each node has shown. */
  readonly #newest = new Map<URL, number>()
  readonly #shown = new Set<string>()
  /** The time until which the newest head needs no second node, with the default genesis file. */
  #freshUntil = 0

  constructor(device: SimulatedBrowser, site: LoadSite) {
    this.#device = device
    this.#site = site
  }

  ask(node: URL, protocol: Protocol, request: Uint8Array): Promise<DeviceResponse> {
    const path = buildProtocolUrlPath(this.#site.networkId, protocol)
    return this.#device.send(node, path, encodeForm(request), FORM_TYPE)
  }

  /** Asks for a certified answer, and compares its head with another node's. Returns whether it came. */
  async read(node: URL, protocol: Protocol, request: Uint8Array): Promise<boolean> {
    const [answer] = chunksOf(await this.ask(node, protocol, request))
    if (answer !== undefined) await this.compare(node, answer)
    return answer !== undefined
  }

  /**
   * Makes the request of `client/light/fork-detector.ts`: the higher node shows its block at the lower
   * height.
   */
  async compare(node: URL, answer: Buffer): Promise<void> {
    const { height, time, version } = headerIn(answer)
    const freshMs = maxAwakeGapMs(DEFAULT_PARAMETERS, version) + DEFAULT_PARAMETERS.roundTimeoutMs
    this.#freshUntil = Math.max(this.#freshUntil, time + freshMs)
    this.#shown.add(`${node.host} ${height}`)

    const [highest] = sortDescending(
      [...this.#newest].filter(([otherNode]) => otherNode !== node),
      ([, amount]) => amount,
    )
    this.#newest.set(node, height)
    if (highest === undefined || highest[1] === height) return
    const [higher, to] = highest[1] > height ? [highest[0], height] : [node, highest[1]]
    if (this.#shown.has(`${higher.host} ${to}`)) return
    this.#shown.add(`${higher.host} ${to}`)
    await this.ask(higher, 'light', encodeLightRequest({ from: to - 1, to }))
  }

  /** Votes. Returns `final`, or the code of what went wrong. */
  async vote(ballot: ReadyBallot): Promise<string> {
    return (await this.readElection(ballot)) && (await this.lookUp(ballot)) ? this.cast(ballot) : 'no-peer'
  }

  /** Makes the request of the first screen. Returns whether an answer came. */
  readElection({ uuid }: ReadyBallot): Promise<boolean> {
    return this.readFrom(1, 'election', encodeUuid(uuid))
  }

  /** Makes the request that follows the voting code. Returns whether an answer came. */
  lookUp({ uuid, credential }: ReadyBallot): Promise<boolean> {
    return this.readFrom(1, 'voter', encodeVoterRequest({ uuid, credential, wantsOffices: true }))
  }

  /** Reads from this many nodes. Asks further ones if they fail or have an old head. Backs off if all fail. */
  async readFrom(count: number, protocol: Protocol, request: Uint8Array): Promise<boolean> {
    for (let pauses = 0; !this.#device.isClosed && pauses < READ_PAUSES_MAX; pauses++) {
      const [left, askedAt] = [this.#inOrder(), Date.now()]
      const readNext = async (): Promise<boolean> =>
        left.length > 0 && ((await this.read(left.shift()!, protocol, request)) || readNext())
      if ((await Promise.all(Array.from({ length: count }, readNext))).includes(true)) {
        if (count === 1 && this.#freshUntil < askedAt) await readNext()
        return true
      }
      await sleep(backOffMs(pauses, Math.random))
    }
    return false
  }

  /**
   * Casts a ballot by the client's own schedule. Returns `final`, `known` if an earlier run has cast the
   * ballot, or the code of the first refusal.
   */
  cast(ballot: ReadyBallot): Promise<string> {
    const nodes = this.#inOrder()
    const schedule = new CastSchedule(Math.random)
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined
      let isOver = false
      let attempts = 0
      const attempt = async (peer: number, waitMs: number): Promise<void> => {
        attempts++
        const reply = await this.ask(nodes[peer]!, 'cast', encodeCastRequest({ ...ballot, waitMs }))
        if (isOver) return

        const [outcomes, proof] = chunksOf(reply)
        const decoded = outcomes && decodeOutcomes(outcomes)
        const answerCode =
          (decoded?.ok && decoded.value[0]?.code) || (isBusyStatus(reply.status) ? 'busy' : 'failed')
        const isOld = answerCode === 'known' && attempts === 1
        const code = isOld || proof === undefined ? answerCode : 'final'
        const end = isOld ? undefined : ENDS[code]
        clearTimeout(timer)
        if (end !== undefined) {
          schedule.end(peer, end)
          return begin()
        }
        isOver = true
        if (proof !== undefined) await this.compare(nodes[peer]!, proof)
        resolve(code)
      }

      const begin = (): void => {
        if (this.#device.isClosed) return
        const now = performance.now()
        for (const { peer, waitMs } of schedule.begin(now, nodes.length, false)) void attempt(peer, waitMs)
        timer = setTimeout(begin, Math.ceil(schedule.nextAt(now) - now))
      }
      begin()
    })
  }

  /** Returns the nodes as the client orders them: the one that has shown the highest block comes first. */
  #inOrder(): URL[] {
    return sortDescending(this.#site.nodes, (node) => this.#newest.get(node) ?? 0)
  }
}

/** Maximum number of pauses in a read: about the three minutes for which the page waits. */
const READ_PAUSES_MAX = 13

/** The answers after which a voter tries again. */
const ENDS: Readonly<Partial<Record<string, AttemptEnd>>> = {
  accepted: 'taken',
  known: 'taken',
  busy: 'busy',
  failed: 'failed',
}

/** Returns the chunks of an answer (`network/http/frames.ts`); none if the node refused or did not answer. */
export function chunksOf({ body }: DeviceResponse): readonly Buffer[] {
  const chunks: Buffer[] = []
  for (let at = 0; at + 4 < body.length; at += 4 + body.readUInt32BE(at))
    if (body[at + 4] === 0) chunks.push(body.subarray(at + 5, at + 4 + body.readUInt32BE(at)))
  return chunks
}

/** The header that was decoded last. Most answers have the same. */
let latest: { readonly bytes: Buffer; readonly header: BlockHeader } | undefined

/** Reads the header in a certified answer, by the offsets of its SSZ, without decoding the proof. */
function headerIn(answer: Buffer): BlockHeader {
  const head = answer.subarray(answer.readUInt32LE(0))
  const bytes = head.subarray(head.readUInt32LE(0), head.readUInt32LE(4))
  if (!latest?.bytes.equals(bytes)) latest = { bytes, header: unwrap(decodeHeader(bytes)) }
  return latest.header
}

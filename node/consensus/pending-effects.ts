/**
 * Tracks the consensus core's unanswered requests. After a replay of the WAL, only the requests that a
 * crash interrupted are left, and the node carries them out.
 */

import { isSameStatement } from '../../consensus/statement.ts'
import type { BlockId, Effect, Input } from '../../consensus/types.ts'

/**
 * The effects from the consensus core that stay pending until they are done. All other effects are handled at
 * once.
 */
export type PendingEffect = Extract<
  Effect,
  { readonly type: 'buildBlock' | 'checkBlock' | 'sign' | 'setTimer' | 'finalise' }
>

export class PendingEffects {
  readonly #self: number | undefined
  #requests: PendingEffect[] = []
  readonly #started = new WeakSet<PendingEffect>()

  /** `self` is our validator index. A `sign` request counts as answered only by a message with this index. */
  constructor(self: number | undefined) {
    this.#self = self
  }

  add(effect: Effect): void {
    if (effect.type === 'resend' || effect.type === 'evidence' || effect.type === 'refuse') return
    if (effect.type === 'setTimer') this.#removeWhere(({ type }) => type === 'setTimer')
    this.#requests.push(effect)
  }

  removeAnsweredBy(input: Input): void {
    this.#removeWhere((request) => isResponseToEffect(input, request, this.#self))
  }

  drop(dropped: PendingEffect): void {
    this.#removeWhere((request) => request === dropped)
  }

  /** Returns the requests that have not started and that `mayStart` allows, oldest first, and marks them. */
  claimStartable(mayStart: (request: PendingEffect) => boolean): readonly PendingEffect[] {
    const startable = this.#requests.filter((request) => !this.#started.has(request) && mayStart(request))
    for (const request of startable) this.#started.add(request)
    return startable
  }

  /** Whether a pending request needs the bytes of this block, to check or to finalise it. */
  needsBlock(id: BlockId): boolean {
    return this.list().some((request) => {
      if (request.type === 'finalise') return request.certificate.blockId === id
      return request.type === 'checkBlock' && request.blockId === id
    })
  }

  list(): readonly PendingEffect[] {
    return [...this.#requests]
  }

  #removeWhere(isDone: (request: PendingEffect) => boolean): void {
    this.#requests = this.#requests.filter((request) => !isDone(request))
  }
}

function isResponseToEffect(input: Input, request: PendingEffect, self: number | undefined): boolean {
  if (request.type === 'buildBlock') return input.type === 'blockBuilt' && input.round === request.round
  if (request.type === 'checkBlock') return input.type === 'blockChecked' && input.blockId === request.blockId
  if (request.type === 'setTimer') return input.type === 'timeout' && input.round === request.round
  if (request.type === 'finalise' || input.type !== 'message') return false
  const { validator, statement } = input.message.signed
  return validator === self && isSameStatement(statement, request.draft.statement)
}

/**
 * Implements `psephos keys retire`, which destroys the key sets that the network no longer needs
 * (`node/keys/files/key-sets.ts`).
 *
 * A replaced key gets no new election, except in a group that still needs it, and an ended election stays so. Any
 * certified state can therefore show that old keys are not needed. Only a recent one can show that for keys that
 * were never used.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { without } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { destroyKeySets } from '../../../node/keys/files/key-sets.ts'
import { OfficeError } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import { sayDeclined } from '../prompter.ts'
import { sayAdvice } from '../say-advice.ts'
import {
  FRESH_KEYS_MS,
  fetchKeyNeeds,
  handOver,
  isSameKey,
  type JudgedKeySet,
  type KeySetsOptions,
  type OpenedKeySets,
  withKeySets,
} from './key-sets.ts'

interface RetireOptions extends KeySetsOptions {
  readonly giveUp?: readonly string[]
}

export async function runKeysRetire(options: RetireOptions, context: CommandContext): Promise<void> {
  await withKeySets(options, context, async (opened) => {
    const { home, sets } = opened
    if (!sets.some(({ standing }) => standing.is === 'seated'))
      throw new OfficeError(
        'unknown-validator',
        shell`no key of this home has a seat, so nothing was destroyed: see psephos status --home ${home.directory}`,
      )

    const lines: string[] = []
    const unneeded: JudgedKeySet[] = []
    for (const set of sets) {
      const reasons = await explainKeeping(set, opened)
      const name = `The keys of the validator ${toHex(set.validator ?? new Uint8Array()).slice(0, 12)}`
      for (const text of reasons.length === 0 ? ['are not needed'] : reasons) lines.push(`${name} ${text}.`)
      if (reasons.length === 0) unneeded.push(set)
    }

    const end = (destroyed: number): void =>
      context.end({
        changed: destroyed > 0,
        unneeded: unneeded.length,
        kept: sets.length - destroyed,
      })
    if (unneeded.length === 0) {
      context.say(
        ...lines,
        '',
        'Nothing can be destroyed now. Registrars can cancel an election that will not be held.',
      )
      return end(0)
    }
    const effect = 'This cannot be undone. Wait until no result of their elections can be contested.'
    if (!(await context.agrees([...lines, '', effect].join('\n'), 'Destroy the keys that are not needed?'))) {
      sayDeclined(context, 'Nothing was destroyed.', 'To do it')
      return end(0)
    }

    // The node drops them first, so that it cannot accept a seat for a key that is gone.
    if (!(await handOver(opened, without(sets, unneeded))))
      context.warn('the node has not answered. If it runs, restart it, because it still has these keys')
    await destroyKeySets(
      home.directory,
      unneeded.map(({ number }) => number),
    )
    sayAdvice(
      context,
      '\nThe home no longer has these keys, but its backups do, also those of psephos trustee backup. Make a new backup, and then delete all older ones:',
      shell`  psephos backup --home ${home.directory} --into FOLDER`,
    )
    end(unneeded.length)
  })
}

/** Lists why a set stays. A key that a later set has too is no reason: a killed command has copied it here. */
async function explainKeeping(
  set: JudgedKeySet,
  opened: OpenedKeySets<RetireOptions>,
): Promise<readonly string[]> {
  const { sets, state, options } = opened
  const isOnlyHere = (role: 'validator' | 'trustee'): boolean =>
    !sets.some((other) => other.number > set.number && isSameKey(other[role], set[role]))

  const is = isOnlyHere('validator') ? set.standing.is : 'former'
  if (is === 'seated') return ['are in use']
  if (is === 'proposed' || is === 'decided') return [`are ${is} as the next ones`]
  if (is === 'unused' && state.read.time < Math.max(set.madeAt + FRESH_KEYS_MS, Date.now() - FRESH_KEYS_MS))
    return ['may still be proposed, until the chain has a recent block that is an hour younger than they are']

  const { trustee } = set
  if (trustee === undefined || !isOnlyHere('trustee')) return []
  const trustees = [...state.genesis.next.trustees, ...state.decided.trustees]
  if (trustees.some(({ publicKey }) => isSameKey(publicKey, trustee)))
    return ["include the present trustee's"]
  const needs = await fetchKeyNeeds(opened, trustee, options.giveUp)
  return needs.map(({ text }) => `stay, because the election ${text}`)
}

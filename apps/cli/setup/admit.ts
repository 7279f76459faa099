/**
 * Implements `psephos admit`. It compares a fingerprint, and then makes the same motion or approval as
 * `psephos governance`.
 */

import { buildJoining, isSameChange, scheduleMeasure } from '../../../client/governance/intent.ts'
import { isVacancy, vacancy } from '../../../client/governance/vacancy.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { flatMapAsync } from '../../../core/base/lists.ts'
import { optionArgs, shell } from '../../../core/base/shell.ts'
import { findBlockingAmendmentHeight } from '../../../core/ledger/governance/acceptance.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { holdersOf } from '../../../core/ledger/state/amendments.ts'
import { canTakeEffectEarly, type Measure, type OfficeChange } from '../../../core/ledger/state/measure.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { Card } from '../../../node/home/card.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { readBytesAs } from '../../office/base/files/read-write.ts'
import { REPLY_BYTES_MAX } from '../../office/base/limits.ts'
import { mismatchOf } from '../../office/founding/dictation.ts'
import { checkAge } from '../../office/founding/founding.ts'
import { decodeReply, fingerprintOfCards } from '../../office/founding/reply.ts'
import { requireCurrentNetwork } from '../../office/network/require-version.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { requireUsableAddresses } from '../governance/addresses.ts'
import {
  addressLines,
  blocksText,
  changesIn,
  type DecideOptions,
  type GovernanceState,
  hasJoined,
} from '../governance/decisions.ts'
import { sendMotion, withValidator } from '../governance/governance.ts'
import { findLeader, hasApproved } from '../governance/pursue.ts'
import { ADMISSION_BLOCKS_MIN } from '../limits.ts'
import { requireAgreement, requireDictated } from './prompts.ts'

export interface AdmitOptions extends DecideOptions, PromptOptions {
  readonly home: string
  readonly check?: string
  readonly inPlaceOf?: string
  readonly within: number
}

export async function runAdmit(
  files: readonly string[],
  typed: AdmitOptions,
  context: CommandContext,
): Promise<void> {
  const { within, inPlaceOf, home } = typed
  const approval = shell`psephos admit FILE --within ${within} --home DIR\nSend them the file.`
  const cards = await loadCheckedCards(files, typed, context)
  await withValidator({ ...typed, approval }, context, async (session) => {
    const { state, validator } = session
    const { read, genesis, decided } = state
    requireCurrentNetwork(read)

    const missing = cards.filter((card) => !hasJoined(card, inPlaceOf, state))
    if (missing.length === 0) {
      context.say(`"${cards[0]!.name}" is admitted already. psephos governance list shows what is to come.`)
      return context.end({ decided: true, changed: false })
    }

    // A script that repeats an admission must not bring back a key that was removed, perhaps after a theft.
    const amended = state.read.amendments.flatMap(changesIn)
    for (const card of missing)
      if (
        amended.some(
          ({ office, leaving }) => office === card.office && leaving && toHex(leaving) === card.publicKey,
        )
      )
        throw new OfficeError(
          'measure-invalid',
          `the validators have removed this key of "${card.name}"; ask for a new one, or see psephos help governance propose join`,
        )

    const changes = missing.flatMap((card) => {
      orFail(checkAge(card, Date.now()))
      const joining = orFail(buildJoining(card, inPlaceOf, decided))
      return joining.kind === 'offices' ? joining.changes : []
    })
    // A holder that leaves signs nothing from then on, so the operators must know the exact height.
    const isEarly = changes.every(({ leaving }) => !leaving || equalBytes(leaving, vacancy().publicKey))
    const intent = { kind: 'offices', changes, ...(isEarly && { isLatest: true as const }) } as const
    // If the admission cannot apply earlier, a lone validator leaves no time for approvals.
    const { next } = genesis
    const approving =
      next.validators.length === 1 && !isEarly ? 0 : (within * 1000) / next.parameters.heartbeatMs
    const delay = Math.max(Math.ceil(approving), ADMISSION_BLOCKS_MIN) + noticeBlocks(next)
    const wish = { measure: { ...intent, from: read.height + delay }, timing: 'latest' } as const
    const leader = findLeader(wish, state)
    // The advice has the fingerprint that was compared, so that no second call is needed.
    const command = files.reduce((line, file) => line + shell` ${file}`, 'then run: psephos admit')
    const checks = ['--check', fingerprintOfCards(cards), ...optionArgs('--in-place-of', inPlaceOf)]
    const again = command + shell` ${checks} --within ${within} --home ${home}`
    const measure =
      leader?.measure ??
      read.governance.motions.find((open) => isSameChange(open.measure, intent))?.measure ??
      orFail(scheduleMeasure(intent, wish.measure.from, read, next, again))
    requireUsableAddresses(measure, decided)
    const time = blocksText(measure.from - read.height, state)
    if (measure.from > wish.measure.from)
      throw usageError(
        `another validator has proposed this for height ${measure.from}, in about ${time}; ` +
          'if you agree to wait that long, give a longer --within; else see psephos governance propose join',
      )

    const lines = changes.flatMap((change) => changeLines(change, decided))
    const final = `This applies ${whenText(measure, time, state)}. You cannot take back your approval.`
    const changed = leader === undefined || !hasApproved(state, leader, validator)
    if (changed)
      await requireAgreement([...lines, ...addressLines(measure), final], 'Sign this admission?', context)
    context.include({ changed })
    await sendMotion(session, wish)
  })
}

/** Reads the cards of one sender, and compares their fingerprint. */
async function loadCheckedCards(
  files: readonly string[],
  { check }: AdmitOptions,
  context: CommandContext,
): Promise<Card[]> {
  const cards = await flatMapAsync(files, (file) => readBytesAs(file, REPLY_BYTES_MAX, decodeReply))
  cards.sort((first, second) => (first.office < second.office ? -1 : 1))
  if (cards.length > 1 && cards.map(({ office }) => office).join() !== 'administrator,registrar')
    throw usageError('admit one clerk or one institution at a time')

  // The desk shows one fingerprint for its reply, and `keys create` prints one for each card.
  const whole = fingerprintOfCards(cards)
  const expected = files.length === 1 ? whole : cards.map((card) => fingerprintOfCards([card])).join(' ')
  const both = files.length === 1 ? '' : " Type the administrator's, and behind it the registrar's."
  const text = `Call "${cards[0]!.name}" at a number that you know. Which fingerprint do they read?${both}`
  await requireDictated(
    { option: '--check', text },
    expected,
    check,
    context,
    async (typed) => mismatchOf(typed, whole) && mismatchOf(typed, expected),
  )
  return cards
}

/** Says when an admission applies. `time` is the time until its height. */
function whenText(measure: Measure, time: string, state: GovernanceState): string {
  const { read, genesis } = state
  if (measure.kind !== 'offices' || !canTakeEffectEarly(measure)) return `in about ${time}`

  const notice = noticeBlocks(genesis.next)
  const accepted = measure.changes.some(({ office }) => office === 'validator')
    ? ' and its node has accepted'
    : ''
  const ahead = findBlockingAmendmentHeight(read.amendments, measure)
  const behind = ahead > read.height + notice ? `, but not before the decision for height ${ahead}` : ''
  const after = blocksText(notice, state)
  return `about ${after} after a quorum has approved${accepted}${behind},\nand in about ${time} at the latest`
}

function changeLines({ office, joining, leaving }: OfficeChange, decided: Genesis): readonly string[] {
  const holders = holdersOf(decided, office)
  const before = leaving && holders.find(({ publicKey }) => equalBytes(publicKey, leaving))
  const line = `"${joining!.name}" becomes ${office}${before && !isVacancy(before) ? `, in place of "${before.name}"` : ''}.`
  const n = holders.length + (before ? 0 : 1)
  const risk = quorum(n) === n && !before ? ' So do not sign this during an election.' : ''
  if (office === 'validator')
    return [line, `The network then stands still unless ${quorum(n)} of its ${n} nodes run.${risk}`]
  if (office === 'registrar' && n > 1)
    return [line, `More than half of the ${n} registrars then sign a roll, unless a draft says otherwise.`]
  return [line]
}

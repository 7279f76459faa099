/** Explains in sentences who can decrypt an election. */

import { appendTo } from '../../core/base/collections.ts'
import { compact } from '../../core/base/lists.ts'
import type { Custody, KeyHolder } from '../api/custody.ts'
import { type CustodyLocale, ENGLISH_CUSTODY } from './texts.ts'

/** The sentences that people must read before they publish a draft, sign its roll, or vote. */
export interface CustodyLines {
  /** Warnings about each way in which one party could read every ballot, or control the record. */
  readonly dangers: readonly string[]
  readonly facts: readonly string[]
}

/**
 * Formats a trustee's name. A trustee that is outside the network, or no longer in it, is always labelled as
 * such.
 */
export function holderText({ name, standing }: KeyHolder, locale: CustodyLocale = ENGLISH_CUSTODY): string {
  return standing === 'network' ? locale.name(name) : locale.texts[standing]({ name: locale.name(name) })
}

/**
 * Returns sentences that say who can decrypt, who can compute check numbers, who controls the roll, and which
 * names in the draft are unverified.
 */
export function custodyLines(custody: Custody, locale: CustodyLocale = ENGLISH_CUSTODY): CustodyLines {
  const { texts, all, name } = locale
  const {
    mandatory,
    members,
    leftOut = [],
    alone,
    registrars,
    claimedAdministrator,
    claimedCredentialAuthority,
  } = custody
  const aloneNames = holdersText(alone, locale)
  const hasOutside = [...mandatory, ...members, ...leftOut].some(({ standing }) => standing === 'outside')
  const registrarNames = all(registrars.map(name))

  const dangers = [
    alone.length > 0 &&
      (alone.length === 1 ? texts.alone({ name: aloneNames }) : texts.eachAlone({ names: aloneNames })),
    custody.outsideSuffice && texts.outsideSuffice,
    custody.loneValidator !== undefined && texts.loneValidator({ name: name(custody.loneValidator) }),
  ]

  const facts = [
    alone.length === 0 && ruleText(custody, locale),
    alone.length === 0 && texts.together,
    leftOut.length > 0 && texts.leftOut({ names: holdersText(leftOut, locale) }),
    hasOutside && texts.someOutside,
    texts.revealed,
    custody.printer !== undefined &&
      texts.returnCodes({
        printer: name(custody.printer),
        needed: locale.number(custody.threshold),
        names: holdersText(members, locale),
      }),
    custody.maker !== undefined && texts.maker({ name: name(custody.maker) }),
    custody.registrarThreshold === 1 && texts.oneRegistrar({ names: registrarNames }),
    claimedAdministrator !== undefined && texts.claimedAdministrator({ name: name(claimedAdministrator) }),
    claimedCredentialAuthority !== undefined &&
      texts.claimedAuthority({ name: name(claimedCredentialAuthority), registrars: registrarNames }),
  ]

  return { dangers: compact(dangers), facts: compact(facts) }
}

/**
 * Returns warnings about a poll's electorates in which a single registrar's signature is enough to approve
 * the roll. Such a registrar can change the poll's total.
 */
export function loneRegistrarLines(
  electorates: readonly { readonly name: string; readonly custody: Custody }[],
  { texts, all, name }: CustodyLocale = ENGLISH_CUSTODY,
): readonly string[] {
  const byLine = new Map<string, string[]>()
  for (const { name: electorate, custody } of electorates)
    if (custody.registrarThreshold === 1)
      appendTo(byLine, texts.oneRegistrar({ names: all(custody.registrars.map(name)) }), name(electorate))

  return [...byLine].map(([line, names]) =>
    names.length === electorates.length ? line : `${all(names)}: ${line}`,
  )
}

function ruleText({ mandatory, members, threshold }: Custody, locale: CustodyLocale): string {
  const { texts, number } = locale

  if (threshold >= members.length)
    return texts.all({ names: holdersText([...mandatory, ...members], locale) })

  const values = {
    needed: number(threshold),
    all: number(members.length),
    names: holdersText(members, locale),
  }
  return mandatory.length === 0
    ? texts.any(values)
    : texts.both({ mandatory: holdersText(mandatory, locale), ...values })
}

function holdersText(holders: readonly KeyHolder[], locale: CustodyLocale): string {
  return locale.all(holders.map((holder) => holderText(holder, locale)))
}

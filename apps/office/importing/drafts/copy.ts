/**
 * Writes a published election as a draft file again, so that its administrator can correct it.
 *
 * A meeting has no copy, and must be drafted anew. The copy of a whole poll needs new letters. Cancelling the
 * original does not cancel its exchanges of credentials.
 */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { splitTelephone, withoutTelephone } from '../../../../client/queries/telephone.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact, itemsAt } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { anyQuestionsJson } from '../../../../core/election/formats/questions-json.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import type { Translations } from '../../../../core/election/rules/companion.ts'
import type {
  Majority,
  QuestionRule,
  RequiredShare,
  TurnoutQuorum,
} from '../../../../core/election/rules/types.ts'
import { canElectionBeCopied, haveSameTexts } from '../../../../core/ledger/changes/copy.ts'
import { doesCopyKeepOfficers } from '../../../../core/ledger/drafts/officers.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import {
  type AccompaniedDraft,
  companionOf,
  type WithCompanion,
} from '../../../../core/ledger/record/companion.ts'
import { closingOf, hasFinalTally, madeChanges, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { findNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import { buildCurrentDraft } from '../../../../core/ledger/record/registrars.ts'
import { membershipOf } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, Party } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Remedy } from '../../base/diagnostics/remedy.ts'
import { fieldTime } from '../../base/format/local-time.ts'
import { writeBudget } from './budgets/write.ts'
import { DEFAULT_TERMS, keptTermsOf, withTerms } from './default-terms.ts'
import { writtenEligible } from './eligible.ts'
import { keepDaysOf, writtenDuration } from './provisions.ts'
import { SWITCH_NAMES } from './schema.ts'
import { COMPARISON_WORDS, QUORUM_WORDS, writtenBase, writtenVotes } from './shares.ts'
import { selectTranslations, shortTexts } from './translations.ts'

type Fields = Readonly<Record<string, unknown>>
type Parties = Pick<CertifiedGenesis, 'next' | 'institutionOf'>

/** Returns the uuid that a copy of an election must correct. A copy without a roll never replaced its original. */
export function originalOf({ uuid, corrects, roll }: Member): string {
  return corrects && !roll ? corrects : uuid
}

/** Returns the JSON of a draft file that corrects an election. Its opening may have passed. */
export function copyOf(member: Member, genesis: Parties): Fields {
  const { record } = member
  return {
    corrects: originalOf(member),
    ...keptFields(record),
    ...(mustCopyAwaitRelease(record) && { release: true }),
    ...officerFields(record, genesis),
  }
}

/**
 * Whether a revoked code or a paper voter could vote on an election's copy, so that its count must wait for the
 * check of a release. The other ballot papers of a vote can still revoke a code after the copy is drafted.
 */
export function mustCopyAwaitRelease(original: ElectionRecord): boolean {
  const { series, corrects } = companionOf(original)
  if (series?.kind === 'papers' || (corrects && provisionsOf(original).release)) return true
  if (original.paper || original.tickets) return true
  return madeChanges(original).some(({ request }) => 'credential' in request.change)
}

/** Returns the JSON of a poll's draft file. It has no `corrects`, which can only name one election. */
export function pollCopyOf(
  name: string,
  electorates: readonly { readonly name: string; readonly record: ElectionRecord }[],
  genesis: Parties,
): Fields {
  return {
    ...keptFields(electorates[0]!.record),
    name,
    electorates: electorates.map((electorate) => ({
      name: electorate.name,
      ...officerFields(electorate.record, genesis),
    })),
  }
}

/** Says why the ledger would refuse `draft` as the copy of `record`, so that no exchange is left over. */
export function correctionRejection(
  record: ElectionRecord,
  draft: AccompaniedDraft,
  { administrator }: { readonly administrator: Uint8Array },
): Refusal | undefined {
  const { uuid } = record.draft
  const obstacle = findCopyObstacle({ record }, uuid)
  if (obstacle) return obstacle
  const original = originalOf(memberFor(record))
  if (original !== uuid) return uncorrectable(uuid, 'copy', original)
  if (!doesCopyKeepOfficers({ administrator, draft }, record, NEWEST_VERSION))
    return uncorrectable(uuid, 'officers')
  const changesPoll = record.ending?.electorates && !haveSameTexts(record, { ...draft, draft })
  return changesPoll ? uncorrectable(uuid, 'texts') : undefined
}

/** Refuses to correct the election with this name. `other` is the uuid of its original or of its copy. */
export function uncorrectable(name: string, cause: string, other = '', remedy?: Remedy): Refusal {
  return new Refusal('not-correctable', say.publication.errors.uncorrectable({ name, cause, other }), remedy)
}

/** Whether a copy names another maker than the publisher of the original's roll, who has its codes. */
export function changesMaker({ roll }: Partial<Pick<Member, 'roll'>>, copy: WithCompanion): boolean {
  const maker = findNamedCodeMaker(copy)
  return roll !== undefined && maker !== undefined && !equalBytes(maker, roll.registrar)
}

/** Says why no copy can correct an election; undefined if one can. The refusal begins with `name`. */
export function findCopyObstacle(
  { record }: Pick<Member, 'record'>,
  name = `${record.draft.uuid} "${record.draft.name}"`,
): Refusal | undefined {
  const { series } = companionOf(record)
  const member = membershipOf(record)
  if (exchangeIn(record.draft.questions)) return uncorrectable(name, 'exchange')
  if (series?.kind === 'meeting') return uncorrectable(name, 'meeting')
  if (record.disposal?.scheduled) return uncorrectable(name, isDisposed(record) ? 'disposed' : 'scheduled')
  if (member && choicesIn(member.series).includes(member.number)) return uncorrectable(name, 'choice')
  if (hasFinalTally(record) && !canElectionBeCopied(record)) return uncorrectable(name, 'counted')
  if (!hasEndedWithoutResult(record))
    return uncorrectable(name, 'running', '', record.roll ? 'cancel-first' : 'withdraw-first')
  const successor = record.course?.successor
  return successor ? uncorrectable(name, 'corrected', successor) : undefined
}

/** Returns an election's content, and writes down each term in which it differs from the defaults. */
function keptFields(record: ElectionRecord): Fields {
  const terms = keptTermsOf(record)
  const fields = withTerms(contentFields(record), terms, 0)
  // The usual latest closing stays unwritten, so that it follows a new closing.
  return terms.extensionMs === DEFAULT_TERMS.extensionMs
    ? present({ ...fields, latestClosing: undefined })
    : fields
}

/** Returns the fields of a draft file that say what is asked, and when. */
export function contentFields(record: ElectionRecord): Fields {
  const { draft } = record
  const { rules, timeZone, series, appearance, translations: all } = companionOf(record)
  const { text } = readDescription(draft.description)
  // A copy belongs to no series, so it cannot translate the series' name.
  const texts = new Set(shortTexts({ ...draft, description: text }, { appearance, rules }))
  const translations = series ? selectTranslations(texts, all) : all
  const provisions = provisionsOf(record)
  const { spares, returnCodes, paper, release, releaseMs, countMs, leastBallots, reconcile, maker } =
    provisions
  const { description, telephone } = splitTelephone(text)
  const { weightScale } = rules ?? {}

  return present({
    name: draft.name,
    description,
    telephone,
    questions: draft.questions.map((asked, i) => {
      const ruled = ruleFields(asked, rules?.questions[i], weightScale)
      return present({ ...(ruled.ballot ? { question: asked.question } : questionFields(asked)), ...ruled })
    }),
    quorum: rules?.quorum && quorumText(rules.quorum, weightScale),
    eligible: writtenEligible(record),
    weightScale,
    timeZone,
    opensAt: isoTime(draft.opensAt),
    ...closingFields(record),
    spares,
    ...objectFrom(SWITCH_NAMES, (name) => provisions[name]),
    returnCodes,
    votingOnPaper: spares === undefined && paper === undefined ? returnCodes : undefined,
    paper,
    release: release ?? (paper ? false : undefined),
    ...(reconcile ? { reconcile } : { releaseWithin: releaseMs && writtenDuration(releaseMs) }),
    countWithin: countMs && writtenDuration(countMs),
    keepDays: keepDaysOf(provisions),
    leastBallots,
    maker,
    translations: translations && withoutTelephone(translations, description, telephone),
    administrator: draft.administratorName,
  })
}

function closingFields(record: ElectionRecord): Fields {
  const closesAt = closingOf(record)
  const {
    earliest = closesAt,
    latest = closesAt,
    reopenMs = 0,
    leastVoters,
  } = provisionsOf(record).closing ?? {}
  const reopenWithin = writtenDuration(reopenMs, 'm')
  return {
    closesAt: isoTime(closesAt),
    ...(earliest < record.draft.closesAt &&
      earliest < closesAt && { earliestClosing: isoTime(earliest), leastVoters }),
    ...(latest > closesAt && { latestClosing: isoTime(latest), ...(reopenMs > 0 && { reopenWithin }) }),
  }
}

function officerFields(record: ElectionRecord, { next, institutionOf }: Parties): Fields {
  const draft = buildCurrentDraft(record)
  const maker = findNamedCodeMaker(record)
  const registrar = (key: Uint8Array): string =>
    next.registrars.find(({ publicKey }) => equalBytes(publicKey, key))?.name ?? toHex(key)
  const trustee = ({ name, publicKey }: Party): unknown =>
    institutionOf(publicKey)?.holder.name ?? { name, publicKey: toHex(publicKey) }
  return present({
    credentialAuthority: draft.credentialAuthorityName,
    registrars: draft.registrars.map(registrar),
    registrarThreshold: draft.registrarThreshold,
    maker: maker && registrar(maker),
    trustees: draft.trustees.map(trustee),
    trusteeThreshold: draft.trusteeThreshold,
    mandatoryTrustees: draft.mandatoryTrustees.map(trustee),
  })
}

function questionFields(asked: AnyQuestion): Fields {
  const { question, answers } = asked
  if (isLists(asked))
    return { question, lists: asked.answers.map(([name, ...candidates]) => ({ name, candidates })) }
  if (!isNumbers(asked)) return { question, answers, min: asked.min, max: asked.max, blank: asked.blank }
  const stated = statedMethod(asked)
  if (!stated) return (JSON.parse(anyQuestionsJson([asked])) as readonly Fields[])[0]!
  const { method, settings, grades, isBlankAllowed } = stated
  return {
    question,
    answers,
    method,
    seats: settings.seats,
    grades: grades.length > 0 ? grades : undefined,
    points: settings.most,
    ties: settings.looksBack ? 'earlier-rounds' : undefined,
    tieOrder: settings.tieOrder?.map((answer) => answers[answer]),
    lot: stated.hasLot,
    blank: isBlankAllowed,
  }
}

/** Writes a rule in the form that `rules.ts` reads. */
function ruleFields(question: AnyQuestion, rule: QuestionRule = { kind: 'none' }, scale?: number): Fields {
  const names = shownAnswers(question, rule).map((answer) => [answer].flat()[0]!)
  const contest = {
    tieOrder: 'tieOrder' in rule ? itemsAt(names, rule.tieOrder) : undefined,
    cannotWin: 'cannotWin' in rule ? itemsAt(names, rule.cannotWin) : undefined,
  }
  switch (rule.kind) {
    case 'none':
      return {}
    case 'ranked':
      return { mistakes: rule.mistakes }
    case 'motion':
      return {
        motion: { for: names[rule.yes], against: names[rule.no] },
        majority: rule.majorities.map(shareText),
      }
    case 'seats':
      return {
        seats: rule.seats,
        majority: rule.majority && shareText(rule.majority),
        ...contest,
      }
    case 'lists': {
      const { seats, method, candidates, unfilled } = rule
      const threshold = rule.threshold && shareText(rule.threshold)
      return {
        seats,
        method,
        threshold,
        ...(isLists(question) && { candidates, unfilled }),
        ...contest,
      }
    }
    case 'budget':
      return writeBudget(rule, names, scale)
  }
}

/** Writes a share, with its base if it has one. */
function shareText(share: RequiredShare | Majority): string {
  const { comparison, numerator, denominator } = share
  const amount = denominator === 100 ? `${numerator}%` : `${numerator}/${denominator}`
  return compact([COMPARISON_WORDS[comparison], amount, 'base' in share && writtenBase(share.base)]).join(' ')
}

function quorumText({ counts, needs }: TurnoutQuorum, scale?: number): string {
  return typeof needs === 'number'
    ? `at least ${counts === 'weights' ? writtenVotes(needs, scale) : needs} ${QUORUM_WORDS.fixed[counts]}`
    : `${shareText(needs)} ${QUORUM_WORDS.share[counts]}`
}

/** Like {@link contentFields}, with times as a form has them. Undefined for an election that asks no question. */
export function localFields(member: Member, timeZone: string): Fields | undefined {
  const fields = contentFields(member.record)
  const times = ['opensAt', 'closesAt', 'earliestClosing', 'latestClosing'].filter((key) => key in fields)
  const local = objectFrom(times, (key) => fieldTime(Date.parse(`${fields[key]}`), timeZone))
  return member.isVotedOn ? { ...fields, ...local, timeZone } : undefined
}

/** Returns the translations of the name that a ballot paper shares with the others. */
export function translateSeriesName({ record }: Member, name: string): Translations | undefined {
  return selectTranslations(new Set([name]), companionOf(record).translations)
}

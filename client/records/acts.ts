/**
 * Converts transactions into *acts*, which say who did what in an election. Ballots are not listed as acts.
 * They are only counted, because the records must not show when a voter voted (T34).
 */

import { unreachable } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { isPlanChange } from '../../core/ledger/record/changes-ssz.ts'
import { isStrikeOffAct } from '../../core/ledger/record/requests-ssz.ts'
import { isDisclosureReason } from '../../core/ledger/record/secrecy.ts'
import { allTrustees } from '../../core/ledger/record/trustees.ts'
import type { Transaction, TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, Strike } from '../../core/ledger/types.ts'
import { meaningOf } from '../changes/lines.ts'
import type { CertifiedGenesis } from '../types.ts'
import { requestPhrase } from './changes.ts'
import { type ActPhrase, entriesPhrase, inAttempt, phrase, withPhraseText } from './phrases.ts'
import { actFields, type SignatureTransaction, signatureIn } from './registrars.ts'
import type { ActAuthor, ActTransaction, RecordedAct } from './types.ts'

/**
 * The data for looking up the name of an act's author: the office holders at each height, and the election's
 * draft.
 */
export interface ActAuthors {
  readonly genesis: CertifiedGenesis
  readonly draft: ElectionDraft
  /** Whether the draft allows spare codes, so that not every entry of a roll is a voter. */
  readonly hasSpares?: boolean
  /** Whether the election holds the roll of a meeting. */
  readonly isMeeting?: boolean
}

/** Returns the act that a transaction represents. `id` is the transaction's id in hexadecimal. */
export function toAct(
  transaction: ActTransaction,
  id: string,
  height: number,
  authors: ActAuthors,
): RecordedAct {
  const act = (
    office: ActAuthor['office'],
    key: Uint8Array,
    wording: ActPhrase,
    more: Partial<RecordedAct> = {},
  ): RecordedAct => {
    const by = findAuthor(office, key, height, authors)
    return { kind: transaction.kind, ...withPhraseText(wording), by, height, transaction: id, ...more }
  }

  const step = (wording: ActPhrase): RecordedAct => {
    const { attempt, trustee } = transaction as Extract<Transaction, { readonly attempt: number }>
    return act('trustee', trustee, inAttempt(wording, attempt), { attempt })
  }

  switch (transaction.kind) {
    case 'draft':
      return act('administrator', transaction.administrator, phrase('draft'))
    case 'rollChunk': {
      const { registrar, rollHash, index, count, entries } = transaction
      const { hasSpares } = authors
      const roll = { hash: toHex(rollHash), index, voters: entries.length, ...(hasSpares && { hasSpares }) }
      const values = { entries: entriesPhrase(entries.length, hasSpares) }
      const wording =
        count === 1
          ? phrase('roll', values)
          : phrase('rollPart', { ...values, part: index + 1, parts: count })
      return act('registrar', registrar, wording, { roll })
    }
    case 'rollSignature':
      return act('registrar', transaction.registrar, ...describeRollSignature(transaction))
    case 'returnKey':
      return act('registrar', transaction.registrar, phrase('returnKey'))
    case 'rollStrike':
    case 'ticketStrike':
    case 'change':
    case 'request': {
      const holds = (office: ActAuthor['office']): boolean =>
        authors.genesis.nameOf(office, transaction.registrar, height) !== undefined
      // The administrator signs a succession if no registrar remains.
      const office = !holds('registrar') && holds('administrator') ? 'administrator' : 'registrar'
      return act(office, transaction.registrar, ...describeRegistrarAct(transaction, authors))
    }
    case 'paperTotals': {
      const [wording] = describeRegistrarAct(transaction, authors)
      return act('registrar', transaction.registrar, wording, { number: transaction.number })
    }
    case 'ticketShuffle': {
      const { trustee, batch, tickets } = transaction
      return act('trustee', trustee, phrase('ticketShuffle', { batch }), {
        batch,
        ...(tickets.length > 0 && { tickets: tickets.length }),
      })
    }
    case 'ticketDecryption': {
      const { trustee, batch, credentials } = transaction
      const struck = credentials.map(toHex)
      const part = phrase('ticketDecryption', { batch })
      if (struck.length === 0) return act('trustee', trustee, part, { batch })
      const wording = phrase('ticketsOpened', { act: part, codes: struck.length })
      return act('trustee', trustee, wording, { batch, struck })
    }
    case 'draftWithdrawal':
      return act(
        'administrator',
        transaction.administrator,
        phrase('draftWithdrawal', { reason: { statedReason: transaction.reason } }),
      )
    case 'hold': {
      const { holder, isLifting, reason } = transaction
      const office = (['registrar', 'administrator'] as const).find(
        (held) => authors.genesis.nameOf(held, holder, height) !== undefined,
      )
      const wording = phrase(isLifting ? 'holdLifted' : 'hold', { reason: { statedReason: reason } })
      return act(office ?? 'validator', holder, wording)
    }
    case 'partialDecryption':
      return act('trustee', transaction.trustee, phrase('partialDecryption'))
    case 'mixingPart': {
      const { trustee, hash, index, step } = transaction
      const wording = phrase('mixingPart')
      return act('trustee', trustee, wording, { work: { hash: toHex(hash), index, ...(step && { step }) } })
    }
    case 'ceremonyCertificate':
    case 'ceremonyCommitment':
    case 'ceremonyDealing':
    case 'ceremonyKey':
    case 'trusteeKey':
      return step(phrase(transaction.kind))
    case 'ceremonyComplaint': {
      const accused = allTrustees(authors.draft)[transaction.dealer]?.name ?? ''
      return step(phrase('ceremonyComplaint', { dealer: accused }))
    }
    case 'evidence':
      return act('validator', transaction.validator, phrase('evidence', { height: transaction.slot.height }))
    default:
      return unreachable(transaction)
  }
}

type ActWording = readonly [wording: ActPhrase, more: Partial<RecordedAct>]

function describeRollSignature({
  rollHash,
  spares = [],
  fingerprint,
}: TransactionOf<'rollSignature'>): ActWording {
  const roll = { hash: toHex(rollHash), ...(fingerprint && { fingerprint: toHex(fingerprint) }) }
  if (spares.length === 0) return [phrase('rollSignature'), { roll }]
  return [
    phrase('rollSignatureWithSpares', { spares: spares.length }),
    { roll: { ...roll, spares: spares.length } },
  ]
}

function describeRegistrarAct(
  transaction: SignatureTransaction,
  { draft, isMeeting = false }: ActAuthors,
): ActWording {
  const { act, isRetraction, terms } = signatureIn(transaction, draft.uuid)
  if (isStrikeOffAct(act)) return describeStrike(act, isRetraction)

  const request = terms && { request: { ...actFields(act), ...terms } }
  const { reason = '', elections = 1 } = terms ?? {}
  const values = { elections, request: requestPhrase(meaningOf(act, isMeeting), reason, draft) }

  if (isRetraction) return [phrase('retraction', values), { kind: 'retraction', ...request }]
  if (act.kind === 'totals' && act.totals !== undefined) {
    const stated = phrase('paperTotals', { ballots: act.totals.ballots })
    const wording = isDisclosureReason(reason)
      ? phrase('withReason', { request: stated, reason: { statedReason: reason } })
      : stated
    return [wording, { kind: 'paperTotals', ...request }]
  }
  return [phrase('request', values), { kind: isPlanChange(act) ? 'change' : 'request', ...request }]
}

function describeStrike({ kind, voters }: Strike, isRetraction: boolean): ActWording {
  const values = { voters: voters.length }
  const tickets = voters.length
  if (isRetraction)
    return [
      phrase('strikeRetraction', values),
      { kind: 'strikeRetraction', ...(kind === 'strike' ? { retracted: voters.map(toHex) } : { tickets }) },
    ]
  return kind === 'strike'
    ? [phrase('rollStrike', values), { kind: 'rollStrike', struck: voters.map(toHex) }]
    : [phrase('ticketStrike', values), { kind, tickets }]
}

/**
 * Looks up the name of an act's author. A trustee's name comes from the draft. For any other author, it is
 * the name that was registered for the office holder at that height.
 */
function findAuthor(
  office: ActAuthor['office'],
  key: Uint8Array,
  height: number,
  { genesis, draft }: ActAuthors,
): ActAuthor {
  const publicKey = toHex(key)
  const name =
    office === 'trustee'
      ? allTrustees(draft).find((trustee) => toHex(trustee.publicKey) === publicKey)?.name
      : genesis.nameOf(office, key, height)
  return { office, name: name ?? publicKey.slice(0, 16), publicKey }
}

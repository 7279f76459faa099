/** Decoders of rules, companions, and the transactions and records that carry them or paper details. */

import { readFileSync } from 'node:fs'
import { concat, fromHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeBooklet, encodeBooklet } from '../../../../core/election/files/booklet.ts'
import { decodeRemainingBooklet } from '../../../../core/election/files/booklet-pieces.ts'
import { decodePicture } from '../../../../core/election/files/picture.ts'
import { findFile, piecesOf, referenceTo } from '../../../../core/election/files/pieces.ts'
import {
  decodeCompanion,
  encodeCompanion,
  withCompanionLine,
} from '../../../../core/election/rules/companion.ts'
import { parseRules } from '../../../../core/election/rules/parse.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import { faultOfTotals } from '../../../../core/ledger/paper/budget-totals.ts'
import { decryptEnvelopeKey, openTotals } from '../../../../core/ledger/paper/totals-envelope.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { decodeRecord, encodeRecord } from '../../../../core/ledger/record/record.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { aCouncil, aCouncilDraft, aLogo, aPortrait } from '../../../support/ledger/appearance.ts'
import { COMPANION, RULED_QUESTIONS } from '../../../support/ledger/companions.ts'
import { QUESTIONS } from '../../../support/ledger/ledger-builders.ts'
import { ofBytes, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

const HALF = { comparison: 'more-than', numerator: 1, denominator: 2 } as const
const RULES: ElectionRules = {
  questions: [
    ...COMPANION.rules.questions,
    { kind: 'seats', seats: 1, majority: { ...HALF, base: 'ballots' }, tieOrder: [1, 0] },
    { kind: 'budget', amount: 90, currency: 'zł', costs: [60, 50], tooCostly: 'skip', minimumVotes: 2 },
  ],
  quorum: { counts: 'weights', needs: HALF },
  eligible: { people: 20, weight: 30 },
}

export function companions(): readonly FuzzTarget[] {
  const questions = [...RULED_QUESTIONS, ...QUESTIONS, ...QUESTIONS]
  const [vectors, changes, returnKey, hiddenTotals] = ['annex', 'changes', 'return-key', 'hidden-totals'].map(
    (name) =>
      JSON.parse(readFileSync(new URL(`../../../vectors/ledger/${name}.json`, import.meta.url), 'utf8')),
  )
  const changed = unwrap(decodeRecord(fromHex(changes.record)!))
  const pinned = (...names: readonly string[]): readonly Uint8Array[] =>
    names.map((name) => fromHex(vectors[name])!)
  const record = unwrap(decodeRecord(pinned('record with an annex')[0]!))
  return [
    ...files(),
    ofJson({ name: 'rules', covers: 'core/election/rules/parse.ts parseRules', samples: [RULES] }, (json) =>
      parseRules(json, questions),
    ),
    ofText(
      {
        name: 'companion',
        covers: 'core/election/rules/companion.ts decodeCompanion',
        samples: [
          unwrap(encodeCompanion({ ...COMPANION, rules: RULES }, questions)),
          changes.companion,
          returnKey.companion,
        ],
      },
      // The description names every input, so that the hash does not stop it.
      (text) => decodeCompanion(text, { description: withCompanionLine('', text), questions }),
      (companion) => unwrap(encodeCompanion(companion, questions)),
    ),
    ofBytes(
      {
        name: 'transaction with a companion or details',
        covers: [],
        samples: [
          ...pinned(
            'draft with a companion',
            'paperTotals with details',
            'filePiece',
            'mixingPiece',
            'finding',
          ),
          fromHex(returnKey.transaction)!,
        ],
      },
      (bytes) => {
        const decoded = decodeTransaction(bytes)
        if (decoded.ok && decoded.value.kind === 'paperTotals') faultOfTotals(record, decoded.value.totals)
        return decoded
      },
      encodeTransaction,
    ),
    ofBytes(
      {
        name: 'signature under hidden or open totals',
        covers: ['core/ledger/paper/totals-envelope.ts openTotals'],
        samples: hiddenTotals.transactions.map((hex: string) => fromHex(hex)),
      },
      (bytes) => {
        const decoded = decodeTransaction(bytes)
        const { uuid = '', act } =
          (decoded.ok && decoded.value.kind === 'request' && decoded.value.request.parts[0]) || {}
        if (act?.kind === 'totals' && act.totals === undefined) {
          decryptEnvelopeKey(act, 0, fromHex(hiddenTotals.privateKey)!)
          openTotals(uuid, act, fromHex(hiddenTotals.key)!)
        }
        return decoded
      },
      encodeTransaction,
    ),
    ofBytes(
      {
        name: 'change of plans',
        covers: [],
        samples: changes.transactions.map((hex: string) => fromHex(hex)),
      },
      (bytes) => {
        const decoded = decodeTransaction(bytes)
        if (decoded.ok && decoded.value.kind === 'change')
          faultOfChange(changed, decoded.value.request.change, changed.draft.closesAt)
        return decoded
      },
      encodeTransaction,
    ),
    ofBytes(
      {
        name: 'record with an annex',
        covers: [],
        samples: [
          ...pinned('record with an annex', 'record with pieces', 'record with a review'),
          fromHex(changes.record)!,
          fromHex(returnKey.record)!,
        ],
      },
      decodeRecord,
      encodeRecord,
    ),
  ]
}

function files(): readonly FuzzTarget[] {
  const draft = aCouncilDraft({ ...aCouncil(1), separatesPictures: true })
  const { questions } = draft
  const { appearance = {} } = companionOf({ ...draft, draft })
  const booklet = findFile(draft.files!, appearance.booklet)!
  return [
    ofText(
      { name: 'companion with an appearance', covers: [], samples: [draft.companion!] },
      (text) => decodeCompanion(text, { description: withCompanionLine('', text), questions }),
      (companion) => unwrap(encodeCompanion(companion, questions)),
    ),
    ofBytes(
      { name: 'booklet', covers: 'core/election/files/booklet.ts decodeBooklet', samples: [booklet] },
      (bytes) => decodeBooklet(bytes, appearance, questions),
      encodeBooklet,
    ),
    ofBytes(
      {
        name: 'booklet with a removed piece',
        covers: 'core/election/files/booklet-pieces.ts decodeRemainingBooklet',
        samples: [1, 2].map((removed) => concat(Uint8Array.of(removed), booklet)),
      },
      (input) => {
        const bytes = input.subarray(1)
        const sizes = [bytes.length >> 1, bytes.length - (bytes.length >> 1)]
        const pieces = piecesOf(bytes, sizes).map((piece, i) => (i === input[0] ? undefined : piece))
        return decodeRemainingBooklet(pieces, appearance, referenceTo(bytes, sizes))
      },
    ),
    ofBytes(
      {
        name: 'picture',
        covers: 'core/election/files/picture.ts decodePicture',
        samples: [aLogo(), aPortrait(1)],
      },
      decodePicture,
      ({ bytes }) => bytes,
    ),
  ]
}

/** Describes an election's appearance at a terminal. */

import { plainProse } from '../../../../../client/drawing/prose.ts'
import { compact } from '../../../../../core/base/lists.ts'
import { decodeBooklet } from '../../../../../core/election/files/booklet.ts'
import { findFile } from '../../../../../core/election/files/pieces.ts'
import type { Booklet, Profile } from '../../../../../core/election/files/types.ts'
import type { QuestionAppearance } from '../../../../../core/election/rules/appearance.ts'
import { type AccompaniedDraft, companionOf } from '../../../../../core/ledger/record/companion.ts'
import { orFail } from '../../../base/error.ts'
import { oneLine } from '../../../base/format/text.ts'

/** Returns the booklet among the files of a draft that is not sent yet. */
export function bookletIn(draft: AccompaniedDraft): Booklet | undefined {
  const { appearance = {}, rules } = companionOf({ ...draft, draft })
  const bytes = findFile(draft.files ?? [], appearance.booklet)
  return bytes && orFail(decodeBooklet(bytes, appearance, draft.questions, rules))
}

/** Returns indented lines about a question's order and document. */
export function questionNotes({ randomOrder, document }: QuestionAppearance = {}): readonly string[] {
  return compact([
    randomOrder && '   Each voter sees the answers in a random order.',
    document && `   ${documentLine(document.name, document.file.bytes)}`,
  ])
}

export function documentLine(name: string, bytes: number): string {
  return `Document (PDF, ${sizeText(bytes)}): ${oneLine(name)}`
}

/** Returns the lines below an answer. A bar before each line of a statement keeps it from posing as an answer. */
export function profileLines(profile: Profile = {}): readonly string[] {
  const { statement = '', picture, isPictureRemoved, isStatementRemoved } = profile
  const lines = plainProse(statement)
    .split('\n')
    .filter((line) => line.trim() !== '')
  return compact([
    picture && `       picture: ${picture.width} × ${picture.height}, ${sizeText(picture.bytes.length)}`,
    isPictureRemoved && '       picture: removed by the validators',
    isStatementRemoved && '       statement: removed by the validators',
    ...lines.map((line) => `       | ${oneLine(line)}`),
  ])
}

function sizeText(bytes: number): string {
  return `${Math.ceil(bytes / 1000)} kB`
}

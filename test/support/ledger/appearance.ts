/** Builds elections with an organiser, statements, generated pictures and a document. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compress, convert } from '../../../apps/office/importing/drafts/appearance/convert.ts'
import type { DraftFiles } from '../../../apps/office/importing/drafts/appearance/load.ts'
import { paint } from '../../../apps/office/importing/drafts/appearance/scale.ts'
import { splitAppearance } from '../../../apps/office/importing/drafts/appearance/written.ts'
import { readRuled } from '../../../apps/office/importing/drafts/rules.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aDraftWith } from './companions.ts'
import { QUESTIONS } from './ledger-builders.ts'

const portraits = new Map<number, Uint8Array>()

/** Draws a head with shoulders. Its grain makes it about as large as a photo. */
export function aPortrait(seed: number): Uint8Array {
  const portrait = portraits.get(seed) ?? drawPortrait(seed)
  portraits.set(seed, portrait)
  return portrait.slice()
}

function drawPortrait(seed: number): Uint8Array {
  const pixels = paint({ width: 180, height: 240 }, (x, y) => {
    const coat =
      Math.hypot(x - 90, y - 245) < 90 ? [(seed * 53) % 160, 70, (seed * 97) % 160] : [200, 210, 220]
    const skin = [225, 185, 155].map((part) => part - (seed % 5) * 25)
    const grain = Math.abs(Math.sin(x * 12.9 + y * 78.2 + seed) * 43_758) % 20
    return [...(Math.hypot(x - 90, (y - 100) * 0.8) < 48 ? skin : coat).map((part) => part + grain), 255]
  })
  return compress('picture', pixels)
}

/** Returns a portrait as voters get it after a clerk has handed it in. */
export function aPublishedPortrait(seed: number): Uint8Array {
  return convert({ role: 'picture', bytes: aPortrait(seed), orientation: 1 })
}

/** Draws a blue ring on a transparent ground. */
export function aLogo(): Uint8Array {
  const isRing = (x: number, y: number): boolean => Math.abs(Math.hypot(x - 64, y - 64) - 48) < 14
  return compress(
    'logo',
    paint({ width: 128, height: 128 }, (x, y) => [29, 79, 145, isRing(x, y) ? 255 : 0]),
  )
}

/** Returns a file that begins like a PDF, and whose pieces all differ. */
export function aDocument(bytes = 100_000): Uint8Array {
  return utf8(`%PDF-1.4\n%${Array.from({ length: bytes / 4 + 100 }, (_, i) => i)}`.slice(0, bytes))
}

/** The fields of a draft file, without name and times, and the files that they name. */
export interface CouncilFields {
  readonly fields: { readonly questions: readonly object[]; readonly [field: string]: unknown }
  readonly files: DraftFiles
  /** Needs protocol version 7. */
  readonly separatesPictures?: boolean
}

/** Builds a council election whose candidates each have a picture and a statement. */
export function aCouncil(candidates = 30, question: object = {}): CouncilFields {
  const answers = Array.from({ length: candidates }, (_, i) => ({
    name: `Candidate ${i + 1}`,
    statement:
      `I have lived here for **${i + 2} years**. ${'Our town needs a council that listens. '.repeat(10)}\n\n` +
      `- A new bridge\n- More buses\n\n[My programme](https://example.org/${i + 1})`,
    picture: `${i + 1}.jpg`,
  }))
  const asked = { question: 'Who shall sit on the council?', answers, min: 1, max: 1, blank: true }
  return {
    fields: {
      organiser: { name: 'Town of Marathon', colour: '#1d4f91', logo: 'logo.png' },
      questions: [{ ...asked, randomOrder: true, document: 'Notice.pdf', ...question }],
    },
    files: new Map([
      ['logo logo.png', aLogo()],
      ['document Notice.pdf', aDocument()],
      ...answers.map(({ picture }, i) => [`picture ${picture}`, aPortrait(i)] as const),
    ]),
  }
}

/** Writes a council's files into the directory of its draft file. */
export function saveCouncilFiles({ files }: CouncilFields, directory: string): void {
  for (const [key, bytes] of files) writeFileSync(join(directory, key.replace(/^\w+ /, '')), bytes)
}

/** Returns a council's draft with its files, as `aPreparation` and `anOpenElection` take it. */
export function aCouncilDraft(
  council: CouncilFields = aCouncil(),
  changes: Partial<ElectionDraft> = {},
  companion: Companion = {},
): AccompaniedDraft {
  const { questions, appearance, files } = unwrap(
    splitAppearance(council.fields, council.files, council.separatesPictures),
  )
  const asked = unwrap(readRuled({ questions })).questions
  return {
    ...aDraftWith({ ...companion, ...present({ appearance }) }, { questions: asked, ...changes }),
    files,
  }
}

/** Returns a draft whose only file is a small document about its one question. */
export function aDraftWithFile(
  changes: Partial<ElectionDraft> = {},
  companion: Companion = {},
): AccompaniedDraft {
  const fields = { questions: [{ ...QUESTIONS[0], document: 'Notice.pdf' }] }
  return aCouncilDraft(
    { fields, files: new Map([['document Notice.pdf', aDocument(100)]]) },
    changes,
    companion,
  )
}

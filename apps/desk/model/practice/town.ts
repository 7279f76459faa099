/** The invented town of the sample election: its voters, candidates and questions. */

import { join } from 'node:path'
import { mapAsync } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { replaceFile } from '../../../office/base/files/read-write.ts'
import type { VoterMapping } from '../../../office/importing/voters/mapping.ts'
import { createQuestion } from '../../store/draft.ts'

const FIRST_NAMES = ['Alex', 'Bea', 'Chen', 'Dara', 'Emil', 'Farah']
const LAST_NAMES = ['Archer', 'Baker', 'Costa', 'Dubois', 'Endo']
const CANDIDATES = [
  { name: 'Amara Okafor', wall: 0xfbe3b8, shirt: 0xc2452d, skin: 0x9a6240, hair: 0x241a17, hairLength: 26 },
  { name: 'Jonas Lind', wall: 0xcfe4f5, shirt: 0x2c5585, skin: 0xf3c9a8, hair: 0xb98538, hairLength: 19 },
  { name: 'Mei Tanaka', wall: 0xd8ecd6, shirt: 0x5b4690, skin: 0xf0cba0, hair: 0x1f2029, hairLength: 35 },
  { name: 'Rafael Soto', wall: 0xf1dbe2, shirt: 0x24756d, skin: 0xce9568, hair: 0x6b6764, hairLength: 18 },
]
const COLOUR = 0x17695a

export const SAMPLE_VOTERS: number = FIRST_NAMES.length * LAST_NAMES.length

/** Returns the list of voters as CSV. Mail to its addresses cannot be delivered (RFC 2606). */
export function sampleVoters(): string {
  const rows = LAST_NAMES.flatMap((last, house) =>
    FIRST_NAMES.map((first) => {
      const email = `${first}.${last}@millbrook.example`.toLowerCase()
      return `${first} ${last},${email},${house + 1} Mill Lane,12345,Millbrook\n`
    }),
  )
  return `name,email,street,postcode,city\n${rows.join('')}`
}

/** How the list of {@link sampleVoters} is read. */
export const SAMPLE_MAPPING: VoterMapping = {
  headingRow: 1,
  skippedRows: [],
  columns: { name: [1], email: [2], street: [3], postcode: [4], city: [5] },
}

/** Returns the sample election as in a draft file, without times. Saves its pictures in `directory`. */
export async function sampleDraft(texts: Texts, directory: string): Promise<object> {
  const t = texts.practice.sample
  const { drawLogo, drawPortrait } = await import('./pictures.ts')
  const savePicture = async (name: string, picture: Uint8Array): Promise<string> => {
    await replaceFile(join(directory, name), picture)
    return name
  }

  const answers = await mapAsync(CANDIDATES, async ({ name, ...looks }, i) => ({
    name,
    statement: t.statements[i],
    picture: await savePicture(`portrait-${i + 1}.png`, drawPortrait(looks)),
  }))

  return {
    name: t.name,
    description: t.description,
    paper: false,
    // The sample needs no spare letters and no later closing.
    spares: 0,
    latestClosing: false,
    questions: [
      { ...createQuestion('one', texts.draft), question: t.mayor, answers },
      { ...createQuestion('yes-no', texts.draft), question: t.bridge },
    ],
    organiser: {
      name: t.town,
      colour: `#${COLOUR.toString(16)}`,
      logo: await savePicture('logo.png', drawLogo(COLOUR)),
    },
  }
}

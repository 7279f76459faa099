/** Arranges each question's answers and statements for one voter at a terminal. */
import { plainProse, shownOrder } from '../../../client/drawing/index.ts'
import { asResult, type Client, shownQuestion } from '../../../client/index.ts'
import { companionOf, type ElectionRecord } from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { questionNotes } from '../../office/appearance/text.ts'
import { oneLine } from '../../office/text.ts'
import type { Context } from '../context.ts'
import type { Layout } from './ask.ts'

/** Only warns if the statements do not load, because a voter must be able to vote without them. */
export async function layoutsOf(
  client: Client,
  record: ElectionRecord,
  context: Pick<Context, 'warn'>,
): Promise<readonly Layout[]> {
  const booklet = await asResult(client.booklet(record))
  if (!booklet.ok) context.warn(`the statements are not shown: ${oneLine(booklet.error.detail)}`)
  const profiles = booklet.ok ? booklet.value?.profiles : undefined
  const advice = `   To see pictures and documents: psephos election files ${record.draft.uuid} --out DIRECTORY`
  return record.draft.questions.map(shownQuestion).map((question, i) => {
    const own = companionOf(record).appearance?.questions?.[i] ?? {}
    const order = own.randomOrder ? shownOrder(question, systemRandom) : [...question.answers.keys()]
    const rows = order.map((answer) => {
      const statement = profiles?.[i]?.[answer]?.statement
      return { answer, statement: statement && plainProse(statement) }
    })
    return { notes: [...questionNotes(own), ...(own.document || own.pictures ? [advice] : [])], rows }
  })
}

/** Implements `psephos count FILE --method NAME`. */
import { countView } from '../../../client/counting/index.ts'
import { type CountOptions, countFile } from '../../office/counting/count-file.ts'
import { countText } from '../../office/counting/count-text.ts'
import type { Context } from '../context.ts'

export async function runCount(file: string, options: CountOptions, context: Context): Promise<void> {
  const counted = await countFile(file, options, context)
  const { title } = counted.rankings
  context.say(countText(counted))
  context.end({ ok: true, ...(title !== undefined && { title }), ...countView(counted) })
}

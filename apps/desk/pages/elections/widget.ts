/** Offers the two lines that put a vote on the office's web site. */
import { widgetLines } from '../../../office/hosting/widget.ts'
import { details, type PageContent } from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import type { DeskPageRequest } from '../page.ts'

/** Draws the lines for an election, a poll or a series, if the validators have web addresses. */
export async function drawWidgetLines({ texts, network }: DeskPageRequest, id: string): Promise<PageContent> {
  const { value: group } = await network!.group(id)
  const lines = group && widgetLines(network!.trust, await network!.knownOffices(), group)
  return (
    lines !== undefined && details(texts.widget.title, readyText(texts, 'widget', texts.widget.label, lines))
  )
}

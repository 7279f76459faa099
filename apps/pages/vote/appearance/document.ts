/** Offers a question's document. The page only saves it, so that nothing in it runs with the page's rights. */
import type { QuestionAppearance } from '../../../../core/election/rules/appearance.ts'
import type { Texts } from '../../../locales/compiled/vote-appearance.ts'
import { button, styled, userText } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import { createStateLine } from './state-line.ts'

/** Draws the button for a document. `load` fetches and checks it, and gives undefined if it was removed. */
export function drawDocumentOffer(
  { name, file }: NonNullable<QuestionAppearance['document']>,
  load: () => Promise<Uint8Array | undefined>,
  texts: Texts,
): HTMLElement {
  const { line, show } = createStateLine(texts.document)
  const save = async (): Promise<void> => {
    show('loading')
    const bytes = await load().catch(() => null)
    show(bytes ? 'offered' : bytes === null ? 'failed' : 'removed')
    if (bytes) saveFile(fileName(name, '.pdf'), bytes.slice())
  }
  show('offered')

  const saveButton = button(texts.download({ size: Math.ceil(file.bytes / 1000) }), save, {
    id: 'document',
    class: 'plain',
  })
  saveButton.prepend(userText(name), ' ')
  return styled('div', 'document', saveButton, line)
}

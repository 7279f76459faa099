/**
 * Shows a certified picture on a canvas. An `img` would need a content security policy that allows `blob:`
 * addresses, or a copy of the picture as text.
 */

import { ignoreError } from '../../../core/base/unknown.ts'
import type { Picture } from '../../../core/election/files/types.ts'
import { element } from './element.ts'

/** Creates an empty place for a picture. Screen readers skip it, because a name always stands beside it. */
export function createCanvas(kind: 'logo' | 'portrait'): HTMLCanvasElement {
  return element('canvas', { class: kind, width: 1, height: 1, 'aria-hidden': 'true' })
}

/** Paints a picture. The place stays empty if the browser cannot decode it. */
export async function paint(canvas: HTMLCanvasElement, { type, bytes }: Picture): Promise<void> {
  const bitmap = await createImageBitmap(new Blob([bytes.slice()], { type })).catch(ignoreError)
  const pen = canvas.getContext('2d')
  if (bitmap === undefined || pen === null) return

  canvas.width = bitmap.width
  canvas.height = bitmap.height
  // Transparent pictures are made for white paper.
  pen.fillStyle = '#fff'
  pen.fillRect(0, 0, bitmap.width, bitmap.height)
  pen.drawImage(bitmap, 0, 0)
  canvas.classList.add('is-painted')
  bitmap.close()
}

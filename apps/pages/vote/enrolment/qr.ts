/** Draws QR codes as inline SVG, because the content security policy allows no external images. */

import { encodeQR } from 'qr'
import { draw } from '../../../../client/drawing/tree.ts'
import type { ElementChild } from '../../parts/element.ts'
import { createNodes } from '../../parts/nodes.ts'

/**
 * The width of the light border (the quiet zone), in modules. A module is one square of the QR code (ISO/IEC
 * 18004, 5.3.8).
 */
const BORDER = 4

/** Returns a QR code. `label` is its name for screen readers. */
export function drawQrCode(text: string, label: string): ElementChild {
  const rows = encodeQR(text, 'raw', { ecc: 'medium', border: BORDER })
  const squares = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])))

  const size = rows.length
  return createNodes(
    draw(
      'svg',
      { class: 'qr', viewBox: `0 0 ${size} ${size}`, role: 'img', 'aria-label': label },
      // Scanners need a light background, even in dark mode.
      draw('path', { d: `M0 0h${size}v${size}H0z`, fill: '#fff' }),
      draw('path', { d: squares.join(''), fill: '#000', 'shape-rendering': 'crispEdges' }),
    ),
  )
}

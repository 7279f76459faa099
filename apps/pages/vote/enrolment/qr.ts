/** Draws QR codes as inline SVG, because the content security policy allows no external images. */
import { encodeQR } from 'qr'

const SVG = 'http://www.w3.org/2000/svg'
/**
 * The width of the light border (the quiet zone), in modules. A module is one square of the QR code (ISO/IEC
 * 18004, 5.3.8).
 */
const BORDER = 4

/** Returns a QR code. `label` is its name for screen readers. */
export function drawQrCode(text: string, label: string): SVGElement {
  const rows = encodeQR(text, 'raw', { ecc: 'medium', border: BORDER })
  const squares = rows.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])))

  const make = (tag: string, attributes: Readonly<Record<string, string>>): SVGElement => {
    const created = document.createElementNS(SVG, tag) as SVGElement
    for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value)
    return created
  }

  const drawn = make('svg', {
    class: 'qr',
    viewBox: `0 0 ${rows.length} ${rows.length}`,
    role: 'img',
    'aria-label': label,
  })
  // Scanners need a light background, even in dark mode.
  drawn.append(
    make('path', { d: `M0 0h${rows.length}v${rows.length}H0z`, fill: '#fff' }),
    make('path', { d: squares.join(''), fill: '#000', 'shape-rendering': 'crispEdges' }),
  )
  return drawn
}

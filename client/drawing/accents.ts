/**
 * Makes an organiser's colour legible, by the contrast ratio of WCAG 2.2. Whatever colour an administrator
 * chooses, it cannot hide a link or a button.
 */

/** A colour as `#rrggbb`, for light and for dark paper. */
export interface AccentColours {
  readonly light: string
  readonly dark: string
}

/** The luminance of the darkest background of light pages, and of the lightest one of dark pages. */
const PAPER = { light: 0.89, dark: 0.02 } as const
const CONTRAST_MIN = 4.5
const STEPS = 50

/**
 * Darkens and lightens a colour of the form `#rrggbb` as far as text needs. Any other text counts as black.
 */
export function accentsOf(colour: string): AccentColours {
  const value = /^#[\da-f]{6}$/i.test(colour) ? Number.parseInt(colour.slice(1), 16) : 0
  const channels = [value >> 16, (value >> 8) & 255, value & 255]
  return { light: makeLegible(channels, PAPER.light, 0), dark: makeLegible(channels, PAPER.dark, 255) }
}

/** Moves all channels towards `ink` until the colour stands out from the paper. */
function makeLegible(channels: readonly number[], paper: number, ink: 0 | 255): string {
  let mixed = channels
  for (let step = 1; contrast(luminanceOf(mixed), paper) < CONTRAST_MIN; step++)
    mixed = channels.map((channel) => Math.round(channel + ((ink - channel) * step) / STEPS))
  return `#${mixed.map((channel) => channel.toString(16).padStart(2, '0')).join('')}`
}

function contrast(a: number, b: number): number {
  return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05)
}

function luminanceOf(channels: readonly number[]): number {
  const [red = 0, green = 0, blue = 0] = channels
    .map((channel) => channel / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4))
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

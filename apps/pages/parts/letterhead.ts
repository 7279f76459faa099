/** Prepares an organiser's name, logo and colour for the frame of a page. */
import { accentsOf } from '../../../client/drawing/accents.ts'
import type { Picture } from '../../../core/election/files/types.ts'
import type { ElectionOrganiser } from '../../../core/election/rules/appearance.ts'
import type { PageLetterhead } from './frame.ts'
import { createCanvas, paint } from './picture.ts'

/** The last logo, so that a page that refreshes does not fetch it again. */
let last: { readonly hash: string; readonly place: HTMLCanvasElement } | undefined

type LoadLogo = () => Promise<Picture | undefined>

/** Returns a letterhead at once. Its logo appears when it has loaded; without it, the name is enough. */
export function createLetterhead(
  { name, colour, logo }: ElectionOrganiser,
  loadLogo: LoadLogo,
): PageLetterhead {
  return {
    name,
    logo: logo && drawLogo(logo.pieces.join(), loadLogo),
    colours: colour === undefined ? undefined : { stripe: colour, ...accentsOf(colour) },
  }
}

function drawLogo(hash: string, load: LoadLogo): HTMLElement {
  if (last?.hash === hash) return last.place

  const canvas = createCanvas('logo')
  last = { hash, place: canvas }
  load()
    .then((picture) => picture && paint(canvas, picture))
    .catch(() => {
      last = undefined
    })
  return canvas
}

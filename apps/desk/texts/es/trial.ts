/** The texts of the preview and of the trial run in Spanish. */
import type { Texts } from '../en.ts'

export const TRIAL: Texts['trial'] = {
  mark: 'Prueba. Aquí no cuenta nada.',
  preview: 'Lo que verán los votantes',
  previewStory: 'Esta página muestra siempre lo que usted escribe. Pruébela: nada sale de este ordenador.',
  needsScript: 'La página para votar necesita JavaScript, que está desactivado en este navegador.',
  noResults: 'Una prueba no tiene resultado',
  noResultsStory: 'Aquí encontrarán los votantes la participación y el resultado.',

  title: 'Probar la votación',
  story: 'Lea la carta de abajo y vote con ella, como lo harán sus votantes.',
  storyOfKeys:
    'Vote como lo harán sus votantes. Ellos inician sesión unos días antes, así que esta prueba empieza con una clave en el dispositivo.',
  voteWithKey: 'Votar con esta clave',
  storyOfOthers:
    'Pida también a un colega que lo intente sin su ayuda. El código de votación es falso: nada sale de este ordenador, y no se crea ninguna papeleta.',
  letterStory:
    'También puede hacer clic en la imagen cuadrada de la carta. Un teléfono no puede abrirla, porque la página está solo en su ordenador.',
  vote: 'Votar con esta carta',
  print: 'Abrir la carta para imprimirla',
  letter: 'La carta a un votante',
  voter: 'Carmen Ejemplo',
  after: '¿Ha ido bien?',
  done: 'Sí, la prueba está hecha',
  change: 'No, cambiar el borrador',
}

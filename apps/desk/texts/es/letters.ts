/** The texts about the letters to voters in Spanish. */
import type { Texts } from '../en.ts'

export const LETTERS: Texts['letters'] = {
  title: 'Cartas a los votantes',
  ofOthers: 'Las cartas las envía el responsable de la lista que creó los códigos de votación.',
  settings:
    'Las cartas llevan a cada votante su código de votación. Primero diga qué debe figurar en todas ellas.',
  language: 'Idioma de las cartas',
  languageHint: 'Los correos electrónicos y los textos para su sitio web empiezan también en este idioma.',
  page: 'Dónde se vota',
  pageHint: 'La dirección de su página para votar. La imagen cuadrada de cada carta la abre.',
  contact: 'La oficina que ayuda a los votantes',
  contactHint: 'Por ejemplo, «Ayuntamiento, 21 0555 0100, de lunes a viernes de 8 a 16 h».',
  make: 'Preparar las cartas',
  noPage: 'Escriba la dirección de su página para votar.',

  story:
    'Abra cada grupo de cartas e imprímalo con la función de imprimir de su navegador, sin encabezados ni pies de página, en una impresora de su oficina. Después cierre la ventana. Quien lea una carta puede votar con ella.',
  private: 'CONFIDENCIAL: imprima estas cartas y después cierre esta ventana',
  privateStory:
    'Quien las lea puede votar en lugar de estos votantes. Cada carta tiene su propia página. Este aviso no se imprime.',
  batch: (from, upTo) => (from === upTo ? `Carta ${from}` : `Cartas ${from} a ${upTo}`),
  notPrinted: 'Sin imprimir.',
  isPrinted: 'Impresas.',
  printed: 'Ya las he impreso',
  undo: 'No están impresas',

  again: 'Imprimir de nuevo una carta',
  againStory:
    'Si se ha perdido una carta, imprímala otra vez. Lleva el mismo código de votación. Antes, asegúrese de que quien la pide es de verdad esa persona.',
  name: 'Nombre del votante',
  find: 'Buscar',
  noName: 'Escriba una parte del nombre.',
  found: (count) => (count === 1 ? 'Se ha encontrado una carta.' : `Se han encontrado ${count} cartas.`),
  foundMany: (count, shown) =>
    `Se han encontrado ${count} cartas. Estas son las primeras ${shown}; escriba más letras del nombre para ver las demás.`,
  change: 'Cambiar lo que dicen todas las cartas',
}

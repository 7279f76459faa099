/** The texts of rankings, grades, points and lists in Spanish. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  rank: 'Elija las respuestas por orden de preferencia, primero la que más le guste. No hace falta ordenarlas todas.',
  order: 'Su orden hasta ahora',
  orderHow:
    'Puede cambiarlo con las flechas o arrastrando una respuesta por su número. Para quitar una respuesta, púlsela otra vez más arriba.',
  up: 'Subir',
  down: 'Bajar',
  ranked: (place, all) => `ahora es la número ${place} de ${all}`,
  takenOut: 'ya no está en su orden',
  unranked: (count) => `Respuestas sin ordenar: ${count}`,
  rankingsPublic:
    'Después de la votación se publican todos los órdenes sin nombres. Si alguien le ha pedido uno poco común, podría reconocerlo.',

  grade: 'Dé una calificación a cada respuesta. La primera calificación cuenta como la mejor.',
  noGrades: 'Dé una calificación a cada respuesta antes de continuar.',
  noGrade: 'Esta respuesta todavía no tiene calificación.',
  points: (most) => `Dé a cada respuesta de 0 a ${most} puntos. Cuantos más puntos, mejor.`,
  noPoints: 'Dé puntos al menos a una respuesta antes de continuar.',
  approve: 'Elija todas las respuestas que le parezcan bien.',
  answersPublic:
    'Después de la votación se publica sin nombres lo que dice cada papeleta en esta pregunta. Si alguien le ha pedido algo poco común, podría reconocerlo.',
  secrecy:
    'Este dispositivo cifra lo que ha elegido antes de enviarlo. ' +
    'Después de la votación se publican los órdenes, las calificaciones y los puntos de cada papeleta, sin nombres.',

  list: 'Elija una lista y después al menos a una persona de ella.',
  candidates: 'Personas de esta lista',
  chooseAll: 'Elegir a todas',
  allChosen: 'Ha elegido a todas las personas de esta lista.',
  otherList: 'Ha elegido otra lista, así que se han quitado las personas de la primera.',
  noList: 'Elija una lista antes de continuar.',
  noCandidate: 'Elija al menos a una persona de su lista antes de continuar.',
}

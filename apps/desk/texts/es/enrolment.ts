/** The texts of elections whose voters log in, in Spanish. */
import type { Texts } from '../en.ts'

export const ENROLMENT: Texts['enrolment'] = {
  howToEnter: '¿Cómo acceden los votantes?',
  access: {
    letters: {
      text: 'Con un código de votación que usted les da',
      hint: 'Cada votante recibe una carta o un correo electrónico.',
    },
    'log-in': {
      text: 'Inician sesión con una cuenta que ya tienen',
      hint: 'Los responsables de la lista pueden ver quién vota, pero no qué vota. Cada responsable necesita un servicio de inscripción en un servidor.',
    },
    hidden: {
      text: 'Inician sesión, y nadie sabe quién vota',
      hint: 'Los votantes inician sesión unos días antes, y después se mezclan todos los códigos. Cada responsable necesita un servicio de inscripción en un servidor. Si algunas personas tienen varios votos, incorpore la lista de votantes antes de publicar la votación.',
    },
  },
  oneVoteEach: 'Con varios grupos, esto solo funciona si cada persona tiene un voto.',
  fewAlike: (sizes) =>
    `Los votantes se ocultan solo entre quienes tienen el mismo número de votos. En grupos tan pequeños, otros pueden adivinar quién ha votado. Tamaño de esos grupos en su lista: ${sizes}.`,
  earlyExchange: (time) =>
    `En el archivo del borrador, cambie también el comienzo del intercambio a esta fecha: ${time}.`,
  shortSigning:
    'Si un custodio tarda, pueden quedar menos de 10 minutos ' +
    'para firmar la lista de votantes antes de que comience la votación.',
  tightExchange: (time) =>
    'Si un custodio no responde, puede que la votación no llegue a comenzar. ' +
    `Para dejar tiempo suficiente, cambie el comienzo a esta fecha: ${time}.`,
  noExchange: (votes) =>
    `Las personas con este número de votos no pueden iniciar sesión: ${votes}. La votación se publicó sin preverlo. Corrija la lista, o escriba una votación nueva e incorpore la lista antes de publicarla.`,
  schedule: 'Antes de la votación',
  enrolBefore: (time) =>
    `Los votantes inician sesión y los responsables firman la lista de quienes lo han hecho. Como muy tarde: ${time}.`,
  exchangeAt: (from, to) =>
    `Se intercambian los códigos. Desde: ${from}. Hasta: ${to}. Nadie tiene que hacer nada.`,
  reserveAt: (time) => `Si falla, se repite: ${time}.`,
  listBefore: (time) =>
    `Los responsables firman la lista nueva, y los votantes comprueban que están en ella. Como muy tarde: ${time}.`,

  title: 'Quién se ha inscrito',
  counted: (enrolled, eligible) => `Se han inscrito ${enrolled} de ${eligible} votantes.`,
  asOf: (desks, time) =>
    desks === ''
      ? `Fecha de los archivos: ${time}.`
      : `Según los servicios de ${desks}. Fecha de los archivos: ${time}.`,
  until: (time) => `La inscripción termina: ${time}.`,
  over: (time) => `La inscripción terminó: ${time}.`,
  saveMissing: 'Guardar la lista de quienes faltan',
  remind: 'Texto para recordárselo',
  reminder: (election, until) =>
    `Buenos días:\n\nPara votar en «${election}», le rogamos que inicie sesión una vez en nuestra página de votación. Solo lleva un minuto. El plazo termina: ${until}. Después ya no es posible entrar en la lista de votantes.\n\nUn cordial saludo`,
  faults: 'Mire esto antes de firmar',
  ifLogIn: 'Si los votantes inician sesión para esta votación, empiece aquí:',
  bringTitle: 'Incorporar lo que tiene un servicio de inscripción',
  story:
    'Pida a quienes gestionan el servicio de cada responsable el archivo que escribe «psephos enrolment export». Incorpore un archivo tras otro. Un archivo más reciente del mismo servicio sustituye al anterior.',
  file: 'Archivo de un servicio de inscripción',
  fileHint: 'Dice quién se ha inscrito: trátelo como la lista de votantes.',
  bring: 'Incorporar este archivo',
  noFile: 'Elija un archivo.',
  bringAgain: (minutes) =>
    'La inscripción ha terminado, pero en estos archivos pueden faltar las últimas inscripciones. ' +
    `Incorpore archivos nuevos de todos los servicios, creados más de ${minutes} minutos después del final.`,
  undated: (names) =>
    `Los archivos de estos responsables no indican cuándo se crearon: ${names}. Se tienen en cuenta. ` +
    'Pida cada archivo directamente a su responsable y pregunte si es el último.',
  nobody: 'Nadie se ha inscrito, así que no hay ninguna lista que firmar.',
  few: 'Podrá firmar cuando coincidan los archivos de más de la mitad de los servicios de inscripción.',
  awaited: (names) => `Falta un archivo actual de: ${names}.`,
  complete: '¿Ha incorporado todos los archivos que puede conseguir?',
  completeHint:
    'Un solo servicio podría añadir u omitir votantes. Pregunte a los demás responsables si tienen un servicio.',
  completeYes: 'Sí, los demás no tienen servicio o no pueden dar un archivo',
  completeNo: 'No, o no lo sé',
  incomplete: 'Incorpore los archivos que faltan o confirme que no hay más.',
  signTitle: 'Firmar la lista',
  signStory: (count) =>
    `Votantes en la lista: ${count}. Con los mismos archivos, todos los responsables obtienen la misma lista. Cuando la hayan firmado suficientes, nadie podrá cambiarla.`,
  sign: 'Firmar la lista y publicarla',
  signed: 'Usted ha firmado esta lista.',
  filesTitle: 'Sus archivos',
  filesStory:
    'Antes de firmar, llame a los demás responsables y compare estas huellas. ' +
    'Si difieren, guarde sus archivos, intercámbienlos cifrados e incorpore los que reciba.',
  saveFile: 'Guardar este archivo',
  remove: 'Quitar los archivos de un servicio de inscripción',
  removeWhose: '¿De quién son los archivos que quiere quitar?',
  removeHint:
    'Hágalo solo si estos archivos impiden el recuento. Guárdelos antes. ' +
    'Avise a los demás firmantes, porque todos necesitan los mismos archivos.',
  noRegistrar: 'Elija un servicio de inscripción.',
  unused: 'no se usa',
  otherSigned: (names) =>
    `Estos responsables han firmado otra lista: ${names}. ` +
    'Compare con ellos sus archivos y sus listas de votantes. ' +
    'Si después cambia su lista, firme de nuevo.',
  leftOut: (names) =>
    'Estos servicios de inscripción entregaron archivos distintos tras el final, ' +
    `así que no cuentan: ${names}. ` +
    'Envíe ambos archivos a los demás responsables.',
  twice: (names) =>
    `Estas personas también están en la lista de otro grupo, aceptada o firmada por usted: ${names}. ` +
    'Podrían obtener un segundo voto. Compare sus archivos con los demás ' +
    'responsables.',
  signTwice: 'Firmar aunque estas personas obtengan un segundo voto',
  groupUnknown:
    'El programa no sabe quién está en la lista de otro grupo. Una persona podría estar en ambas. ' +
    'Antes de firmar, compare sus archivos con un responsable que la haya firmado.',
  otherAccepted:
    'Los responsables han aceptado una lista que no resulta de sus archivos. ' +
    'El programa no puede comprobar sus nombres. ' +
    'Incorpore los archivos de un responsable que la haya firmado. ' +
    'Mientras tanto, puede incorporar sus votantes en papel sin comprobarlos.',

  exchangedTitle: 'La lista después del intercambio',
  exchangedStory:
    'El programa comprueba cada paso del intercambio y calcula la lista de votantes, en la que no hay nombres. Todos los responsables obtienen la misma.',
  exchangeSizes: (weight, tickets, ballots) =>
    `Votos por votante: ${weight}. Códigos en la lista: ${tickets}. Códigos intercambiados: ${ballots}.`,
  shortExchange: (from, to) =>
    `Este intercambio estuvo abierto menos de un día: del ${from} al ${to}. ` +
    'Firme solo si estos votantes tuvieron tiempo suficiente.',
  notAllExchanged:
    'Algunos códigos no se intercambiaron. Estos votantes no pueden votar por internet. ' +
    'Averigüe el motivo antes de firmar.',
  exchangeLost: (weight) =>
    'Se abandonó un intercambio. Sus votantes no pueden votar en línea. Averigüe por qué antes de firmar. ' +
    `Votos por votante: ${weight}.`,
  withoutExchange: (votes) =>
    'No hay intercambio para algunos votantes, así que no pueden votar en línea. ' +
    'Antes de firmar, pida a la administración una nueva elección. ' +
    `Votos por votante: ${votes}.`,
  smallGroups: (sizes) =>
    'Los votantes se ocultan solo dentro de su grupo del intercambio. ' +
    'En grupos pequeños, otros pueden adivinar quién ha votado. ' +
    'Antes de firmar, pregunte a la administración si puede haber grupos más grandes. ' +
    `Tamaño de los grupos pequeños: ${sizes}.`,
  hadEnrolled: (enrolled) => `Votantes inscritos: ${enrolled}.`,
  signWithout: 'Firmar sin estos votantes',
  exchangeUntil: (time) => `El intercambio termina: ${time}.`,
}

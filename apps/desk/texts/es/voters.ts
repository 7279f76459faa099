/** The texts about the list of voters, their codes and the signatures, in Spanish. */
import type { Texts } from '../en.ts'

export const VOTERS: Texts['voters'] = {
  title: 'Lista de votantes',
  story: 'Use la lista tal como la tiene. El programa le muestra primero lo que ha entendido.',
  file: 'El archivo con la lista',
  fileHint: 'Una tabla de Excel o de otro programa: .xlsx, .ods, .csv.',
  pasted: 'O pegue la lista aquí',
  pastedHint: 'Seleccione las celdas en su tabla, cópielas y péguelas aquí.',
  nothing: 'Elija un archivo o pegue la lista.',

  isRight: '¿Es correcto?',
  count: 'Votantes',
  votes: 'Votos',
  sheet: 'Hoja',
  leftOut: 'Líneas que no son votantes',
  line: (number) => `Línea ${number}:`,
  added: 'Nuevos desde la última lista',
  removed: 'Ya no están en la lista',
  changed: 'Con otro número de votos',
  name: 'Nombre',
  id: 'Número',
  email: 'Correo',
  spelling: (names) => `¿Están bien escritos estos nombres? ${names}`,
  take: (count) => (count === 1 ? 'Incorporar 1 votante' : `Incorporar ${count} votantes`),
  other: 'Usar otro archivo',
  questions: {
    encoding: 'El programa no sabe cómo se escriben los nombres de este archivo. Elija la forma correcta:',
    sheet: 'Este libro tiene varias hojas. ¿Cuál es la lista de votantes?',
    nameColumn: '¿Qué columna contiene los nombres?',
    weightColumn:
      'Una columna contiene números. Si son números de votos, elija esa columna; si no, elija la columna con los nombres.',
    hiddenRows:
      'En este archivo hay filas ocultas, quizá por un filtro. ¿Son también votantes estas personas?',
  },
  wrong: 'Antes hay que corregir algo en este archivo. Corríjalo en su tabla, guárdela y elíjala de nuevo.',
  faults: {
    'name-missing': (line) => `Línea ${line}: falta el nombre.`,
    'votes-unclear': (line, name) =>
      `Línea ${line}: el número de votos de «${name}» falta o no es un número entero.`,
    'cell-unclear': (line, name) =>
      `Línea ${line}: una celda de «${name}» no puede ser correcta. Quizá se han perdido letras o cifras.`,
    twice: (lines, name) =>
      `«${name}» aparece dos veces, en las líneas ${lines}. Borre una línea, o dé a las dos líneas números o direcciones de correo diferentes.`,
  },

  isWrong: 'El programa ha entendido algo mal',
  guess: 'Decide el programa',
  nameColumn: 'Columna con los nombres',
  weightColumn: 'Columna con los números de votos',
  spelled: '¿Qué forma es la correcta?',
  hiddenRows: 'Filas ocultas',
  keep: 'Son votantes',
  skip: 'No incluirlas',
  read: 'Leer la lista de nuevo',

  taken: (count) => (count === 1 ? 'Hay 1 votante en la lista.' : `Hay ${count} votantes en la lista.`),
  replace: 'Usar una lista más reciente',
  isFixed: 'Estos votantes ya tienen sus códigos de votación, así que la lista ya no puede cambiar.',
}

export const CODES: Texts['codes'] = {
  title: 'Códigos de votación',
  story: (count) =>
    count === 1
      ? 'El programa crea un código de votación secreto para el único votante. Después publica una lista sin nombres y la firma con su clave.'
      : `El programa crea un código de votación secreto para cada uno de los ${count} votantes. Después publica una lista sin nombres y la firma con su clave.`,
  secret:
    'Quien tenga un código puede votar con él. Los códigos están en este ordenador hasta que usted los borre. Bloquee la pantalla cuando se ausente.',
  make: (count) =>
    count === 1 ? 'Crear 1 código y publicar la lista' : `Crear ${count} códigos y publicar la lista`,
  goOn: 'Seguir publicando la lista',
  done: 'Los códigos están creados, y la lista está publicada y firmada.',
  ofOthers: 'Los códigos los crea otro responsable de la lista.',
  forOthers:
    'Los demás responsables necesitan este archivo para comparar la lista. Es público y no contiene nombres.',
  saveRoll: 'Guardar el archivo para los demás responsables',
  registerStory:
    'También necesitan el registro, para comparar las personas. ' +
    'Contiene nombres, pero no códigos de votación, y revela quién ha votado. ' +
    'Entréguelo solo a los demás responsables, y no por correo electrónico corriente.',
  saveRegister: 'Guardar el registro',
  replaces:
    'Esta lista sustituye a la anterior. El programa crea códigos de votación nuevos. Guarda los antiguos hasta que se acepte una lista. ' +
    'Los demás responsables necesitan los archivos nuevos y deben firmar otra vez.',
}

export const COMPARE: Texts['compare'] = {
  title: 'Comparar y firmar la lista de votantes',
  story: (publisher, count) =>
    `${publisher} ha publicado una lista de códigos de votación. ` +
    'El programa compara su registro con la lista de usted (votantes: ' +
    `${count}): cada persona y su número de votos. Solo firma si todo coincide. ` +
    'Conserva el registro para comprobar después a quienes votan en papel.',
  keepStory:
    'Los responsables han aceptado la lista. ' +
    'Hasta que empiece la votación, todavía puede comparar el registro con su propia lista. ' +
    'El programa conserva entonces el registro para comprobar a quienes votan en papel.',
  limits: 'Lo que esta comparación no puede mostrar',
  limitsStory: 'El responsable que creó los códigos de votación todavía puede:',
  limitsList: [
    'votar por personas que no votan. Se nota si una de ellas pregunta si ha llegado una papeleta a su nombre.',
    'enviar un código falso, o ninguno. ' +
      'Se nota cuando esas personas no pueden votar, así que tome en serio sus quejas.',
    'poner códigos junto a nombres equivocados en el registro. ' +
      'Se nota si a alguien se le dice que votó en papel y no es cierto.',
  ],
  withdraws: 'Ya ha firmado otra lista. Si firma esta, sustituye a aquella.',
  twoLists: (publisher) =>
    `Usted también ha publicado una lista de códigos, y solo puede valer una. Llame a ${publisher} y pónganse de acuerdo en una. Si es la otra, fírmela aquí; sus propios códigos dejan entonces de valer.`,
  listFirst: 'Para comparar necesita una lista de votantes propia, sacada del mismo registro.',
  file: 'El archivo del otro responsable de la lista',
  fileHint: 'Se llama roll.json. Pídalo si no lo tiene.',
  noFile: 'Elija el archivo que le ha enviado el otro responsable de la lista.',
  register: 'El registro',
  registerHint: 'Se llama register.csv. Dice de quién es cada código, así que manténgalo en secreto.',
  noRegister: 'Elija el registro. Sin él, el programa no puede comparar las personas.',
  trustQuestion:
    'Si el registro no tiene sello: ' +
    '¿confirman todos los demás responsables que su remitente creó los códigos?',
  trust: 'Sí, he preguntado a cada uno',
  noTrust: 'No, aceptar solo un registro con sello',
  strangers: 'No están en su lista, o están dos veces',
  missing: 'Están en su lista, pero sin código',
  ownCodes: 'Si esta lista es incorrecta, cree usted los códigos de votación',
  notNeeded: 'Aquí no tiene nada que firmar.',
  keep: 'Comparar y conservar el registro',
  sign: 'Comparar y firmar',
  done: 'Usted ha firmado la lista.',
}

/** The texts about the time while people vote, and about the list of who has voted, in Spanish. */
import type { Texts } from '../en.ts'

const voters = (count: number): string => (count === 1 ? '1 votante' : `${count} votantes`)

/** What went wrong, then what to do, by the codes of errors. */
export const POLLING_ERRORS: Readonly<Record<string, string>> = {
  'unknown-credential':
    'Una de estas personas no está en la lista que han firmado los responsables. Los detalles dicen quién es: quítele la marca e inténtelo de nuevo.',
  'register-differs':
    'El registro de este ordenador no corresponde a la lista que han firmado los responsables. No se ha escrito nada. Llame al responsable de la lista que creó los códigos de votación.',
  'records-incomplete':
    'La red ha omitido una parte de su registro. No se ha cambiado nada. Inténtelo de nuevo dentro de unos minutos.',
}

export const VOTING: Texts['voting'] = {
  title: 'Mientras se vota',
  voted: 'Han votado',
  share: (part, whole, percent) =>
    percent === '' ? `${part} de ${whole} votantes` : `${part} de ${whole} votantes (${percent})`,
  electronic: 'Con un código de votación',
  paper: 'En papel',
  begins: 'Comienzo de la votación',
  ends: 'Final de la votación',
  ended: 'Final de la votación',
  newsLabel: 'Texto para su sitio web o para un periódico',
  newsBefore: (election, from, until, page) =>
    `${election}\n\nSe puede votar desde el ${from}, hasta el ${until}.${page === '' ? '' : `\n\nVote aquí con el código de su carta: ${page}`}`,
  news: (election, share, time, until, page) =>
    `${election}\n\nHan votado ${share}. Datos del ${time}.\n\nSe puede votar hasta el ${until}.${page === '' ? '' : ` Vote aquí con el código de su carta: ${page}`}`,
  newsAfter: (election, share) => `${election}\n\nLa votación ha terminado. Han votado ${share}.`,

  help: '«Mi código no funciona»',
  helpStory:
    'Si alguien llama, escriba su nombre. No escriba nunca aquí un código de votación ni deje que nadie se lo lea: quien lo oiga puede votar con él.',
  reveals:
    'Verá si esta persona ha votado. Eso es secreto suyo. Mírelo solo si ella se lo pide y no se lo diga a nadie más. La red se entera de que alguien pregunta, pero no por quién.',
  noRegister:
    'En este ordenador no se sabe de quién es cada código, así que no puede ayudar a personas cuyo código no funciona.',
  name: 'Nombre del votante',
  nameHint: 'Basta con una parte del nombre. Puede añadir un número o una dirección.',
  find: 'Buscar',
  noName: 'Escriba una parte del nombre.',
  isCode:
    'Esto parece un código de votación. Solo el votante puede verlo. Escriba el nombre y pida a quien llama que no lea el código a nadie.',
  found: (count) =>
    count === 1
      ? 'Se ha encontrado una persona. Elija el nombre:'
      : `Se han encontrado ${count} personas. Elija una:`,
  foundMany: (count, shown) =>
    `Se han encontrado ${count} personas. Estas son las primeras ${shown}; escriba más letras del nombre para ver las demás.`,
  nobody: 'Nadie con ese nombre está en la lista de votantes',
  whatToSay: 'Puede decir:',
  sayNobody: [
    '¿Cómo se escribe su nombre? ¿Ha tenido otro nombre antes?',
    'Si de verdad no está en la lista, esta vez no puede votar: nadie puede cambiar la lista durante una votación. Le digo dónde puede reclamar.',
  ],
  cases: {
    'not-voted': 'Esta persona puede votar. Todavía no ha llegado ninguna papeleta.',
    voted: 'Ha llegado una papeleta de esta persona, y cuenta.',
    ticked: 'La mesa electoral ha marcado que esta persona vota en papel.',
    'on-paper': 'Esta persona ha votado en papel, así que ya no cuenta ninguna papeleta electrónica suya.',
    'not-on-roll': 'El código de esta persona no está en la lista de votantes firmada.',
  },
  say: {
    'not-voted': [
      'Tome su carta, por favor, y compare el código con lo que ha escrito, grupo por grupo. Las mayúsculas y las minúsculas son distintas.',
      'Un código nunca tiene un cero, una I mayúscula, una O mayúscula ni una L minúscula.',
      'Compruebe que la carta es de esta votación. Los códigos de votaciones anteriores no funcionan.',
      'Si ha perdido la carta, la imprimimos de nuevo. Antes tengo que asegurarme de que es usted de verdad.',
      'También puede votar en papel.',
    ],
    voted: [
      'Si ha votado, todo está en orden. Puede votar de nuevo con el mismo código: solo cuenta su última papeleta.',
      'Si no ha votado, otra persona ha usado su código. Vote en papel, por favor: así no cuenta ninguna papeleta electrónica suya.',
      'Si no puede venir, vote de nuevo con su código, lo más tarde posible.',
    ],
    ticked: [
      'Si ha votado en papel, todo está en orden. No necesita su código.',
      'Si no ha votado en papel, le han marcado por error. Llamo ahora mismo a la mesa electoral, porque durante poco tiempo todavía se puede corregir.',
    ],
    'on-paper': [
      'Si ha votado en papel, todo está en orden. No necesita su código.',
      'Si no ha votado en papel, le han tachado por error. Todavía puede votar, pero solo en papel.',
    ],
    'not-on-roll': ['Tengo que averiguar el motivo y le llamo después. Entretanto puede votar en papel.'],
  },
  printAgain: 'Imprimir la carta de nuevo',
}

export const PAPER: Texts['paper'] = {
  title: 'Votantes en papel',
  story:
    'Marque a quien deposite una papeleta de papel en la urna. Más tarde los tacha a todos juntos: entonces no cuenta ninguna papeleta electrónica suya, y nadie vota dos veces.',
  noRegister:
    'En este ordenador no se sabe de quién es cada código. Incorpore el archivo del responsable de la lista que marca a los votantes.',

  notRegistrar: 'Solo un responsable de la lista puede tachar a votantes.',
  youAreAwaited: (count) => `Usted también tiene que tachar a ${voters(count)} en papel.`,

  until: 'Plazo para tachar',
  left: 'Tiempo restante (horas:minutos)',
  margin: (minutes) =>
    `Termine la votación en papel al menos ${minutes} minutos antes. Si tacha a un votante demasiado tarde, cuenta su papeleta electrónica.`,

  tick: 'Marcar a un votante',
  find: 'Buscar',
  found: (count) =>
    count === 1
      ? 'Se ha encontrado una persona. Elija el nombre para marcarla:'
      : `Se han encontrado ${count} personas. Elija la correcta para marcarla:`,
  isTicked: 'Ya está marcada',
  nobody: 'Nadie con ese nombre está en la lista de votantes. No se ha marcado a nadie.',

  byList: 'Marcar una lista entera',
  listStory:
    'Use la lista de la mesa electoral: un nombre en cada línea, y un número o una dirección si dos personas se llaman igual.',
  listTitle: '¿Es esta la lista de votantes en papel?',
  matched: 'Encontrados entre los votantes',
  alreadyTicked: 'Ya marcados',
  unclear: 'Dudosos',
  severalPeople: (name) => `${name}: varias personas`,
  noPerson: (name) => `${name}: nadie`,
  otherDetails: (name) => `${name}: la lista de votantes tiene otro número u otra dirección para este nombre`,
  absentPerson: (name) => `${name}: no se ha encontrado su inscripción`,
  likeHeading: (name) => `${name}: parece un título, un encabezado o una suma, pero también es un votante`,
  absentStory:
    'Estas personas están en la lista de votantes, pero aquí no consta su inscripción. ' +
    'No elija a otra persona con el mismo nombre.',
  unclearStory:
    'Los nombres dudosos no se marcan. Los encontrará en la página siguiente, para marcarlos uno a uno.',
  take: (count) => `Marcar a ${voters(count)}`,

  stillUnclear: 'Nombres por aclarar',
  stillUnclearStory:
    'Estos nombres estaban en una lista y no corresponden a nadie o corresponden a varias personas.',
  lookFor: (name) => `Buscar a ${name}`,
  drop: (name) => `Quitar a ${name}`,
  dropShort: 'Quitar',

  waiting: (count) => (count === 1 ? 'Hay 1 votante marcado' : `Hay ${count} votantes marcados`),
  nobodyWaiting: 'Ahora no hay nadie marcado.',
  notStruck: 'Todavía no están tachados. Hasta entonces puede quitar una marca.',
  latest: (count) => `Los últimos ${count}:`,
  untick: 'Quitar la marca',
  untickName: (name) => `Quitar la marca a ${name}`,
  takenFiles: 'Archivos de otros responsables, primero el más antiguo',
  takenFile: (number) => `Archivo ${number}`,
  untickFile: 'Quitar todas las marcas de este archivo',
  goOn: (count) => `Revisar a ${voters(count)} una vez más`,
  struck: (count) => `Ha tachado a ${voters(count)}.`,

  strikeTitle: 'Tachar a los votantes en papel',
  strikeStory:
    'Compare estos nombres con la lista de la mesa electoral. Una persona tachada solo puede votar en papel. Su papeleta electrónica no cuenta, aunque ya haya llegado.',
  unclearLeft: (count) =>
    count === 1
      ? 'Queda 1 nombre de sus listas por aclarar. Puede hacerlo después y tachar entonces a ese votante.'
      : `Quedan ${count} nombres de sus listas por aclarar. Puede hacerlo después y tachar entonces a esos votantes.`,
  rankings:
    'Las ordenaciones y las valoraciones en papel no se cuentan. ' +
    'El resultado solo tiene las electrónicas, así que no puede decir quién ha ganado. ' +
    'Si tacha a votantes, tendrá que contar usted juntas las papeletas electrónicas y las de papel.',
  station: 'Mesa electoral:',
  unchecked: '(sin comprobar)',
  uncheckedStory:
    'El programa no puede comprobar los nombres señalados. ' +
    'Vienen del archivo de otro responsable, y los códigos que los acompañan podrían ser de otras personas. ' +
    'Las papeletas de esas personas no contarían.',
  trustQuestion: '¿Quiere tachar a votantes sin comprobar?',
  trust: 'Sí, confío en el otro responsable',
  noTrust: 'No, quitarles la marca',
  noAnswer: 'Elija sí o no.',
  forGood: 'Esto no se puede deshacer.',
  strike: (count) => `Tachar a ${voters(count)}`,
  changed: 'Entretanto la lista ha cambiado, quizá en otra ventana. Mírela de nuevo.',

  others: 'Otros responsables de la lista',
  othersStory: (count, needed, names) =>
    `Para ${voters(count)}, esto todavía no vale. Número de responsables que también tienen que tacharlos: ${needed}. Pídaselo a: ${names}.`,
  saveFile: 'Guardar el archivo para los demás responsables',
  fileStory:
    'El archivo contiene los nombres de personas que han votado en papel. Déselo solo a los demás responsables, y no por correo electrónico normal.',
  askThem: 'Texto para enviarles',
  askText: (election, until) =>
    `Buenos días:\n\nEn la votación «${election}» hay personas que han votado en papel. Para que nadie vote dos veces, usted también tiene que tacharlas. El plazo termina el ${until}. Le ruego que abra el programa de votaciones, elija la votación y después «Tachar a quienes votan en papel», e incorpore el archivo que recibirá de mí. Antes, compare los nombres con la lista de la mesa electoral.\n\nUn cordial saludo`,
  takeOver: 'Incorporar el archivo de otro responsable',
  takeOverFile: 'El archivo del otro responsable',
  takeOverHint: 'Su nombre empieza por «voters-on-paper».',
  takeOverButton: 'Incorporar',
  noFile: 'Elija el archivo que le ha dado el otro responsable.',
  badFile: 'Este no es un archivo con votantes en papel. Pídalo de nuevo al otro responsable.',
  contradicts: (names) =>
    `Este archivo no coincide con el registro de este ordenador, por ejemplo aquí: ${names}. ` +
    'Podría quitar del recuento las papeletas de otras personas. ' +
    'No se ha marcado a ningún votante. Llame a los demás responsables.',
  otherElection:
    'Este archivo tiene votantes que no están en la lista de esta votación. ' +
    'No se ha marcado a ningún votante. Pida el archivo correcto.',

  lateTitle: 'La votación ha terminado',
  allDone: 'Todos los votantes marcados se tacharon a tiempo. Nadie ha votado dos veces.',
  noneTicked: 'En este ordenador no se marcó a nadie.',
  late: (count) =>
    count === 1
      ? '1 votante se marcó, pero no se tachó a tiempo. Si también votó electrónicamente, cuentan las dos papeletas.'
      : `${count} votantes se marcaron, pero no se tacharon a tiempo. Si también votaron electrónicamente, cuentan las dos papeletas.`,
  lookTwice: 'Averiguar quién ha votado dos veces',
  noneTwice:
    'Ninguno de ellos ha votado electrónicamente. No hay que hacer nada más: cuente las papeletas de papel como siempre.',
  twice: (count) =>
    count === 1
      ? '1 persona ha votado electrónicamente y en papel:'
      : `${count} personas han votado electrónicamente y en papel:`,
  twiceSteps: [
    'Antes de abrir la urna, avise a quienes dirigen el recuento.',
    'Si las papeletas todavía están en sobres con nombre, aparte los sobres de estas personas sin abrirlos.',
    'Si no, haga constar en el acta cuántas personas han votado dos veces. Así todos pueden juzgar si eso podría cambiar el resultado.',
  ],
}

export const ATTENDANCE: Texts['attendance'] = {
  title: 'Lista de quienes han votado',
  notYet: 'Esta lista solo se puede hacer cuando la votación ha terminado.',
  noRegister:
    'Solo el responsable de la lista que creó los códigos de votación puede hacer esta lista, en el ordenador donde están los códigos.',
  story:
    'Algunas leyes exigen una lista de las personas que han votado. Contiene sus nombres y si han votado en papel. No dice cuándo ha votado alguien, y nadie puede averiguar qué ha votado.',
  danger:
    'En la mayoría de las votaciones no debe haber una lista así, porque sirve para presionar a quienes no han votado. Hágala solo si lo exige una ley o su reglamento.',
  reasonField: '¿Qué ley o norma exige la lista?',
  reasonHint: 'Figura en la lista.',
  noReason: 'Indique la ley o la norma. Sin ella, no puede hacer esta lista.',
  untilField: '¿Cuándo hay que destruir la lista?',
  untilHint: 'Lo dice la ley. El programa se lo recuerda ese día.',
  noDay: 'Elija un día futuro.',
  make: 'Hacer la lista',

  reason: 'Motivo',
  until: 'Hay que destruirla el',
  deleteOn: (day) => `Destruya esta lista el ${day}.`,
  reminder: (election) => `Hay que destruir ya la lista de quienes han votado en «${election}».`,
  isDue: 'Ha llegado el día: destruya ahora esta lista, y también todas las copias en papel.',
  print: 'Abrir la lista para imprimirla',
  save: 'Guardarla como hoja de cálculo',
  copies: 'Anote dónde deja las copias. El programa solo puede borrar su propia lista.',
  destroy: 'Borrar la lista de quienes han votado',
  deletedOn: (time) => `La lista se borró el ${time}.`,
  table: {
    name: 'Nombre',
    number: 'Número',
    email: 'Correo electrónico',
    way: 'Ha votado',
    ways: { electronic: 'Con un código de votación', paper: 'En papel' },
  },
}

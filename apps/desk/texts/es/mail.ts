/** The texts about e-mails to voters, the e-mails themselves, and what a mail server refuses, in Spanish. */
import type { Texts } from '../en.ts'

const greeting = 'Buenos días, {voter}:'
const ending = 'Atentamente,\nla oficina electoral'
const questions = (contact: string): string =>
  contact === '' ? '¿Tiene alguna pregunta? Responda a este correo.' : `¿Tiene alguna pregunta? ${contact}`
const where = (page: string): string => (page === '' ? '' : `Vote aquí: ${page}\n\n`)
const byLink = (page: string): string =>
  'Vote aquí: {link}\n\n' +
  'Si otras personas usan su dispositivo, no abra el enlace. ' +
  'El enlace guarda su código en el historial del navegador. ' +
  `Abra ${page} en una ventana privada y escriba el código.\n\n`
const NEVER =
  'Su código de votación es secreto. Nunca se lo pediremos, ni por correo electrónico ni por teléfono. No se lo dé a nadie.'

const READY: Texts['mail']['ready'] = {
  notice: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: su carta está en camino`,
    text: `${greeting}

Pronto podrá votar: ${election}

Comienzo de la votación: ${opens}
Final: ${closes}

Recibirá por correo postal una carta con su código de votación. Necesita este código para votar. Si no tiene la carta cuando empiece la votación, avísenos, por favor.

${where(page)}${questions(contact)}

${NEVER}

${ending}
`,
  }),
  codes: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: su código de votación`,
    text: `${greeting}

Puede votar: ${election}

Comienzo de la votación: ${opens}
Final: ${closes}

Este es su código de votación:

{code}

${page === '' ? '' : byLink(page)}\
Quien tenga este código puede votar en su lugar. No reenvíe este correo y bórrelo después de la votación.

${questions(contact)}

${ending}
`,
  }),
  reminder: ({ election, closes, page, contact }) => ({
    subject: `${election}: todavía puede votar`,
    text: `${greeting}

Todavía puede votar: ${election}

Final de la votación: ${closes}

Necesita el código de votación que le hemos enviado. Si no lo tiene, avísenos, por favor.

${where(page)}Este correo se envía a todos los votantes. Si ya ha votado, no tiene que hacer nada.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
  absent: ({ election, closes, page, contact }) => ({
    subject: `${election}: todavía puede votar`,
    text: `${greeting}

Todavía puede votar: ${election}

Final de la votación: ${closes}

Necesita el código de votación que le hemos enviado. Si no lo tiene, avísenos, por favor.

${where(page)}Recibe este correo porque su nombre todavía no está en nuestra lista de las personas que han votado. La lista no dice qué ha votado nadie. Usted es libre de no votar.

${questions(contact)}

${NEVER}

${ending}
`,
  }),
}

const mails = (count: number): string => (count === 1 ? '1 correo' : `${count} correos`)
const voters = (count: number): string => (count === 1 ? '1 votante' : `${count} votantes`)

export const MAIL: Texts['mail'] = {
  title: 'Correos electrónicos a los votantes',
  story:
    'Los correos se envían por el servidor de correo de su oficina, desde una dirección que los votantes conocen.',
  ofOthers: 'Los correos los envía el responsable de la lista que creó los códigos de votación.',
  ready: READY,
  mailings: {
    notice: { name: 'Aviso', about: 'Pronto se vota, y una carta lleva el código.' },
    codes: { name: 'Códigos de votación por correo electrónico', about: 'En lugar de cartas. Menos seguro.' },
    reminder: { name: 'Recordatorio a todos', about: 'Hasta cuándo se puede votar.' },
    absent: {
      name: 'Recordatorio a quienes no han votado',
      about: 'El programa consulta quién ha votado.',
    },
  },
  warnings: {
    codes:
      'Quien lea un correo así puede votar en lugar del votante: en su casa, en su trabajo o en cualquier empresa por la que pase el correo. Una carta es más segura. Una vez enviados los códigos, nadie puede retirarlos.',
    absent:
      'Para esto, el programa consulta quién ha votado. Algunas personas pueden sentirse vigiladas o presionadas, y en algunos países un recordatorio así está prohibido. Pregunte antes a su servicio jurídico.',
  },
  agree: {
    codes: 'Enviar los códigos por correo electrónico de todos modos',
    absent: 'Recordárselo solo a quienes no han votado',
  },
  faults: {
    missing: 'Escriba algo aquí.',
    long: 'Es demasiado largo. Acórtelo.',
    'code-missing': 'El texto tiene que llevar {code} o {link}. Si no, nadie recibe su código de votación.',
    'code-outside':
      'Quite {code} y {link}. El código solo puede estar en el texto del correo que lleva los códigos.',
    'unknown-field':
      'Entre llaves hay algo que el programa no conoce. Solo conoce {voter}, {code} y {link}; en el asunto, solo {voter}.',
  },
  states: {
    waiting: 'Sin enviar',
    sending: 'Quizá enviado',
    handed: 'Entregado a su servidor de correo',
    refused: 'Rechazado',
    returned: 'Devuelto',
  },
  withAddress: 'Votantes con dirección de correo electrónico',
  without: 'Votantes sin dirección',
  withoutNames: '¿Quién no tiene dirección de correo electrónico?',
  more: (count) => `Y ${voters(count)} más.`,
  noAddresses:
    'Su lista de votantes no contiene direcciones de correo electrónico, así que el programa no puede escribir a nadie. Las cartas llegan a todos.',
  notYet: 'Posible cuando haya empezado la votación',
  isOver: 'La votación ha terminado.',
  notSent: 'Sin enviar',
  progress: (settled, all) => `${settled} de ${all}`,
  done: 'Enviado',

  through: (host, from) => `Se envían por ${host}, desde ${from}.`,
  changeServer: 'Cambiar el servidor de correo',
  serverFirst: 'Primero, el programa tiene que conocer el servidor de correo de su oficina.',
  setServer: 'Configurar el servidor de correo',

  subject: 'Asunto',
  text: 'Texto',
  textHint: 'El programa pone el nombre de cada votante en lugar de {voter}.',
  codeHint:
    'El programa pone el nombre de cada votante en lugar de {voter}, el código de votación en lugar de {code}, y en lugar de {link} un enlace que abre la página para votar con el código.',
  noPage:
    'El programa todavía no sabe dónde se vota, así que el texto no lo dice. Escriba la dirección en el texto o indique primero la página en las cartas.',
  toLetters: 'Ir a las cartas',
  toSpecimen: 'Ver un ejemplo',
  specimen: (name) => `Así lo leerá ${name}`,
  from: 'De',
  to: 'Para',
  changeText: 'Cambiar el texto',
  resetText: 'Volver al texto preparado',
  send: (count, mailing) => {
    if (mailing !== 'codes') return `Enviar ${mails(count)}`
    return count === 1
      ? 'Enviar 1 correo con un código de votación'
      : `Enviar ${mails(count)} con códigos de votación`
  },
  sendAbsent: 'Enviarlo a todos los que no han votado',
  sendStory: (minutes) =>
    minutes <= 1
      ? 'Tarda alrededor de un minuto. Un correo enviado no se puede retirar.'
      : `Tarda alrededor de ${minutes} minutos. Puede hacer una pausa en cualquier momento, pero un correo enviado no se puede retirar.`,
  changedElsewhere:
    'El texto o el servidor de correo se ha cambiado en otra ventana. Lea de nuevo el ejemplo.',
  password: 'Contraseña del servidor de correo',
  passwordHint: 'El programa la recuerda solo hasta que lo cierre y no la escribe en ningún sitio.',
  passwordKnown: 'El programa todavía la recuerda. Deje esto vacío o escriba una nueva.',

  sending: 'Se están enviando los correos',
  sendingStory:
    'Puede salir de esta página; el trabajo continúa. Si cierra el programa, puede continuar más tarde.',
  handedOver: (settled, all) => `${settled} de ${mails(all)}`,
  pause: 'Hacer una pausa',
  result: 'Qué ha pasado con los correos',
  resultStory: 'Nadie puede saber si un correo ha llegado o se ha leído.',
  later: (count, reason) =>
    `${count === 1 ? 'Ahora no se ha podido entregar 1 correo' : `Ahora no se han podido entregar ${count} correos`}. Inténtelo de nuevo dentro de una hora. Su servidor de correo dice: ${reason}`,
  nobodyWaits: 'No queda nadie a quien enviar este correo.',

  unsure: (count) =>
    count === 1 ? 'Un correo quizá se ha enviado' : `${count} correos quizá se han enviado`,
  unsureStory:
    'En ese momento se interrumpió el trabajo o la conexión, así que el programa no lo sabe. Pregunte al votante o mire en la carpeta de correos enviados, y decida después.',
  wasSent: (count) => (count === 1 ? 'Se ha enviado' : 'Se han enviado'),
  sendAgain: (count) => (count === 1 ? 'Enviarlo de nuevo' : 'Enviarlos de nuevo'),
  refused: (count) =>
    count === 1
      ? 'El servidor de correo ha rechazado a 1 votante'
      : `El servidor de correo ha rechazado a ${count} votantes`,
  retry: 'Intentarlo de nuevo con ellos',
  anew: 'Enviar otro recordatorio',
  needLetters: (count) =>
    count === 1 ? '1 votante necesita una carta' : `${count} votantes necesitan una carta`,
  needLettersStory:
    'Estos votantes no tienen una dirección de correo electrónico que funcione, así que sus códigos de votación tienen que llegar por correo postal. Búsquelos por su nombre e imprima la carta de cada uno.',

  one: 'Repetir el correo de un votante',
  oneStory:
    'Si un correo se ha perdido o ha ido a una dirección incorrecta, envíelo otra vez. Dice lo mismo.',
  name: 'Nombre del votante',
  find: 'Buscar',
  noName: 'Escriba una parte del nombre.',
  noVoter: (name) => `Ningún votante tiene «${name}» en el nombre. No se ha enviado nada.`,
  found: (count) => (count === 1 ? 'Se ha encontrado 1 votante' : `Se han encontrado ${count} votantes`),
  foundMany: (count, shown) =>
    `Se han encontrado ${count} votantes. Estos son los primeros ${shown}; escriba más letras del nombre para ver los demás.`,
  address: 'Dirección de correo electrónico',
  addressHint:
    'Cámbiela si el votante le ha dado otra. Asegúrese de que quien la pide es de verdad esa persona.',
  badAddress: 'Esto no es una dirección de correo electrónico, como carmen@villanueva.example.',
  sendTo: (name) => `Enviarlo a ${name}`,
  notReady: 'Este correo todavía no tiene texto, o ya ha pasado su momento.',

  cameBack: 'Correos devueltos',
  cameBackStory: (address) =>
    `Si una dirección es incorrecta, el correo vuelve a ${address} unos minutos o unos días después. Pegue aquí su texto, o solo la dirección. El programa encuentra al votante.`,
  cameBackText: 'Texto o direcciones',
  mark: 'Marcar como devuelto',
  noneFound: 'En este texto no hay ninguna dirección a la que se haya enviado este correo.',

  unreached: 'Votantes a quienes no llegan los correos',
  unreachedStory:
    'Llame a estos votantes o envíeles una carta. Si alguien le da otra dirección, puede enviar el correo de nuevo.',
  allReached: 'Todos los votantes están avisados, que el programa sepa.',
  reached: 'Avisado',
  reachedName: (name) => `${name}: avisado`,
  otherAddress: 'Otra dirección',
  otherAddressOf: (name) => `Otra dirección de ${name}`,
}

export const MAIL_SERVER: Texts['mailServer'] = {
  title: 'El servidor de correo de su oficina',
  story:
    'La persona que se ocupa de los ordenadores de su oficina sabe qué hay que escribir aquí. Es lo mismo que en su programa de correo, en «correo saliente» o «SMTP».',
  host: 'Nombre del servidor',
  hostHint: 'Por ejemplo, correo.villanueva.example.',
  port: 'Puerto',
  portHint: 'Casi siempre 587; con cifrado desde el principio, 465.',
  encryption: 'Cifrado',
  encryptions: {
    starttls: { name: 'Después del saludo (STARTTLS)', about: 'Es lo habitual.' },
    tls: { name: 'Desde el principio (TLS)', about: 'Para el puerto 465.' },
    none: {
      name: 'Ninguno',
      about:
        'Solo si el servidor está en su propio edificio. Otros podrían leer por el camino la contraseña y los correos.',
    },
  },
  user: 'Usuario',
  userHint:
    'A menudo es una dirección de correo electrónico. Déjelo vacío si el servidor no pide contraseña.',
  from: 'Dirección de correo electrónico del remitente',
  fromHint:
    'Una dirección que los votantes conozcan, por ejemplo votaciones@villanueva.example. Los correos que no se pueden entregar vuelven a ella.',
  name: 'Nombre del remitente',
  nameHint: 'Por ejemplo, «Ayuntamiento de Villanueva».',
  replyTo: 'Adónde van las respuestas',
  replyToHint:
    'La dirección de la persona que ayuda a los votantes. Déjelo vacío si es la dirección del remitente.',
  pace: 'Correos por minuto',
  paceHint: 'Muchos servidores no aceptan más de 30 de una misma oficina.',
  to: 'Su propia dirección de correo electrónico, para una prueba',
  test: 'Guardar y enviarme un correo de prueba',
  testSubject: 'Prueba del programa de votaciones',
  testText:
    'Buenos días:\n\nEste correo viene de su programa de votaciones. Los correos a los votantes pueden enviarse de la misma manera.\n\nMire si el remitente es correcto y pulse «Responder» para ver adónde van las respuestas.\n',
  tested: (to) =>
    `Su servidor de correo ha aceptado el correo de prueba para ${to}. Mire si ha llegado. Si está entre el correo no deseado, allí acabarían también los correos a los votantes: pregunte entonces a la persona que se ocupa de sus ordenadores.`,
  arrived: 'Ha llegado',
  change: 'Cambiar algo o repetir la prueba',
  faults: {
    host: 'Escriba el nombre del servidor, por ejemplo correo.villanueva.example.',
    port: 'Un puerto es un número del 1 al 65535, casi siempre 587.',
    address: 'Escriba una dirección de correo electrónico, por ejemplo votaciones@villanueva.example.',
    pace: (most) => `Escriba un número del 1 al ${most}.`,
    password: 'Escriba la contraseña del servidor de correo.',
  },
}

/** By the codes of errors. */
export const MAIL_ERRORS: Readonly<Record<string, string>> = {
  'mail-unreachable':
    'Su servidor de correo no responde. No se ha perdido ningún correo. Compruebe el nombre del servidor y el puerto, y que este ordenador está conectado a internet.',
  'mail-host-unknown':
    'No hay ningún servidor de correo con ese nombre. Compruebe que está bien escrito y que este ordenador está conectado a internet.',
  'mail-encryption':
    'Su servidor de correo quiere otro tipo de cifrado. El puerto 465 suele ir con cifrado desde el principio, y el 587 con cifrado después del saludo.',
  'mail-certificate':
    'Su servidor de correo no puede demostrar que es el correcto, porque su certificado no es válido. Por eso el programa no le envía nada. Enseñe esto a la persona que se ocupa de sus ordenadores.',
  'mail-login-refused':
    'Su servidor de correo rechaza el usuario o la contraseña. Escriba los dos de nuevo; las mayúsculas y las minúsculas son distintas.',
  'mail-login-missing':
    'Su servidor de correo pide un usuario y una contraseña. Escriba el usuario en los ajustes del servidor de correo.',
  'mail-login-unavailable':
    'Su servidor de correo no acepta contraseñas en esta conexión. Elija otro cifrado o deje vacío el usuario.',
  'mail-sender-refused':
    'Su servidor de correo no acepta correos de este remitente. Casi siempre, la dirección del remitente tiene que ser la del usuario.',
  'mail-recipient-refused':
    'Su servidor de correo no acepta correos para esta dirección. Compruebe que está bien escrita.',
  'mail-busy':
    'Su servidor de correo no acepta correos ahora. Quizá tiene un límite por hora o por día. Continúe más tarde; el programa sabe quién falta.',
  'mail-all-refused':
    'Su servidor de correo ha rechazado a un votante tras otro, así que el programa ha parado. El motivo está abajo. Cuando esté resuelto, inténtelo de nuevo con estos votantes.',
  'mail-broken-off':
    'Su servidor de correo ha cerrado la conexión varias veces, así que el programa ha parado. Continúe dentro de unos minutos; el programa sabe quién falta.',
}

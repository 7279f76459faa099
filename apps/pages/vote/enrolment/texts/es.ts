/** The texts for voters who log in to enrol, in Spanish. */
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  asking: 'La página pregunta si usted debe inscribirse.',
  away: 'Los servidores de inscripción no responden, así que ahora no puede inscribirse.',
  awayHelp:
    'Inténtelo de nuevo dentro de unos minutos. Si eso no ayuda, llame a la oficina antes de que termine la inscripción.',
  opensAt: (time) => `Podrá inscribirse a partir del ${time}.`,
  until: (time) => `Inscríbase hasta el ${time}.`,
  why: 'Para esta votación no necesita ninguna carta. Inicie sesión una vez, y este dispositivo creará su clave. Cuando empiece la votación, votará con la clave y sin iniciar sesión.',
  hidden:
    'Los responsables de la lista no pueden ver si usted vota, salvo que varios custodios les ayuden en contra de las reglas. Antes de que empiece la votación se mezclan las claves de todos los votantes, de modo que ninguna clave puede relacionarse con un nombre.',
  seen: 'Los responsables de la lista pueden ver si usted vota, porque saben de quién es la clave. No pueden ver lo que elige.',
  remains: '¿Qué podrían averiguar otros?',
  remainsLogIn:
    'El servicio en el que inicia sesión sabe que usted se inscribe. Los responsables de la lista se fían de lo que dice sobre quién es usted.',
  remainsAddress:
    'Una institución que ve cómo se inscribe, y más tarde cómo llega su papeleta, podría comparar las direcciones de internet. Para evitarlo, vote desde otra red que aquella en la que se inscribe, por ejemplo con datos móviles.',
  remainsPage:
    'Quien gestiona esta página podría cambiarla para que revele su clave. Si no se fía, use la página de otra institución.',
  provider: 'Aquí inicia sesión',
  contact: 'Ayuda para iniciar sesión',
  logIn: 'Iniciar sesión',
  notStored:
    'Este navegador no guarda nada y perdería su clave. Salga de la ventana privada, o use otro navegador.',
  unfinished: 'Su inscripción no está terminada',
  unfinishedHelp: 'La página se cerró antes de que llegara su inscripción. Inicie sesión de nuevo.',
  lostDevice: '¿Ha perdido el dispositivo con su clave?',
  lostDeviceHelp:
    'Inicie sesión de nuevo en este. Cuenta la última vez que inició sesión, y la clave del dispositivo perdido ya no vale.',
  over: 'La inscripción ha terminado.',
  overHelp:
    'Si se ha inscrito, podrá votar cuando empiece la votación: con el dispositivo en el que inició sesión, o con la clave que guardó.',
  overLost:
    'Si no se ha inscrito, o si ha perdido su clave, llame a la oficina y pregunte si puede votar en papel. Nadie puede darle una clave nueva.',

  entering: 'Se le está inscribiendo',
  entryUnderWay: 'Su inscripción está en camino. No cierre todavía esta página.',
  refused: 'Su inscripción no se ha completado',
  refusals: {
    'not-open':
      'La inscripción todavía no ha empezado, o ya ha terminado. Mire en la primera página cuándo empieza y cuándo termina.',
    'not-logged-in': 'No terminó de iniciar sesión. Inicie sesión de nuevo.',
    'not-on-list':
      'Entre las personas que pueden votar, nadie tiene los datos con los que inició sesión. Si tiene derecho a votar, llame a la oficina antes de que termine la inscripción.',
    'several-on-list':
      'Varias personas que pueden votar tienen los datos con los que inició sesión. Llame a la oficina antes de que termine la inscripción, para que aclare quién es usted.',
    'newer-entry':
      'Después se ha inscrito en otro dispositivo, y cuenta la clave de ese otro dispositivo. Vote con él. Si prefiere votar aquí, inicie sesión de nuevo. Si no se ha inscrito en ningún otro sitio, llame enseguida a la oficina.',
    'log-in-used':
      'Alguien ha usado por segunda vez el mismo inicio de sesión. Puede que cuente otra inscripción ' +
      'a su nombre, y otra persona podría votar con ella. Inicie sesión de nuevo o llame a la oficina.',
    'token-invalid': 'El inicio de sesión ha caducado o es para otra cosa. Inicie sesión de nuevo.',
    'ticket-invalid':
      'El servidor de inscripción no puede usar lo que ha creado este dispositivo. Cargue de nuevo la página e inicie sesión otra vez. Si eso no ayuda, use otro dispositivo.',
    'other-election':
      'Este servidor de inscripción es para otra votación. Llame a la oficina: esta página está mal configurada.',
    malformed:
      'El servidor de inscripción no entiende esta página. Cargue de nuevo la página e inicie sesión otra vez. Si eso no ayuda, llame a la oficina.',
    'provider-down':
      'El servicio en el que inicia sesión no responde. Inténtelo de nuevo dentro de unos minutos. Si sigue sin responder poco antes de que termine la inscripción, llame a la oficina.',
    busy: 'El servidor de inscripción tiene demasiado trabajo. Inténtelo de nuevo dentro de unos minutos.',
    unreachable:
      'Ningún servidor de inscripción responde. Compruebe si este dispositivo está conectado a internet, e inténtelo de nuevo. No cierre esta página hasta entonces, o tendrá que iniciar sesión otra vez.',
    'receipt-invalid':
      'Un servidor de inscripción ha respondido, pero su recibo es falso. No se fíe de él: inicie sesión de nuevo y, si vuelve a ocurrir, llame a la oficina.',
    unconfirmed:
      'No hay suficientes confirmaciones de su inscripción, así que puede que no cuente. ' +
      'Inicie sesión de nuevo desde la primera página. ' +
      'Si vuelve a ocurrir, inténtelo más tarde o llame a la oficina. ' +
      'No borre los datos de este navegador: si la inscripción cuenta, podrá votar aquí.',
    lost: 'Este navegador ya no tiene la clave para la que inició sesión. Inicie sesión de nuevo, en el mismo navegador y no en una ventana privada.',
  },
  tryAgain: 'Intentar de nuevo',
  enrolled: 'Su inscripción está hecha',
  enrolledHelp: (time) => `Podrá votar a partir del ${time}, en este dispositivo y sin iniciar sesión.`,
  enrolledAs: 'Su inscripción está a nombre de',
  votes: 'Número de votos',
  otherName:
    'Si no es usted, puede que otra persona tenga su voto. No vote con esta clave. ' +
    'Inscríbase de nuevo y llame a la oficina.',
  nameUnconfirmed:
    'No hay suficientes confirmaciones de que esta clave está a su nombre. ' +
    'Por seguridad, inscríbase de nuevo. Si vuelve a ver este mensaje, llame a la oficina.',
  enrolAgain: 'Inscribirse de nuevo',
  somebodyEnrolled: 'Alguien se ha inscrito en este dispositivo.',
  ifYou: (time) =>
    `Si fue usted, podrá votar a partir del ${time}, en este dispositivo y sin iniciar sesión.`,
  notYou: 'Si no fue usted',
  notYouHelp:
    'Debe hacer su propia inscripción. ' +
    'Use otro dispositivo, o pida antes a la otra persona que guarde o imprima su clave. ' +
    'Después quite la clave e inscríbase aquí.',
  onlyCopy:
    'Puede que esta sea la única copia de la clave. ' +
    'Si la quita, la otra persona solo podrá votar aquí si vuelve a inscribirse a tiempo.',
  deviceKey: 'La clave de este dispositivo',
  lookLater: 'Abra de nuevo esta página poco antes. Le dirá si está en la lista de votantes.',

  key: 'Su clave',
  keyHere: 'Este navegador guarda su clave. Quien tenga la clave puede votar en su lugar.',
  keyElsewhere:
    'Guárdela también en otro sitio. Si pierde este dispositivo después de que termine la inscripción, nadie puede darle una clave nueva.',
  saveKey: 'Guardar la clave en un archivo',
  printKey: 'Imprimir la clave',
  keyFile: 'clave',
  move: 'Usar la clave en otro dispositivo',
  moveHelp:
    'Cuando haya empezado la votación, escanee este código con la cámara del otro dispositivo. No deje que lo vea nadie más.',
  paperHelp:
    'Para votar, escanee este código, o abra la dirección y escriba el código de votación. Guarde este papel en secreto.',
  address: 'Dirección',
  code: 'Código de votación',
  shared: '¿Usan otras personas este dispositivo?',
  removeHelp:
    'Entonces guarde o imprima su clave, y quítela de aquí. Sin el archivo o el papel, después no podrá votar. La siguiente persona también podrá inscribirse aquí.',
  remove: 'Quitar la clave de este dispositivo',
  removed: 'La clave se ha quitado de este dispositivo.',
  showKey: 'Ver mi clave',

  haveLetter: '¿Tiene una carta?',
  letterFrom: (time) => `Puede cambiar su carta a partir del ${time}.`,
  letterUntil: (time) => `Cambie su carta hasta el ${time}.`,
  letterWhy:
    'Por su carta recibe una clave, y con ella vota cuando empiece la votación. ' +
    'Este dispositivo crea la clave, así que la oficina que envió la carta no puede relacionarla con su nombre, ' +
    'salvo que los custodios la ayuden contra las reglas.',
  exchange: 'Cambiar mi carta',
  exchanging: 'Su carta se está cambiando',
  exchangingHelp: 'Puede tardar un minuto. No cierre todavía esta página.',
  notExchanged: 'Puede que su carta aún no se haya cambiado',
  exchangeAgain:
    'La página se cerró antes de que la red respondiera. Cambie la carta otra vez: cuenta la última vez.',
  letterDone: (time) =>
    `Ya no necesita la carta para votar. Pero si pierde la clave, cambie la carta otra vez: cuenta la última vez. Puede hacerlo hasta el ${time}.`,
  letterBefore:
    'Alguien ya había cambiado esta carta. Ahora solo cuenta su nueva clave. Si no fue usted, llame a la oficina.',
  letterOver: 'Las cartas ya no se pueden cambiar.',
  letterOverHelp:
    'Si ha cambiado su carta, vote con la clave que recibió por ella: en el mismo dispositivo, o con el archivo o el papel en que la guardó. Si no, llame a la oficina y pregunte si puede votar en papel.',
  letterVoid:
    'La mezcla de las claves se ha cancelado, así que su carta ya no es válida. Llame a la oficina.',
  letterVoidKey:
    'La mezcla de las claves se ha cancelado, así que nadie puede votar con ellas. Si abajo puede cambiar su carta otra vez, hágalo. Si no, llame a la oficina.',
  letterOther:
    'Si después ha cambiado la carta en otro dispositivo, cuenta la clave de ese dispositivo. Vote allí.',

  lookingUp: 'La página mira si usted está en la lista de votantes.',
  onRoll: 'Usted está en la lista de votantes.',
  notOnRoll: 'Usted no está en la lista de votantes',
  complain:
    'Reclame ahora: guarde su recibo y envíelo a la oficina. Demuestra que se inscribió, y no contiene su clave.',
  notOnRollOther:
    'Si después ha iniciado sesión en otro dispositivo, cuenta la clave de ese otro dispositivo. Vote con él.',
  earlierKey: 'La última clave de este navegador no está en la lista de votantes, pero una anterior sí',
  earlierKeyHelp:
    'La clave anterior puede ser de otra persona que haya usado este navegador. ' +
    'Úsela solo si usted lo intentó aquí más de una vez y nadie más lo hizo. Si no, llame a la oficina.',
  foundKey:
    'El inicio de sesión de esta clave no se completó, así que puede figurar con otro nombre. ' +
    'Si la página no mostró su nombre, llame a la oficina antes de votar.',
  useEarlierKey: 'La clave anterior es mía',
  notEarlierKey: 'Si la clave anterior no es suya',
  saveReceipt: 'Guardar el recibo',
  receiptFile: 'inscripción',
  void: 'Su inscripción ya no vale',
  voidHelp:
    'La mezcla de las claves se ha cancelado, así que nadie puede votar con ellas. Si abajo todavía puede iniciar sesión, inscríbase de nuevo. Si no, llame a la oficina.',
  struckOff: 'Usted ha votado en papel, o ha entregado su clave para hacerlo. No puede votar aquí.',

  ready: 'Su clave está en este dispositivo. No necesita nada más.',
  bring:
    'Necesita su código de votación. Está en su carta o, si se inscribió iniciando sesión, en el archivo o en el papel con su clave.',
  useFile: 'Tomar el código del archivo de la clave',
  keyField: 'El archivo que guardó al inscribirse',
  noKey: 'Este archivo no tiene ninguna clave para esta votación.',
  useless: 'La clave de este dispositivo ya no sirve para nada.',

  paper: 'Votar en papel',
  paperWhy:
    'Si en esta votación hay colegios electorales, allí puede entregar su clave y recibir una papeleta de papel. Después nadie puede votar con la clave, y una papeleta emitida con ella ya no cuenta.',
  station: 'Nombre o número del colegio electoral',
  stationHint: 'En el colegio electoral le dicen cómo escribirlo.',
  giveStation: 'Escriba el nombre o el número del colegio electoral.',
  makeCode: 'Ver el código',
  paperCode: 'Su código para el colegio electoral',
  paperCodeHelp:
    'Muestre este código en el colegio electoral, y en ningún otro sitio. Recibirá una papeleta de papel cuando el colegio electoral haya aceptado el código.',
  paperCodeNot: 'Con este código entrega su clave. No muestra su clave, y nadie puede votar con él.',
}

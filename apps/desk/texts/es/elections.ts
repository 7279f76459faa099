/** The texts of the list of elections and of the tasks of one election, in Spanish. */
import type { Texts } from '../en.ts'

export const ELECTIONS: Texts['elections'] = {
  title: 'Votaciones',
  new: 'Nueva votación',
  none: 'Todavía no hay ninguna votación.',
  outdatedList:
    'Se ha aceptado una lista de votantes anterior, no la más reciente. ' +
    'No envíe códigos antes de ver a quién afecta.',
  outdatedLink: 'Ver las personas y qué hacer',
  withoutCode: 'No tienen código',
  stillWithCode: 'Eliminadas, pero aún con código',
  outdatedHelp:
    'La lista aceptada no cambia. Para corregirla, pida una nueva votación a la administración. ' +
    'Si no, no envíe código a las personas eliminadas y deje votar en papel a las demás. ' +
    'Si el nombre cambió o se repite, vale la dirección antigua: revise esas cartas. ' +
    'Dé la lista anterior a las mesas y a los demás responsables de la lista.',
  id: 'Identificador de la votación',
  compareTerms:
    'Compare todo con la convocatoria, también el administrador y el identificador. ' +
    'Otro administrador puede publicar una copia con el mismo nombre.',
  readTranslations:
    'Esta votación tiene traducciones que no se muestran aquí y pueden confundir. ' +
    'Léalas en la página de resultados. No firme mientras falten allí.',
  ownFiles: 'Aquí ve lo que hay en este ordenador.',
  asOf: (time) => `Aquí ve los últimos datos recibidos (${time}).`,
  groupsOf: (count) => `${count} grupos de votantes`,
  pollStory: (count) =>
    `${count} grupos responden a las mismas preguntas. Cada uno tiene su propia lista de votantes, sus cartas y su resultado, y por eso también sus propias tareas.`,
  unnamed: 'Votación sin nombre',
  isDraft: 'Se está preparando en este ordenador',
  groups: { coming: 'En preparación', open: 'Votaciones abiertas', over: 'Terminadas' },
  from: (time) => `La votación empieza el ${time}.`,
  until: (time) => `La votación termina el ${time}.`,
  ended: (time) => `La votación terminó el ${time}.`,
  abandoned: 'Cancelada',

  template: '¿Qué quiere preguntar?',
  templateHint: 'Después podrá cambiarlo todo y añadir preguntas.',
  templates: {
    'yes-no': { name: 'Sí o no', example: '¿Debe construirse el puente?' },
    one: { name: 'Una de varias respuestas', example: '¿Quién debe presidir el consejo?' },
    several: { name: 'Varias respuestas, hasta un máximo', example: '¿Qué tres proyectos van primero?' },
    ranking: { name: 'Ordenar las respuestas', example: '¿Quién debe estar en la junta?' },
    grades: { name: 'Calificar cada respuesta', example: '¿Qué tan bueno es cada plan?' },
  },
  begin: 'Empezar',

  next: 'Siguiente tarea',
  nothing: 'Ahora no tiene que hacer nada.',
  parts: {
    before: 'Antes de la votación',
    during: 'Durante la votación',
    after: 'Después de la votación',
  },
  tasks: {
    draft: 'Escribir las preguntas y fijar las fechas',
    trial: 'Probar la votación como votante',
    publish: 'Publicar la votación',
    voters: 'Incorporar la lista de votantes',
    codes: 'Dar a cada votante un código de votación',
    compare: 'Comparar la lista de votantes y firmarla',
    signatures: 'Los demás responsables firman la lista de votantes',
    key: 'Los custodios crean la clave que cifra las papeletas',
    enrolment: 'Ver quién se ha inscrito y firmar la lista',
    exchange: 'Se intercambian los códigos, para que nadie sepa quién vota',
    exchanged: 'Firmar la lista después del intercambio',
    letters: 'Imprimir las cartas',
    mail: 'Enviar correos electrónicos a los votantes',
    remind: 'Recordar la votación por correo electrónico',
    unreached: 'Llamar o escribir a quienes no reciben los correos electrónicos',
    voting: 'Seguir la votación',
    paper: 'Tachar a quienes votan en papel',
    attendance: 'Destruir la lista de quienes han votado',
    totals: 'Contar las papeletas de papel',
    result: 'Ver y anunciar el resultado',
    'put-away': 'Archivar la votación',
  },
  states: { todo: 'Por hacer', done: 'Hecho', blocked: 'Todavía no se puede', awaited: 'A la espera' },
  optional: 'Si lo desea',
  obstacles: {
    'draft-incomplete': 'Faltan preguntas o fechas.',
    'not-administrator': 'Para esto hace falta una clave de administración, y no está en este ordenador.',
    'not-published': 'Primero hay que publicar la votación.',
    'no-voters': 'Falta la lista de votantes.',
    'no-codes': 'Los votantes todavía no tienen códigos de votación.',
    'not-enrolled': 'Primero, los responsables tienen que firmar la lista de quienes se han inscrito.',
    'not-exchanged': 'Primero hay que intercambiar los códigos.',
    'exchange-abandoned':
      'El intercambio se abandonó, y no queda ninguno de reserva. Nadie puede votar con los códigos entregados. Escriba una votación nueva.',
    'roll-not-accepted':
      'Primero, los demás responsables tienen que firmar la lista de votantes. Hasta entonces no vale ningún código de votación.',
    'other-roll':
      'Los responsables han aceptado la lista de otro responsable, así que los códigos de votación de este ordenador no valen. Las cartas las envía el otro responsable.',
    'other-desk':
      'Usted ha creado los códigos de votación con la misma clave en otro ordenador. Continúe allí, porque los códigos solo están en ese ordenador.',
    'not-ready': 'Primero tienen que estar listas la clave y la lista de votantes firmada.',
    'not-closed': 'Primero tiene que terminar la votación.',
    'no-result': 'Primero tiene que haber un resultado.',
  },
  awaits: (names, needed, count, until) => {
    const whom = needed < count ? `${needed} de: ${names}` : names
    return until === '' ? `Se espera a: ${whom}.` : `Se espera a: ${whom}. Plazo: ${until}.`
  },
  askThem: 'Texto para enviarles',
  codesText: (election, until) =>
    `Buenos días:\n\nLa votación «${election}» está publicada. Le ruego que abra el programa de votaciones, elija la votación, incorpore la lista de votantes y dé a cada uno un código de votación. Las cartas tienen que llegar antes de que empiece la votación (${until}), así que conviene comenzar pronto.\n\nUn cordial saludo`,
  signText: (election, until) =>
    `Buenos días:\n\nLa lista de votantes de «${election}» está pendiente de su firma. Le ruego que abra el programa de votaciones, elija la votación, compare la lista y la firme. El plazo termina el ${until}. El programa le pedirá el archivo adjunto. Sin suficientes firmas, la votación no puede celebrarse.\n\nUn cordial saludo`,
  keyText: (election, until) =>
    `Buenos días:\n\nLa votación «${election}» necesita a su institución como custodio. Le ruego que se asegure de que su servidor de votaciones esté en marcha y conectado, a más tardar el ${until}. Lo demás lo hace él solo.\n\nUn cordial saludo`,
  resultText: (election) =>
    `Buenos días:\n\nLa votación «${election}» ha terminado. Para obtener el resultado, su institución tiene que participar como custodio. Le ruego que se asegure de que su servidor de votaciones esté en marcha y conectado. Lo demás lo hace él solo.\n\nUn cordial saludo`,
  wasAbandoned: 'Esta votación se canceló y ya no puede celebrarse.',
  reason: (reason) => `La red da este motivo: ${reason}`,
  again: 'Empezar de nuevo con las mismas preguntas',
  unknown: 'Esa votación no existe',
  unknownStory: 'No está ni en este ordenador ni en la red. Elija una de la lista.',
}

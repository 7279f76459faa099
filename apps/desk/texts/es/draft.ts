/** The texts of drafting and publishing in Spanish. */
import type { Texts } from '../en.ts'

export const DRAFT: Texts['draft'] = {
  title: 'Preguntas y fechas',
  toTasks: 'Todas las tareas de esta votación',
  yesNo: ['Sí', 'No'],
  name: 'Nombre de la votación',
  nameHint:
    'Figura en las cartas y en lo alto de la página para votar, por ejemplo «Consulta municipal de mayo de 2027».',
  description: 'Lo que deben saber los votantes',
  descriptionHint: 'Unas frases, o nada.',
  question: 'La pregunta',
  questionOf: (number) => `Pregunta ${number}`,
  questionText: 'Pregunta',
  answer: (number) => `Respuesta ${number}`,
  addAnswer: 'Añadir una respuesta',
  addQuestion: 'Añadir una pregunta',
  remove: 'Quitar',
  removeAnswerOf: (answer, question) => `Quitar la respuesta ${answer} de la pregunta ${question}`,
  removeQuestion: (number) => `Quitar la pregunta ${number}`,
  max: '¿Cuántas respuestas puede elegir un votante?',
  maxHint: 'Como máximo, este número.',
  blank: 'En esta pregunta se puede votar en blanco',
  counted: {
    seats: '¿Cuántas de ellas resultan elegidas?',
    seatsHint:
      'Los votantes ordenan las respuestas. Un solo puesto se decide por segunda vuelta instantánea; varios, por voto único transferible.',
    grades: 'Calificaciones, la mejor primero',
    gradesHint: 'Cada una en su propia línea. Gana la respuesta con la mejor calificación mediana.',
    usualGrades: ['Excelente', 'Buena', 'Regular', 'Mala'],
    rankRule: 'Ordene las respuestas, tantas como quiera.',
    noBlank: 'En esta pregunta no se puede votar en blanco.',
    bestGrade: 'La primera calificación cuenta como la mejor.',
    gradeRule: (grades) => `Dé una calificación a cada respuesta: ${grades}.`,
    listsRule: 'Elija una lista y al menos un candidato de ella.',
    published:
      'Después de la votación, todos pueden ver cada una de estas papeletas, sin nombre. Alguien podría exigir una papeleta poco común como prueba. Si puede haber presiones, haga mejor una pregunta con una elección sencilla.',
    fewGrades: (number) => `La pregunta ${number} necesita al menos dos calificaciones.`,
  },
  dates: 'Fechas',
  ownClocks: (zone) => `Todas las horas son las del reloj de este ordenador (${zone}).`,
  otherClocks: (town, zone) => `Todas las horas son las de los relojes de ${town} (${zone}).`,
  changeZone: 'Usar la hora de otro lugar',
  zone: 'Lugar, por la mayor ciudad de su zona horaria',
  whoVotes: '¿Quién vota?',
  oneList: 'Todos los votantes están en una lista, con un solo resultado',
  severalGroups: 'Varios grupos, cada uno con su propia lista y su propio resultado',
  severalGroupsHint:
    'Por ejemplo, los municipios de una comarca o las facultades de una universidad. Todos responden a las mismas preguntas.',
  groupNames: 'Nombres de los grupos',
  groupNamesHint: 'Cada uno en su propia línea.',
  opens: 'Comienzo de la votación',
  closes: 'Final de la votación',
  date: 'Fecha',
  time: 'Hora',
  check: 'Continuar',
  saved: 'Todo está guardado.',
  unsaved:
    'Su último cambio todavía no está guardado. Pulse «Guardar». Si entonces la página no responde, abra de nuevo el programa.',
  savedByItself:
    'Lo que escribe se guarda en este ordenador. Nadie más lo ve antes de que usted lo publique.',
  warningsHeading: '¿Lo quiere así?',
  warnings: {
    weekend:
      'La votación empieza o termina en sábado o domingo. ¿Habrá alguien en la oficina para atender a los votantes?',
    night:
      'La votación empieza o termina de noche. No todos entienden lo mismo por «medianoche»; elija una hora del día.',
    'clock-change':
      'Entre el comienzo y el final cambia la hora oficial. Las horas de las cartas son correctas, pero avise a quienes le ayudan.',
    short: 'Hay menos de un día para votar.',
    soon: 'La votación empieza dentro de menos de diez días. Antes, los responsables tienen que firmar la lista de votantes, y las cartas tienen que llegar.',
    'letters-late':
      'La votación empieza dentro de menos de cuatro días. Las cartas enviadas por correo no llegarán a tiempo.',
  },
  isPublished: 'Esta votación está publicada. Ya nadie puede cambiarla.',
  wasProofRead: 'Revisado por',
  isSending:
    'Este borrador se ha enviado a la red, y todavía no se sabe si ha llegado. Por eso ahora no se puede cambiar.',
  publishAgain: 'Enviarlo de nuevo',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max
        ? `Respuestas que se eligen: ${max}`
        : min === 0
          ? `Respuestas que se eligen: hasta ${max}`
          : `Respuestas que se eligen: de ${min} a ${max}`
    return isBlankAllowed ? `${choice}, o voto en blanco.` : `${choice}.`
  },
  mistakes: {
    name: 'Dé un nombre a la votación.',
    questions: 'Añada una pregunta.',
    question: (number) => `La pregunta ${number} no tiene texto.`,
    answers: (number) => `La pregunta ${number} necesita al menos dos respuestas.`,
    answer: (question, answer) =>
      `La respuesta ${answer} de la pregunta ${question} está vacía. Escríbala o quítela.`,
    sameAnswer: (question, first, second) =>
      `Las respuestas ${first} y ${second} de la pregunta ${question} son iguales. Los votantes no podrían distinguirlas.`,
    date: {
      opens: 'Elija el día en que empieza la votación.',
      closes: 'Elija el día en que termina la votación.',
    },
    time: {
      opens: 'Elija la hora a la que empieza la votación.',
      closes: 'Elija la hora a la que termina la votación.',
    },
    groups: 'Escriba el nombre de al menos dos grupos, cada uno en su propia línea.',
    manyGroups: (count, max) => `Ha escrito ${count} grupos. No puede haber más de ${max}.`,
    sameGroup: (name) => `Dos grupos se llaman «${name}». Dé otro nombre a uno de ellos.`,
    colonInGroup: (name) => `Quite los dos puntos del nombre «${name}».`,
    past: 'La votación tiene que empezar en el futuro.',
    order: 'La votación tiene que terminar después de empezar.',
    clockChange:
      'En esa hora cambia la hora oficial, así que esa hora no existe o existe dos veces. Elija otra, unas horas antes o después.',
  },
}

export const PUBLISH: Texts['publish'] = {
  title: 'Revisar todo una vez más',
  story: 'Lea cada palabra como la leería un votante.',
  groups: 'Grupos de votantes',
  groupsStory: (count) =>
    `Se publican ${count} votaciones, una para cada grupo. Cada una tiene su propia lista de votantes, sus cartas y su resultado.`,
  proofreader: 'Revisado por una segunda persona',
  proofreaderHint:
    'El nombre de otra persona que haya leído cada palabra de arriba. Dos personas encuentran más errores que una.',
  opens: 'Comienzo de la votación',
  closes: 'Final de la votación',
  registrars: 'Lista de votantes',
  registrarRule: (needed, all) =>
    all === 1
      ? 'El responsable de la lista tiene que firmarla.'
      : `Número de responsables que tienen que firmarla: ${needed} de ${all}.`,
  change: 'Cambiar algo',
  forGood: 'Publicar definitivamente',
  forGoodStory: 'Después, nadie podrá cambiar nada: ni una palabra, ni una respuesta, ni una fecha.',
  typeName: 'Escriba el nombre de la votación',
  typeNameHint: (name) => `Es: ${name}`,
  publish: 'Publicar esta votación',
  publishGroups: (count) => `Publicar estas ${count} votaciones`,
  notTried: 'Nadie ha probado todavía la página para votar con este borrador.',
  otherName: 'Ese no es el nombre de la votación.',
  refused: 'La red no aceptaría este borrador:',
}

/** The letters to voters in Spanish. */
import type { LetterTexts } from './en.ts'

export const LETTERS: LetterTexts = {
  plain: `# {election}

{voter}

Comienzo de la votación: {opens}
Final: {closes}

Este es su código de votación. Lo necesita para votar:

{code} {credential}

# Cómo votar

Vote aquí: {where}
Escanee la imagen o escriba el código con sus guiones. Las mayúsculas y las minúsculas son distintas. El código nunca tiene un cero, una O mayúscula, una I mayúscula ni una L minúscula.
Su dispositivo cifra lo que ha elegido antes de enviarlo. Puede votar de nuevo hasta el final; cuenta su última papeleta.

# Cómo comprobarlo

Guarde el recibo que le dan al votar. Demuestra que su papeleta ha llegado, pero no muestra lo que ha elegido. Con él puede comprobar en cualquier momento si esa papeleta sigue contando: en el mismo lugar, o en su propio dispositivo con «psephos receipt check».
El número de esta votación es {uuid}.

# No dé esta carta a nadie

Quien tenga el código puede votar en su lugar. Si la carta ya estaba abierta cuando llegó, o si cuenta una papeleta que no es suya, vote de nuevo y avise a la oficina que envió la carta.
`,

  withPage: `# {election}

{code}

{voter}

Comienzo de la votación: {opens}
Final: {closes}

Este es su código de votación. Es secreto, porque quien lo tenga puede votar en su lugar:

{credential}

# Cómo votar

Con un teléfono: apunte con la cámara a la imagen cuadrada de arriba y abra la página que le ofrece el teléfono. Su código de votación ya está escrito allí.

Con un ordenador: abra {page} en un navegador y escriba el código de votación que está impreso junto a la imagen. \
Las mayúsculas y las minúsculas son distintas. \
El código nunca tiene un cero, una O mayúscula, una I mayúscula ni una L minúscula. \
Si otros usan su dispositivo, escriba el código en una ventana privada. \
Al escanearlo, queda en el historial.

Responda a las preguntas y continúe hasta que la página diga que ha votado. Puede votar de nuevo hasta el final; cuenta su última papeleta.

# Cómo comprobarlo

Guarde el recibo que le da la página. No muestra lo que ha elegido. Con él puede comprobar en cualquier momento, en la misma página, si su papeleta cuenta.
El número de esta votación es {uuid}.

# No dé esta carta a nadie

No diga a nadie su código de votación, tampoco a la oficina que envió esta carta. Si la carta ya estaba abierta cuando llegó, o si cuenta una papeleta que no es suya, vote de nuevo y avise a esa oficina.
Si tiene una pregunta o no puede votar: {contact}
`,

  exchange: `# {election}

{voter}

Esta carta vale por un código de votación. Cámbiela:

desde: {opens}
hasta: {closes}

{code} {credential}

# Cómo cambiar la carta

Vaya aquí: {where}
Escanee la imagen o escriba el código con sus guiones. Las mayúsculas y las minúsculas son distintas. El código nunca tiene un cero, una O mayúscula, una I mayúscula ni una L minúscula.
Su dispositivo crea entonces su propio código de votación. \
La oficina no puede relacionarlo con su nombre, salvo que los custodios la ayuden contra las reglas. \
Guárdelo: con él votará más tarde, y ya no necesitará esta carta.
Cuando termina el cambio, la carta ya no vale nada. Hasta entonces puede cambiarla de nuevo; cuenta la última vez.

# No dé esta carta a nadie

Quien tenga el código puede cambiar la carta en su lugar. Si ya estaba abierta cuando llegó, o si su dispositivo dice que ya se cambió antes, cámbiela de nuevo y avise a la oficina que la envió.
Si tiene una pregunta: {contact}
`,
}

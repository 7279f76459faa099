# For people: shown by psephos status.
name: node-1

# Multiaddrs to listen on: TCP, or WebSockets for browsers (they end in /ws).
listen:
  - /ip4/127.0.0.1/tcp/24792

# Multiaddrs with peer ids to stay connected with, beside the validators of the genesis file.
peers: []

# error: somebody must act; info: a line a height; debug: a line a message.
logLevel: info

# json: a JSON object a line; pretty: for people; auto, or without it: pretty at a terminal, json elsewhere.
#logFormat:

# Threads that verify ballots. Without it, all of the machine's cores but one.
verifierThreads: 1

# Where health, status and metrics are served, as HOST:PORT. Without it, nowhere.
httpListen: 127.0.0.1:30334

# A file with the token that every request must bear. Needed where httpListen is not on loopback.
#httpTokenFile:

# The fewest voters whose sum the trustee decrypts without asking: below it, psephos trustee allow. Without it, any number.
#trusteeMinVoters:

# Serves the web pages for voters and observers: listen (HOST:PORT), address, certificate, key, acme, hosts, office, enrolment. See docs/pages.md. Without it, nowhere.
pages:
  listen: 127.0.0.1:31450
  hosts:
    - http://127.0.0.1:27550/

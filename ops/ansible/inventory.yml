validators:
  hosts:
    vote.athens.example:
      # Any options of psephos setup, with each value in single quotes. All founders need the same --network.
      psephos_options: [--name, 'City of Athens', --network, 'Votes of Athens', --domain, 'vote.athens.example',
        --tls, 'acme', --agree-terms, --backup, '/mnt/backups']
  vars:
    ansible_become: true
    # How many institutions found the network, with yours.
    psephos_founders: 4
    # A network of fewer than four validators stands still during a patch. This allows that.
    # psephos_accepts_outage: true
    # The network id, as another founder reads it to you by telephone.
    # psephos_id: "1f3a 77c0 ..."
    # A clerk's reply beside this file, and the fingerprint that the clerk reads to you by telephone.
    # Delete this line when the clerk leaves, because the playbook refuses to admit a removed key again.
    # psephos_clerk: { file: reply.json, check: "9b12 e4d5 ..." }
    # Shell commands, if the machine lacks apt or systemd. The first ends with 0 if there are updates, else with 1.
    # psephos_has_updates, psephos_patch, psephos_stop

# Founds a network, admits a clerk, and patches one machine at a time. psephos must be installed on the hosts.
#
#   ansible-playbook -i inventory.yml psephos.yml
#
# Copy this folder, and describe your machines in inventory.yml. Whoever runs this playbook controls the keys of all
# its hosts, so each institution runs its own. It leaves your card in cards/ beside the inventory. Send that card to
# the other founders, put theirs beside it, and run the playbook again. --tags patch only patches. The playbook
# cannot see other institutions' plans, so agree with them on different hours.

- name: Found the network
  hosts: validators
  gather_facts: false
  vars: &defaults
    home: "{{ psephos_home | default('/var/lib/psephos/node') }}"
    inbox: "{{ psephos_inbox | default('/etc/psephos/inbox') }}"
    setup: "{{ ['psephos', 'setup', 'found', '--home', home, '--yes', '--json'] + psephos_options }}"
    needs_restart: "{{ (plan.stdout | from_json).needsRestart or 'restart' in (plan.stdout | from_json).changes }}"
    cards: "{{ query('fileglob', inventory_dir + '/cards/*.json') }}"
    is_founded: "{{ started is not defined or started is not skipped or not waits_for_cards }}"
    waits_for_cards: "{{ node is not skipped and (node.stdout | from_json).waitsFor == 'cards' }}"
    knows_id: "{{ psephos_id is defined or groups.validators | length == psephos_founders }}"
    with_cards: "{{ setup + ['--card'] + cards | map('basename') | list }}"
  tasks:
    - name: Compare the node with the inventory
      ansible.builtin.command:
        argv: "{{ setup + ['--dry-run'] }}"
      register: plan
      changed_when: false
      check_mode: false
      tags: always

    - name: Set up the node, unless that restarts it
      ansible.builtin.command:
        argv: "{{ setup }}"
      when: not needs_restart
      register: node
      changed_when: node.rc == 0 and (node.stdout | from_json).changed

    - name: Collect the cards
      when: waits_for_cards
      block:
        - name: Fetch the card
          ansible.builtin.fetch:
            src: "{{ home }}/card.json"
            dest: "{{ inventory_dir }}/cards/{{ inventory_hostname }}.json"
            flat: true

        - name: Say how many cards are missing
          ansible.builtin.debug:
            msg: "cards/ has {{ cards | length }} of {{ psephos_founders }} cards. Exchange them with the other founders."
          when: cards | length != psephos_founders

    - name: Found it with all cards
      when: waits_for_cards and cards | length == psephos_founders
      block:
        - name: Hand out all cards
          ansible.builtin.copy:
            src: "{{ inventory_dir }}/cards/"
            dest: "{{ inbox }}/"

        - name: Compute the network id
          ansible.builtin.command:
            argv: "{{ with_cards }}"
            chdir: "{{ inbox }}"
          register: proposal
          changed_when: false

        - name: Ask for the id that the other founders read to you
          ansible.builtin.debug:
            msg: "{{ (proposal.stdout | from_json).text.splitlines() + ['Put that id into psephos_id.'] }}"
          when: not knows_id

        - name: Start the node, and wait for the others
          ansible.builtin.command:
            argv: "{{ with_cards + ['--id', psephos_id | default((proposal.stdout | from_json).network)] }}"
            chdir: "{{ inbox }}"
          when: knows_id
          register: started
          until: started.rc != 0 or (started.stdout | from_json).waitsFor != 'validators'
          retries: 60

- name: Admit the clerk
  hosts: validators
  gather_facts: false
  vars: *defaults
  tasks:
    - name: Hand out the reply
      ansible.builtin.copy:
        src: "{{ inventory_dir }}/{{ psephos_clerk.file }}"
        dest: "{{ inbox }}/"
      when: is_founded and psephos_clerk is defined

    - name: Propose or approve the admission
      ansible.builtin.command:
        argv: [psephos, admit, "{{ inbox }}/{{ psephos_clerk.file | basename }}", --check, "{{ psephos_clerk.check }}",
          --home, "{{ home }}", --yes, --json]
      when: is_founded and psephos_clerk is defined
      register: admission
      changed_when: admission.rc == 0 and (admission.stdout | from_json).changed

- name: Patch and restart one machine at a time
  hosts: validators
  gather_facts: false
  serial: 1
  tags: patch
  vars: *defaults
  tasks:
    - name: Look for updates
      ansible.builtin.shell: >-
        {{ psephos_has_updates | default("apt-get -qq update || exit 2; apt-get --simulate upgrade | grep ^Inst") }}
      when: is_founded
      register: updates
      changed_when: false
      failed_when: updates.rc > 1

    - name: Take the node out
      when: needs_restart or (updates is not skipped and updates.rc == 0)
      block:
        - name: Wait until the network can do without it
          ansible.builtin.command:
            argv: [psephos, status, --can-stop, --home, "{{ home }}"]
          when: not psephos_accepts_outage | default(false)
          register: spare
          until: spare.rc == 0
          retries: 200
          delay: 3
          changed_when: false

        - name: Stop it
          ansible.builtin.shell: "{{ psephos_stop | default('systemctl stop psephos@' + home | basename) }}"
          register: stopped

        - name: Install the updates
          ansible.builtin.shell: "{{ psephos_patch | default('DEBIAN_FRONTEND=noninteractive apt-get --yes upgrade') }}"
          when: updates is not skipped and updates.rc == 0
      # A failed update ends the playbook, but must not leave the node stopped.
      always:
        - name: Start it with the settings of the inventory
          ansible.builtin.command:
            argv: "{{ setup }}"
          when: stopped is defined and stopped is changed
          register: restarted
          ignore_errors: true

        - name: Leave a failed start to systemd, which tries again, and end the playbook
          ansible.builtin.shell: systemctl start --no-block psephos@{{ home | basename }}; false
          when: restarted is failed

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
    # The module `command` would replace $HOME and ~ in any argument, so a shell gets the arguments in quotes.
    setup: "psephos setup found --home {{ home | quote }} --yes --json {{ psephos_options | map('quote') | join(' ') }}"
    unit: "{{ ('psephos@' + home.rstrip('/') | basename) | quote }}"
    needs_restart: "{{ (plan.stdout | from_json).needsRestart or 'restart' in (plan.stdout | from_json).changes }}"
    cards: "{{ query('fileglob', inventory_dir + '/cards/*.json') }}"
    is_founded: "{{ started is not defined or started is not skipped or not waits_for_cards }}"
    waits_for_cards: "{{ node is defined and node is not skipped and (node.stdout | from_json).waitsFor == 'cards' }}"
    knows_id: "{{ psephos_id is defined or groups.validators | length == psephos_founders | int }}"
    with_cards: "{{ setup }} --card {{ cards | map('basename') | map('quote') | join(' ') }}"
  tasks:
    - name: Check that the options are texts
      ansible.builtin.assert:
        that: psephos_options | reject('string') | list == []
        fail_msg: >-
          Put each of psephos_options in quotes, because YAML changes numbers such as 030123 and words such as no.
          It has read {{ psephos_options | reject('string') | list }}.
        quiet: true
      tags: always

    - name: Check the path of the home
      ansible.builtin.assert:
        that: home is abs
        fail_msg: Write psephos_home as a whole path that begins with /.
        quiet: true
      tags: always

    - name: Compare the node with the inventory
      ansible.builtin.shell:
        cmd: "{{ setup }} --dry-run"
      register: plan
      changed_when: false
      check_mode: false
      tags: always

    - name: Set up the node, unless that restarts it
      ansible.builtin.shell:
        cmd: "{{ setup }}"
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
          when: cards | length != psephos_founders | int

    - name: Found it with all cards
      when: waits_for_cards and cards | length == psephos_founders | int
      block:
        - name: Hand out all cards
          ansible.builtin.copy:
            src: "{{ inventory_dir }}/cards/"
            dest: "{{ inbox }}/"

        - name: Compute the network id
          ansible.builtin.shell:
            cmd: "{{ with_cards }}"
            chdir: "{{ inbox }}"
          register: proposal
          changed_when: false

        - name: Ask for the id that the other founders read to you
          ansible.builtin.debug:
            msg: "{{ (proposal.stdout | from_json).text.splitlines() + ['Put that id into psephos_id.'] }}"
          when: not knows_id

        - name: Start the node, and wait for the others
          ansible.builtin.shell:
            cmd: "{{ with_cards }} --id {{ psephos_id | default((proposal.stdout | from_json).network) | quote }}"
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
      ansible.builtin.shell:
        cmd: >-
          psephos admit {{ psephos_clerk.file | basename | quote }} --check {{ psephos_clerk.check | quote }}
          --home {{ home | quote }} --yes --json
        chdir: "{{ inbox }}"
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
      ansible.builtin.shell:
        cmd: >-
          {{ psephos_has_updates | default('apt-get -qq --error-on=any update && plan=$(apt-get --simulate dist-upgrade) || exit 2; echo "$plan" | grep -e ^Inst -e ^Conf') }}
      when: is_founded
      register: updates
      changed_when: false
      failed_when: updates.rc not in [0, 1]

    - name: Take the node out
      when: needs_restart or (updates is not skipped and updates.rc == 0)
      block:
        - name: Wait until the network can do without it
          ansible.builtin.shell:
            cmd: psephos status --can-stop --home {{ home | quote }}
          when: not psephos_accepts_outage | default(false) | bool
          register: spare
          until: spare.rc == 0
          retries: 200
          delay: 3
          changed_when: false

        - name: Stop it
          ansible.builtin.shell:
            cmd: "{{ psephos_stop | default('systemctl stop ' + unit) }}"
          register: stopped

        # apt keeps edited configuration files, and removes no package. An update that needs a removal is a failure.
        - name: Install the updates
          ansible.builtin.shell:
            cmd: >-
              {{ psephos_patch | default('DEBIAN_FRONTEND=noninteractive apt-get --yes --with-new-pkgs -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confold upgrade && apt-get --assume-no dist-upgrade') }}
          when: updates is not skipped and updates.rc == 0
      # A failed update ends the playbook, but must not leave the node stopped.
      always:
        - name: Start it with the settings of the inventory
          ansible.builtin.shell:
            cmd: "{{ setup }}"
          when: stopped is defined and stopped is changed
          register: restarted
          ignore_errors: true

        - name: Leave a failed start to systemd, which tries again, and end the playbook
          ansible.builtin.shell:
            cmd: systemctl start --no-block {{ unit }}; false
          when: restarted is failed

# The playbook does not reboot, because a machine may need a person at its start, such as for a disk's passphrase.
- name: Fail until the updates have taken effect
  hosts: validators
  gather_facts: false
  tags: patch
  tasks:
    - name: Look for a kernel or a request to reboot that has come since the machine started
      ansible.builtin.shell:
        cmd: >-
          find /boot /run -maxdepth 1 '(' -name 'vmlinuz-*' -o -name reboot-required ')'
          -newerct "@$(sed -n 's/^btime //p' /proc/stat)"
      when: psephos_patch is not defined
      register: fresh
      changed_when: false

    - name: Ask for a reboot
      ansible.builtin.fail:
        msg: The updates need a reboot. Reboot one machine at a time, each when `psephos status --can-stop` succeeds.
      when: fresh.stdout | default('') != ''

# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the packages of the exporter
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_install
    tasks_from: packages.yml
  vars:
    aether__packages: "{{ aether_monitoring_packages }}"
  when: aether_monitoring_packages | length > 0

- name: Create the group {{ aether_monitoring_user }}
  ansible.builtin.group:
    name: "{{ aether_monitoring_user }}"
    system: true

# A user that exists keeps its home and shell, so uninstall does not take it for ours.
- name: Look for the user {{ aether_monitoring_user }}
  ansible.builtin.getent:
    database: passwd
    key: "{{ aether_monitoring_user }}"
    fail_key: false

- name: Create the user {{ aether_monitoring_user }}
  ansible.builtin.user:
    name: "{{ aether_monitoring_user }}"
    group: "{{ aether_monitoring_user }}"
    home: "{{ aether_monitoring_dir }}"
    shell: /usr/sbin/nologin
    system: true
    create_home: false
  when: ansible_facts.getent_passwd[aether_monitoring_user] is none

- name: Install the exporter's libraries in a virtual environment
  ansible.builtin.pip:
    name: [prometheus_client>=0.14, cryptography]
    virtualenv: "{{ aether_monitoring_venv }}"
    virtualenv_command: "{{ aether_monitoring_python }} -m venv"
    umask: "0022"  # the exporter's user reads it
    extra_args: "{{ aether_monitoring_pip_arguments | default(omit, true) }}"
  timeout: "{{ aether_package_timeout | default(600) }}"
  # The URL of an index may have a password, and pip quotes parts of one that it misreads.
  # Despite no_log, Ansible prints the error of a task that fails.
  no_log: "{{ '@' in aether_monitoring_pip_arguments }}"
  failed_when: aether__exporter_venv.msg is defined and '@' not in aether_monitoring_pip_arguments
  register: aether__exporter_venv
  when: aether_monitoring_venv | length > 0

- name: Fail without the output of pip
  ansible.builtin.fail:
    msg: >-
      pip cannot install the exporter's libraries. Its output is hidden, because
      aether_monitoring_pip_arguments may have a password. Check that variable, and percent-encode
      the password. To see the error, run pip on the host. [bad_input]
  when: aether__exporter_venv is not skipped and aether__exporter_venv.msg is defined

- name: Run the exporter
  # Without pipelining, Ansible would write the secrets to a temporary file on the controller.
  vars:
    ansible_pipelining: "{{ hostvars[inventory_hostname].ansible_pipelining | default(true) }}"
  block:
    - name: Keep a copy of each file that was edited on the host
      pragmatica.aether._aether_edited_files:
        record: "{{ aether_monitoring_config_dir }}/written.json"
        files: "{{ aether__single_files | rejectattr('named_by_first_line', 'defined') }}"  # not the CA
        prometheus_files: "{{ aether__rules.files }}"
      vars:
        aether__single_files: "{{ aether__exporter_files | rejectattr('archive', 'defined') }}"
      register: aether__edited

    - name: Name the copies of edited files
      ansible.builtin.debug:
        msg: "{{ aether__edited.notes }}"
      when: aether__edited.notes | length > 0

    # One task writes the files and restarts, so that no interruption leaves an exporter with old ones.
    - name: Start the exporter, or restart after changes
      pragmatica.aether._aether_service:
        service: "{{ aether_monitoring_service_name }}"
        files: "{{ aether__exporter_files }}"
        state: "{{ 'restarted' if aether__exporter_is_new else 'started' }}"
        enabled: true
        management_port: "{{ aether_monitoring_port }}"
      vars:
        aether__exporter_is_new: "{{ aether__exporter_differs.changed_files != [] or aether__exporter_venv is changed }}"
      register: aether__exporter

    - name: Fail if the exporter does not start
      ansible.builtin.fail:
        msg: >-
          The exporter {{ aether_monitoring_service_name }} does not start on {{ inventory_hostname }}. Its journal ends with:
          {{ aether__exporter.start.lines[-15:] | join(' ') }} [exporter]
      when: not aether__exporter.start.listening | default(true)

- name: Install Prometheus
  when: aether_monitoring_prometheus == 'managed'
  block:
    # It is there before the package, which keeps it. So after an interruption, the next run knows that the configuration is its own.
    - name: Write the first line of the configuration of Prometheus
      pragmatica.aether._aether_service:
        service: "{{ aether_monitoring_prometheus_service }}"
        files: [{path: "{{ aether_monitoring_config_path }}", content: "# Managed by the collection pragmatica.aether.\n"}]
        report: false
      when: aether__prometheus_config.content is not defined

    - name: Install the package of Prometheus
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_install
        tasks_from: packages.yml
      vars:
        aether__packages: ["{{ aether_monitoring_prometheus_package }}"]

    # The process counts, because an earlier run may have ended before the restart.
    - name: Read the command line of Prometheus  # noqa: command-instead-of-module
      ansible.builtin.command: &status systemctl status --full --lines=0 {{ aether_monitoring_prometheus_service | quote }}
      check_mode: false
      changed_when: false
      failed_when: false
      register: aether__prometheus_status
      when: aether_monitoring_prometheus_service | length > 0

    # It has no authentication. An address that the user has put into the file stays.
    - name: Let Prometheus listen on loopback only
      ansible.builtin.replace:
        path: "{{ item }}/{{ aether_monitoring_prometheus_service }}"
        regexp: '(?s)\A(?!.*^[^#\n]*--web\.listen-address)(.*^ARGS=["''])'
        replace: '\1--web.listen-address=127.0.0.1:9090 '
      loop: [/etc/default, /etc/sysconfig]  # a distribution has one of them
      register: aether__prometheus_arguments
      failed_when: aether__prometheus_arguments is failed and aether__prometheus_arguments.rc | default(0) != 257
      when: aether__lacks_address

# promtool checks the files before they are written, because Prometheus silently keeps the old rules if it cannot read the new ones.
- name: Write the alert rules and the configuration
  ansible.builtin.copy:
    content: "{{ item.content }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0644"
    validate: "{{ aether_monitoring_promtool ~ ' ' ~ item.check ~ ' %s' if aether_monitoring_promtool else omit }}"
  loop: "{{ aether__rules.files }}"
  loop_control:
    label: "{{ item.dest }}"
  register: aether__prometheus_files

# Always, because an earlier run may have ended before it.
- name: Start Prometheus, or reload its files
  ansible.builtin.systemd_service:
    name: "{{ aether_monitoring_prometheus_service }}"
    enabled: "{{ true if aether_monitoring_prometheus == 'managed' else omit }}"
    state: "{{ 'restarted' if aether__lacks_address else 'reloaded' }}"
  changed_when: aether__prometheus_files is changed or aether__lacks_address
  when: aether_monitoring_prometheus_service | length > 0

- name: Check that Prometheus has taken the address
  when: aether__lacks_address and not ansible_check_mode
  block:
    - name: Read the new command line of Prometheus  # noqa: command-instead-of-module
      ansible.builtin.command: *status
      changed_when: false
      register: aether__prometheus_restarted
      until: "'--web.listen-address' in aether__prometheus_restarted.stdout"
      retries: 5
      delay: 1
  rescue:
    - name: Stop a Prometheus that would listen on all addresses
      ansible.builtin.systemd_service:
        name: "{{ aether_monitoring_prometheus_service }}"
        state: stopped
        enabled: false

    - name: Fail without an address for Prometheus
      ansible.builtin.fail:
        msg: >-
          {{ aether_monitoring_prometheus_service }} is stopped, because it does not run with --web.listen-address. Read its journal, add
          --web.listen-address=127.0.0.1:9090 to its arguments, and run monitoring again. [prometheus_config]

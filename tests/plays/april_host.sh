#!/bin/sh
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Leaves on a sandbox host what the collection 0.15.0 had installed for a node of an April build.
# $1: the node's id. $2: the peer list. The JAR comes on standard input, and the service only sleeps.
set -e
mark='# Managed by the collection pragmatica.aether.'
release=/opt/aether/releases/0123456789ab

useradd --system --user-group --home-dir /var/lib/aether --shell /usr/sbin/nologin aether
mkdir -p $release /etc/aether /var/lib/aether/repository/org/example /var/lib/aether/drains
base64 -d > $release/aether-node.jar
ln -s $release /opt/aether/current
touch /opt/aether/booting.py /run/aether.soon /var/lib/aether/.running /var/lib/aether/drains/n2.json
echo "$mark" > /etc/aether/aether.toml
touch /etc/aether/ca.pem /etc/aether/node.pem /etc/aether/node.key
chown -R aether: /var/lib/aether /etc/aether/node.key
chmod 400 /etc/aether/node.key
printf '#!/bin/sh\nexec sleep infinity\n' > /usr/local/bin/idle-java
chmod 755 /usr/local/bin/idle-java

cat > /etc/systemd/system/aether.service <<END
$mark
[Unit]
Description=Aether node $1

[Service]
Type=exec
User=aether
Group=aether
WorkingDirectory=/var/lib/aether
ReadWritePaths=/var/lib/aether
RuntimeDirectory=aether
Environment=SYNC_RETRY_INTERVAL_MS=300
EnvironmentFile=-/etc/aether/aether.env
EnvironmentFile=-/etc/aether/secrets.env
ExecStartPre=-/usr/bin/python3 -I /opt/aether/booting.py $1 /run/aether.lock /run/aether.soon
EnvironmentFile=-/run/aether/start.env
ExecStart=/usr/local/bin/idle-java -Xmx512m -Dmaven.repo.local=/var/lib/aether/repository \
-jar /opt/aether/current/aether-node.jar --config=/etc/aether/aether.toml --node-id=$1 \
--port=8090 --management-port=8080 --peers=$2
SuccessExitStatus=143
Restart=on-failure

[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload
systemctl enable --now --quiet aether

#!/usr/bin/env bash
# Runs the controller's image with Docker. Run `make images` first. The folder ./trimtab holds trimtab.yaml and token, readable by
# user 10001. Afterwards: docker exec controller trimtab status
#
# Both images take TRIMTAB_ variables and no arguments, and have the paths of the Linux package. They run as any user, with a read-only
# root and a writable /tmp, which may be noexec. The agent has no state to keep.
#
# The heap is at most 384 MiB for the controller and 64 MiB for the agent. JDK_JAVA_OPTIONS overrides it, such as with -Xmx1g.
# The images trust only public CAs. For a provider or proxy with another one, add -Djavax.net.ssl.trustStore=/etc/trimtab/cacerts there.
# For a probe, use `trust` in the configuration instead.
#
# GET /readyz and /livez are the health checks. After SIGTERM, a controller accepts no new requests, finishes its writes, gives up
# the lease and exits. With TRIMTAB_LINGER=5, it answers DNS for five more seconds, until load balancers have noticed. Allow this time
# and a few seconds more before you kill it.
set -euo pipefail

docker load -i dist/target/images/trimtab-controller.tar
# By default a controller listens on loopback, which cannot be reached from outside its container.
docker run -d --name controller --read-only --tmpfs /tmp --cap-drop ALL --security-opt no-new-privileges \
  -v trimtab-state:/var/lib/trimtab -v "$PWD/trimtab:/etc/trimtab:ro" \
  -e TRIMTAB_API_TOKEN_FILE=/etc/trimtab/token -e TRIMTAB_API=0.0.0.0:8080 -e TRIMTAB_DNS=0.0.0.0:5300 \
  -p 127.0.0.1:8080:8080 -p 53:5300/udp -p 53:5300/tcp trimtab-controller:0.1.0-SNAPSHOT

#!/usr/bin/env bash
# Tests what the provider type akamai-gtm assumes, and measures how long GTM needs for a change. It needs jq, HTTPie with
# Akamai's plugin (github.com/akamai/httpie-edgegrid), and a configuration with a provider for a test domain without users.
# The property trimtab-canary and the default data center for maps stay. We have never run it against Akamai.
#
# Please open an issue titled "akamai-gtm: …" with the output. It contains the names of your domain, but no key.
set -euo pipefail

[[ $# == 4 ]] || { echo "usage: try-akamai.sh DOMAIN EDGERC PROVIDER CONFIG" >&2; exit 2; }
domain=$1
edgerc=$2
status=0

differs() { echo "DIFFERS: $1"; status=1; }
api() {
  http --ignore-stdin --auth-type=edgegrid --edgegrid-config="$edgerc" -a default: \
    "$1" ":/config-gtm/v1/domains/$domain$2" Accept:application/vnd.config-gtm.v1.6+json
}
# expect ANSWER CONDITION CONSEQUENCE
expect() {
  echo "$1"
  [[ $(jq "$2" <<<"$1") == true ]] || differs "$3"
}

echo "1. The default data center for maps is 5400. If the domain has it already, Akamai may refuse to create it."
api POST /datacenters/default-datacenter-for-maps
expect "$(api GET /datacenters/5400)" '.datacenterId == 5400' "regions cannot be published"

echo "2. A test write creates a static property with one TXT record."
SECONDS=0
trimtab provider check "$3" --config "$4" --write -o json || differs "the field found says why"
expect "$(api GET /properties/trimtab-canary)" '.type == "static" and [.staticRRSets[].type] == ["TXT"]' \
  "test writes fail, so Trimtab reports the provider as not writable"

echo "3. The domain becomes COMPLETE. A failover takes as long."
while state=$(api GET /status/current) && [[ $(jq -r .propagationStatus <<<"$state") == PENDING ]] && ((SECONDS < 1800)); do
  sleep 30
done
echo "after $SECONDS s:"
expect "$state" '.propagationStatus == "COMPLETE"' "the change is not served; if it is DENIED, the message says why"
exit $status

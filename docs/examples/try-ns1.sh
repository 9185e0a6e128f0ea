#!/usr/bin/env bash
# Tests what the provider type ns1 assumes about filters, and shows your account's countries and rate limits. It needs curl, jq
# and a test zone without users. It creates trimtab-try.ZONE and removes it. We have never run it against NS1.
#
# If a result differs, please open an issue titled "ns1: …" with the output and the result of
# `trimtab provider check PROVIDER --write -o json`. They contain the names of your zone, but no key.
set -euo pipefail

zone=${1:?usage: try-ns1.sh ZONE KEY_FILE}
key=$(cat "${2:?usage: try-ns1.sh ZONE KEY_FILE}")
record=/zones/$zone/trimtab-try.$zone/CNAME
headers=$(mktemp)
trap 'rm "$headers"' EXIT

# The header comes from a pipe, so that the key is not in the list of processes.
api() { curl -sS --fail-with-body -w '\n' -D "$headers" -H @<(echo "X-NSONE-Key: $key") "https://api.nsone.net/v1$1" "${@:2}"; }

echo "1. The places that NS1 knows. Remove countries from your regions if they are missing here."
api /metatypes/geo

echo "2. A record can have Trimtab's filters."
if ! api "$record" -X PUT -d "$(jq -n --arg zone "$zone" '{
  zone: $zone, domain: "trimtab-try.\($zone)", type: "CNAME", ttl: 30, use_client_subnet: true,
  answers: [{answer: ["a.example.net"], meta: {up: true, weight: 70}}, {answer: ["b.example.net"], meta: {up: true, weight: 30}}],
  filters: [{filter: "up", config: {}}, {filter: "weighted_sticky", config: {sticky_by_network: true}},
            {filter: "select_first_n", config: {N: 1}}]}')"; then
  echo "DIFFERS: if the account lacks weighted_sticky, set sticky: false"
  exit 1
fi

echo "3. The limit for new records. The times in docs/providers/ns1.md assume 100 in 200 s."
grep -i x-ratelimit "$headers" || echo "DIFFERS: the answer names no limit"
api "$record" -X DELETE

#!/usr/bin/env bash
# Tests what the provider type google assumes about weights. It needs gcloud, jq, dig and a delegated test zone without users.
# It creates trimtab-try.ZONE and removes it. We have never run it against Google.
#
# If a result differs, please open an issue titled "google: …" with the output and the result of
# `trimtab provider check PROVIDER --write -o json`. They contain the names of your zone, but no key.
set -euo pipefail

zone=${1:?usage: try-google.sh ZONE MANAGED_ZONE}
set=("trimtab-try.$zone." "--zone=${2:?usage: try-google.sh ZONE MANAGED_ZONE}" --type=CNAME)
server=$(dig +short NS "$zone" | sed -n 1p)
[[ -n $server ]] || { echo "$zone has no name servers: delegate it first" >&2; exit 2; }
status=0

gcloud dns record-sets create "${set[@]}" --ttl=30 \
  --routing-policy-type=WRR --routing-policy-data='70=a.example.net.;30=b.example.net.'
trap 'gcloud dns record-sets delete "${set[@]}"' EXIT

echo "1. The weights 70 and 30 come back in this proportion."
written=$(gcloud dns record-sets describe "${set[@]}" --format=json)
echo "$written"
if [[ $(jq '[.routingPolicy.wrr.items[].weight] | .[0] / add * 10000 | round' <<<"$written") != 7000 ]]; then
  echo "DIFFERS: Trimtab would take its own records for changed ones"
  status=1
fi

echo "2. Each query gets one target: about 70 get a, and 30 get b. Otherwise users do not follow the planned shares."
# The name servers need a moment for a new record.
for _ in {1..60}; do
  [[ -z $(dig +short CNAME "${set[0]}" "@$server") ]] || break
  sleep 2
done
for _ in {1..100}; do
  dig +short CNAME "${set[0]}" "@$server" | paste -s -
done | sort | uniq -c
exit $status

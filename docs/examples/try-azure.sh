#!/usr/bin/env bash
# Tests what the provider type azure-dns assumes about locks and rate limits. It needs `az login`, the right to manage locks,
# and a configuration with a provider for the zone. We have never run it against Azure.
#
# USE A TEST ZONE WITHOUT USERS: the script locks the zone for a moment, which blocks every failover.
#
# If a line starts with DIFFERS, please open an issue titled "azure-dns: …" with the output. It contains the ID of your
# subscription and the names of your zone, but no key. For Traffic Manager, send the result of step 1 at that provider.
set -euo pipefail

[[ $# == 4 ]] || { echo "usage: try-azure.sh ZONE RESOURCE_GROUP PROVIDER CONFIG" >&2; exit 2; }
zone=$1
group=$2
check=(trimtab provider check "$3" --config "$4" --write -o json)
record=(--resource-group "$group" --zone-name "$zone" --name _trimtab-canary)
lock=(--name trimtab-try --resource-group "$group" --resource-type Microsoft.Network/dnszones --resource-name "$zone")
status=0

differs() { echo "DIFFERS: $1"; status=1; }

echo "1. The check finds no problem, and its test write leaves a TXT record with the time."
"${check[@]}" || differs "the field found says why"
az network dns record-set txt show "${record[@]}" || differs "test writes fail, so Trimtab reports the provider as not writable"

echo "2. Answers say how many calls remain. With fewer than about 200, failovers of many names take longer than calculated."
# Only these headers are printed, because the rest of --debug is not meant for others.
az network dns record-set txt update "${record[@]}" --set ttl=60 --debug 2>&1 | grep -i x-ms-ratelimit-remaining ||
  differs "Trimtab cannot reserve the last calls for failovers"

echo "3. Trimtab recognises a lock."
trap 'az lock delete "${lock[@]}"' EXIT
az lock create "${lock[@]}" --lock-type ReadOnly
# The check is meant to fail here.
locked=$("${check[@]}") || true
echo "$locked"
[[ $locked == *"must remove a lock"* ]] || differs "Trimtab repeats a locked write instead of telling you"
exit $status

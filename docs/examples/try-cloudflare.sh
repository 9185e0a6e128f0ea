#!/usr/bin/env bash
# Tests what the provider types cloudflare and cloudflare-lb assume. It needs curl, jq and a test zone without users.
# With --pool it also creates and removes a pool, which needs Load Balancing. We have never run it against Cloudflare.
#
# If a line starts with DIFFERS, please open an issue titled "cloudflare: …" with the output, your plan and the result of
# `trimtab provider check PROVIDER --write -o json`. They contain IDs and names, but no token.
set -euo pipefail

zone=${1:?usage: try-cloudflare.sh ZONE TOKEN_FILE [--pool]}
token=$(cat "${2:?usage: try-cloudflare.sh ZONE TOKEN_FILE [--pool]}")
status=0

# The header comes from a pipe, so that the token is not in the list of processes.
api() {
  curl -sS -H @<(echo "Authorization: Bearer $token") -H 'Content-Type: application/json' \
    "https://api.cloudflare.com/client/v4$1" "${@:2}"
}
# expect ANSWER CONDITION CONSEQUENCE
expect() {
  echo "$1"
  [[ $(jq "$2" <<<"$1") == true ]] || { echo "DIFFERS: $3"; status=1; }
}

found=$(api "/zones?name=$zone")
id=$(jq -er '.result[0].id' <<<"$found") || { echo "cannot find the zone $zone: $found" >&2; exit 2; }
records=/zones/$id/dns_records

echo "1. The zone tells how full it is."
expect "$(api "$records/usage")" '.result | has("record_quota") and has("record_usage")' \
  "trimtab provider check counts by the plan alone"

echo "2. A batch that deletes a missing record is refused as a whole. The token needs DNS: Edit, or this proves nothing."
unusable="do not use the type cloudflare, because its conditional writes depend on this"
expect "$(api "$records/batch" -d '{"deletes": [{"id": "ffffffffffffffffffffffffffffffff"}],
  "posts": [{"name": "trimtab-try", "type": "TXT", "content": "\"try\"", "ttl": 60}]}')" '.success == false' "$unusable"
expect "$(api "$records?name.exact=trimtab-try.$zone")" '.result == []' "$unusable; delete trimtab-try.$zone by hand"

if [[ ${3:-} == --pool ]]; then
  echo "3. A pool may answer the name of a CDN instead of its addresses."
  pools=/accounts/$(jq -r '.result[0].account.id' <<<"$found")/load_balancers/pools
  pool=$(api "$pools" -d '{"name": "trimtab-try",
    "origins": [{"name": "target", "address": "www.example.com", "enabled": true, "flatten_cname": false}]}')
  expect "$pool" '.result.origins[0].flatten_cname == false' "this account cannot use the type cloudflare-lb"
  if created=$(jq -er .result.id <<<"$pool"); then
    expect "$(api "$pools/$created" -X DELETE)" .success "delete the pool trimtab-try by hand"
  fi
fi
exit $status

#!/usr/bin/env bash
# Tests what the provider type route53 assumes about AWS' batches. It needs the `aws` command and a test zone without users.
# It creates records at trimtab-try.ZONE and below, and removes them. We have never run it against AWS.
#
# If a line starts with DIFFERS, please open an issue titled "route53: …" with the output and the result of
# `trimtab provider check PROVIDER --write -o json`. They contain the ID and names of your zone, but no key.
set -euo pipefail

zone=${1:?usage: try-route53.sh ZONE ZONE_ID}
id=${2:?usage: try-route53.sh ZONE ZONE_ID}
name=trimtab-try.$zone
status=0

differs() { echo "DIFFERS: $1"; status=1; }
send() { aws route53 change-resource-record-sets --hosted-zone-id "$id" --change-batch "{\"Changes\": [$1]}" 2>&1; }
target() {
  printf '{"Action": "%s", "ResourceRecordSet": {"Name": "to.%s", "Type": "CNAME", "SetIdentifier": "%s", "Weight": 1,
    "TTL": 30, "ResourceRecords": [{"Value": "%s.example.net"}]}}' "$1" "$name" "$2" "$2"
}
location() {
  printf '{"Action": "%s", "ResourceRecordSet": {"Name": "%s", "Type": "CNAME", "SetIdentifier": "all",
    "GeoLocation": {"CountryCode": "*"},
    "AliasTarget": {"HostedZoneId": "%s", "DNSName": "to.%s", "EvaluateTargetHealth": false}}}' "$1" "$name" "$id" "$name"
}

echo "1. One batch creates an alias and its target."
if ! send "$(target CREATE a), $(location CREATE)"; then
  differs "unless the key or the zone is wrong, do not use regions or the top of the zone"
  exit 1
fi

echo "2. One batch replaces the alias' only target."
present=b
if ! send "$(target DELETE a), $(target CREATE b)"; then
  differs "do not use regions or the top of the zone, because failovers there would be refused"
  present=a
fi

echo "3. A batch that deletes a missing record is refused as a whole."
if answer=$(send "$(target DELETE missing), $(target CREATE c)"); then accepted=yes; else accepted=no; fi
echo "$answer"
# This deletion succeeds only if the batch has created the record.
if send "$(target DELETE c)" >/dev/null || [[ $accepted == yes || $answer != *InvalidChangeBatch* ]]; then
  differs "do not use the type route53, because its conditional writes depend on this"
fi

echo "4. One batch removes the alias and its target."
send "$(location DELETE), $(target DELETE $present)" ||
  differs "trimtab retire fails for a name with regions; delete $name and to.$name by hand"
exit $status

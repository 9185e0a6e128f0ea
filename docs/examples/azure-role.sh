#!/usr/bin/env bash
# Creates the role Trimtab with the least rights for Traffic Manager and Azure DNS in one resource group, and a service
# principal with this role. Its key goes into azure.json, for a credential of type file. It needs jq, `az login`, and the right to
# create roles and applications and to assign roles. We have never run it against Azure.
set -euo pipefail

[[ $# == 2 ]] || { echo "usage: azure-role.sh SUBSCRIPTION_ID RESOURCE_GROUP" >&2; exit 2; }
[[ ! -e azure.json ]] || { echo "azure.json exists already" >&2; exit 2; }
scope=/subscriptions/$1/resourceGroups/$2

# Remove the lines of the service that you do not use. Only `trimtab retire` and test writes delete.
# dnsZones/read finds the zone and tells how full it is.
az role definition create --role-definition '{
  "Name": "Trimtab",
  "Description": "Changes steered DNS records and Traffic Manager profiles",
  "AssignableScopes": ["'"$scope"'"],
  "Actions": [
    "Microsoft.Network/trafficManagerProfiles/read",
    "Microsoft.Network/trafficManagerProfiles/write",
    "Microsoft.Network/trafficManagerProfiles/delete",
    "Microsoft.Network/dnsZones/CNAME/read", "Microsoft.Network/dnsZones/CNAME/write", "Microsoft.Network/dnsZones/CNAME/delete",
    "Microsoft.Network/dnsZones/A/read", "Microsoft.Network/dnsZones/A/write", "Microsoft.Network/dnsZones/A/delete",
    "Microsoft.Network/dnsZones/AAAA/read", "Microsoft.Network/dnsZones/AAAA/write", "Microsoft.Network/dnsZones/AAAA/delete",
    "Microsoft.Network/dnsZones/TXT/read", "Microsoft.Network/dnsZones/TXT/write", "Microsoft.Network/dnsZones/TXT/delete",
    "Microsoft.Network/dnsZones/read", "Microsoft.Network/dnsZones/all/read"
  ]}'

# The name is new each time, because this command changes an existing principal of the same name.
key=$(az ad sp create-for-rbac --name "trimtab-$(date +%s)" --output json)
(umask 077 && echo "$key" >azure.json)
app=$(jq -er .appId azure.json)

# Azure needs a while until all its servers know a new role and a new principal.
assign=(az role assignment create --assignee "$app" --role Trimtab --scope "$scope")
for _ in {1..30}; do
  "${assign[@]}" && exit 0
  sleep 10
done
echo "The role is not assigned yet. Run this later: ${assign[*]}" >&2
exit 1

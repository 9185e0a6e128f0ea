#!/usr/bin/env bash
# The ten tasks of docs/operate.md as HTTP requests, with curl and jq. Copy the part that you need: run as a whole, this
# file changes weights and approves a plan. TRIMTAB_SERVER and TRIMTAB_API_TOKEN_FILE must be set.
api() {
  curl -sS --fail-with-body -H "Authorization: Bearer $(cat "$TRIMTAB_API_TOKEN_FILE")" \
    -H "Content-Type: application/json" "${@:2}" "$TRIMTAB_SERVER/v1/$1"
}

# 1. What is wrong?
api overview | jq -r '.activeProblems[] | "\(.severity): \(.what)\n  \(.help)"'

# 2. Why?
api names/www.steer.example.com/explain | jq -r '.text[]'

# 3. Who is affected?
api "names?state=UNHEALTHY" | jq -r '.items[].name'

# 4. Approve a plan that waits
digest=$(api names/api.steer.example.com | jq -r .decision.planDigest)
api names/api.steer.example.com/approvals -d "{\"digest\":\"$digest\"}" | jq -r .state

# 5. Move users off a CDN, and undo it
drain='{"cdn":"edge-a","names":["*"],"ttl":"2h","reason":"INC-42"}'
api "drains?dryRun=true" -d "$drain" | jq '.names[] | {name, regions}'
id=$(api drains -d "$drain" | jq -r .id)
api "drains/$id" -X DELETE | jq -r .state

# 6. Stop all automatic changes
id=$(api freezes -d '{"ttl":"1h","reason":"release"}' | jq -r .id)
api "freezes/$id" -X DELETE | jq -r .state

# 7. Set the shares of a name by hand
id=$(api pins -d '{"name":"www.steer.example.com","shares":{"edge-b":10000},"ttl":"1h","reason":"INC-42"}' | jq -r .id)
api "pins/$id" -X DELETE | jq -r .state

# 8. Change a weight permanently
weights='{"weights":{"edge-a":30,"edge-b":70},"reason":"contract"}'
api "names/www.steer.example.com/weights?dryRun=true" -X PATCH -d "$weights" | jq .change.regions
api names/www.steer.example.com/weights -X PATCH -d "$weights" | jq -r .revision

# 9. Watch
next=$(api "events?limit=20" | jq -r .next)
api "events?after=$next&wait=5s" | jq -r '.items[].sentence'

# 10. Hand over the shift
for kind in drains pins freezes; do
  api "$kind?state=active" | jq -r '.items[] | "\(.kind) \(.id) of \(.actor) until \(.until): \(.reason)"'
done > handover.txt

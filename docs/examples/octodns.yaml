# A configuration of octoDNS that leaves www.example.com to Trimtab. Copy both `processors` into yours. Not tried against a DNS vendor.
#
# `octodns-sync --config-file octodns.yaml` only shows the plan. When the plan no longer contains www, remove www from the zone's file.
# To go back, release the name, add www again and remove the filter. The plan then deletes the records that begin with _trimtab.
#
# Not enough:
# - `octodns: { ignored: true }` at a record covers only its type, and not the records of Trimtab.
# - `lenient: true` only turns off checks of the syntax.
providers:
  files: { class: octodns.provider.yaml.YamlProvider, directory: ./zones }
  # With `include_meta`, `trimtab provider check` warns of the record octodns-meta. It marks the whole zone, so leave it there.
  route53: { class: octodns_route53.Route53Provider }

processors:
  trimtab:
    class: octodns.processor.filter.NameRejectlistFilter
    # An entry between slashes is a regular expression.
    rejectlist: [www, /_trimtab/]
    # The default. With false, octoDNS still sees these records at the DNS service, and deletes them.
    include_target: true

zones:
  example.com.:
    sources: [files]
    # An OwnershipProcessor comes after the filter. The next sync with --doit then deletes its record _owner.CNAME.www.
    # Until then, `trimtab adopt` refuses the name.
    processors: [trimtab]
    targets: [route53]

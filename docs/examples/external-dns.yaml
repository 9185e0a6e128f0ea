# Values for the Helm chart of external-dns that leave www.example.com to Trimtab. Not tried with external-dns.
# Apply them first, and keep them as long as Trimtab steers the name.
#
# With --policy=sync, external-dns deletes its records as soon as no Ingress or Service names them. That happens when you remove the
# host or the `hostname` annotation, or set the `controller` annotation to another value than dns-controller.
# --policy=upsert-only is not enough: it prevents deletions, but not changes.
#
# Then delete the TXT marks of the name, such as cname-www. `trimtab adopt` refuses a name that has them. But it sees no registry
# outside DNS, and at Cloudflare no marks that --txt-encrypt-enabled has encrypted. So check the exclusion yourself.
extraArgs:
  # This also excludes all names below it.
  - --exclude-domains=www.example.com
  # With --regex-domain-filter, the line above has no effect. Use this one, which excludes only the name itself.
  # Never use it with --domain-filter: it turns that filter off, so external-dns would manage all zones that its key can reach.
  # - --regex-domain-exclusion=^www\.example\.com$

# Makes Terraform 1.7 or newer forget a record that Trimtab takes over. Put this in place of the record's `resource` block.
# Not tried against a DNS vendor.
#
# Not enough:
# - `ignore_changes`: Trimtab replaces records, such as a simple one by weighted ones. Terraform misses its own, and creates it again.
# - `prevent_destroy`: it has no effect once the `resource` block is gone.
#
# Terraform leaves the records of Trimtab alone, because they are not in its state.
removed {
  # This cannot name one instance of several. Delete that from the configuration, and run this before the next `apply`:
  #   terraform state rm 'aws_route53_record.host["www"]'
  from = aws_route53_record.www

  lifecycle {
    # `true` deletes the record. The plan must say that the record is no longer managed, and must destroy nothing.
    destroy = false
  }
}

# To go back, run `trimtab release www.example.com --restore`. Then replace the block above by the old `resource` block and this one.
# The Terraform provider documents the form of `id`. The plan must show one import and no other change.
#
# import {
#   to = aws_route53_record.www
#   id = "Z0123456789ABC_www.example.com_CNAME"
# }

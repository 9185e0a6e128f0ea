#!/usr/bin/env bash
# Writes the public status page to a bucket that serves a website. Replace the values below, and run it every minute.
# Several machines may run it. It needs no token of Trimtab. It was not run against a vendor.
#
# Any vendor with an S3-compatible API fits, such as AWS, Cloudflare R2, Backblaze B2, MinIO, or Google Cloud Storage with
# HMAC keys. Choose a vendor and a DNS name that depend on none of your CDNs.
set -euo pipefail

# For AWS, leave out the endpoint, and name the bucket's region.
export AWS_ENDPOINT_URL_S3=https://s3.example.net
export AWS_REGION=auto

# A profile in ~/.aws/credentials. AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY work, too.
# The key must read and write index.html and status.json, and needs no other right. If it cannot read them, the command
# cannot see a newer page, and may replace it.
export AWS_PROFILE=status-page

# s3://BUCKET/PREFIX puts both files below a prefix. If no controller answers, the old page stays, with the time of its data.
exec trimtab status-page push s3://status --server http://controller-1.example.com:8080,http://controller-2.example.com:8080

# yaml-language-server: $schema=../schema/scenario.schema.json
# What have seven years of releases brought: what does thirteen-regions.yaml look like with CockroachDB 2.1 instead of 25.4?
#
# Compare "steady payload" (--verbose): 2.1 sends more than ten times as many bytes. "components" shows why: nine tenths of them are
# high-water stamps, which 2.1 repeats in every message and 25.4 sends only when they change. "start-up" hardly differs, because
# joining is a matter of round trips in both.
# `npx gossipsim compare thirteen-regions-2-1 thirteen-regions` has all metrics side by side.

extends: thirteen-regions.yaml

name: thirteen-regions-2-1
description: What does the cold start of thirteen-regions look like with CockroachDB 2.1 instead of 25.4?

protocol:
  preset: cockroach-2.1

workload:
  - use: cockroach-2.1

# yaml-language-server: $schema=../../schema/scenario.schema.json
# Does the core still spread updates as quickly and cheaply as it did, with the oldest preset?
#
# `npm run gate` answers that.

extends: newest.yaml
name: gate-oldest
description: Does the core still spread updates as quickly and cheaply as it did, with the oldest preset?

protocol: { preset: cockroach-1.0 }

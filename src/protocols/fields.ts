// The fields that protocols add to the scenario format, beyond the options of their presets. They are apart from the registry, since a thread that
// simulates loads no schema library.

export { useField } from "./cockroach/scenario/background-schema.ts";
export { policyName } from "./cockroach/scenario/policy-schema.ts";
export { groupProtocolSchema, releaseSchema, version } from "./cockroach/scenario/schema.ts";

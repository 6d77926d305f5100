// The container runtime refuses a variable with a NUL byte, as in a password that was saved as
// UTF-16. The error of runc 1.1.5 quotes the value, and Kubernetes copies that
// error to the pod's status and to an event.

/** How Go prints a NUL byte, as JSON text. */
const QUOTED_NUL = String.raw`\\x00`;

/** Captures the variable in `... can't contain null(\x00): "REDIS_PASSWORD=K\x00q\x00"`. */
const QUOTED_VARIABLE = /"(\w+)=/;

/** Parses kubectl's JSON, without the values of variables that the runtime has quoted. */
export function parseWithoutQuotedValues<T>(json: string): T {
  return JSON.parse(json, json.includes(QUOTED_NUL) ? replaceMessage : undefined);
}

function replaceMessage(field: string, value: unknown): unknown {
  if (field !== 'message' || typeof value !== 'string') return value;
  if (!value.includes(String.raw`\x00`)) return value;
  const variable = QUOTED_VARIABLE.exec(value)?.[1];
  if (variable === undefined) return value;
  return `${variable} has a NUL byte, as from a file in UTF-16; save its Secret's value as UTF-8`;
}

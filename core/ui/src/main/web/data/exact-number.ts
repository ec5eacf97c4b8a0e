/** A JSON number that a JavaScript number would round or spell differently. */
export class ExactNumber {
  constructor(readonly text: string) {}

  valueOf(): number {
    return Number(this.text);
  }

  /** A browser without JSON.rawJSON sends the nearest JavaScript number. */
  toJSON(): unknown {
    return (JSON as { rawJSON?: (text: string) => unknown }).rawJSON?.(this.text) ?? this.valueOf();
  }
}

const keepLargeInteger = (_: string, value: unknown, { source = '' }: { source?: string } = {}) =>
  /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? new ExactNumber(source) : value;

/** Parses a response. The integers in its `definition` keep all digits, because an edit sends them back. */
export function parseResponse(text: string): unknown {
  const body = JSON.parse(text);
  return body?.definition && /\d{16}/.test(text) ? { ...body, definition: JSON.parse(text, keepLargeInteger).definition } : body;
}

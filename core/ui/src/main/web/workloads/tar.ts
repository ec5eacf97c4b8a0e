/** Packs the files of a directory that the user has chosen. The archive refers to the files, so they are not read into memory. */

const BLOCK = 512;
const NAME_BYTES_MAX = 100;
/** Git's data is large, and .env holds secrets. */
const LEFT_OUT = /(^|\/)(\.git|\.env(\.[^/]*)?)(\/|$)/;

const encoder = new TextEncoder();

/** A header of POSIX's format ustar. All files have the time 0, so that the same files make the same archive. */
function header(name: string, size: number, type: string, mode: string) {
  const block = new Uint8Array(BLOCK);
  const write = (offset: number, text: string) => block.set(encoder.encode(text).subarray(0, NAME_BYTES_MAX), offset);
  write(0, name);
  write(100, `0000${mode}\0${'0000000\0'.repeat(2)}${size.toString(8).padStart(11, '0')}\0${'0'.repeat(11)}\0${' '.repeat(8)}${type}`);
  write(257, 'ustar\x0000');
  write(148, `${block.reduce((sum, byte) => sum + byte, 0).toString(8).padStart(6, '0')}\0`);
  return block;
}

const entry = (name: string, content: Blob, type = '0', mode = '644'): BlobPart[] => [header(name, content.size, type, mode), content, new Uint8Array((BLOCK - (content.size % BLOCK)) % BLOCK)];

/** A pax record for a name that the header cannot hold. Its length includes the digits of the length. */
function longName(name: string): BlobPart[] {
  if (name.length <= NAME_BYTES_MAX && /^[ -~]*$/.test(name)) return [];
  const record = ` path=${name}\n`;
  const { length } = encoder.encode(record);
  return entry('PaxHeader', new Blob([String(length + String(length + String(length).length).length), record]), 'x');
}

/** Browsers report no permissions, so a file is executable if it starts with "#!". */
export async function packDirectory(files: File[]): Promise<Blob> {
  const named = files.map((file) => ({ file, name: file.webkitRelativePath.replace(/^[^/]*\//, '') })).filter(({ name }) => !LEFT_OUT.test(name));
  const parts: BlobPart[] = [];
  for (const { file, name } of named.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    parts.push(...longName(name), ...entry(name, file, '0', (await file.slice(0, 2).text()) === '#!' ? '755' : '644'));
  }
  return new Blob([...parts, new Uint8Array(2 * BLOCK)]);
}

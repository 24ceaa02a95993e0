/** The limits on an archive, which nobody has checked before it is dropped here. */
import { RpcError } from "../../../base/net/rpc.ts";

/** Far above any archive of designs, and the plan of that many still fits one request. */
const MAX_ENTRIES = 50_000;
/** Also ends the walk through a folder that contains itself. */
const MAX_DEPTH = 32;
/** More would take a browser minutes to read. */
const MAX_UNPACKED_BYTES = 2 * 1024 ** 3;

/** The whole archive is refused. The message is a sentence for the user. */
export class Refusal extends Error {}

/** One file cannot be read, and the others still come. The message is a sentence for the user. */
export class Unreadable extends Error {}

/** Counts what an archive holds, including what is inside its Word files. Throws a `Refusal` past a limit. */
export class Allowance {
  #entries = 0;
  #bytes = 0;

  /** Counts one more entry of this unpacked size. */
  addEntry(bytes: number): void {
    this.#entries += 1;
    if (this.#entries > MAX_ENTRIES) throw new Refusal("This archive has more than 50,000 files. Choose only the folder with the designs.");
    this.addBytes(bytes);
  }

  /** Counts bytes that are unpacked from an entry. */
  addBytes(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes > MAX_UNPACKED_BYTES) throw new Refusal("This archive is larger than 2 GB when unpacked. Import it in parts.");
  }
}

/** Throws a `Refusal` if a file lies in too many folders. */
export function checkDepth(path: string): void {
  const parts = path.split("/");
  if (parts.length - 1 <= MAX_DEPTH) return;
  throw new Refusal(
    `This archive has folders more than ${MAX_DEPTH} deep, in “${parts.slice(0, 3).join("/")}/…”. Take those out and try again.`,
  );
}

/** Returns why a file cannot be read. Throws a `Refusal` or a failed request again, because these end the reading. */
export function problemOf(error: unknown): string {
  if (error instanceof Refusal || error instanceof RpcError) throw error;
  return error instanceof Unreadable ? error.message : "This file cannot be read. It is damaged, or it changed after you chose it.";
}

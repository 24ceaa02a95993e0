/**
 * The browser's passkey API. The server sends the `publicKey` options and reads the credential, both in their standard JSON form.
 *
 * The browser's own converters are not used. Safari has them only from 18.4 (MDN's compatibility data), and the methods of a credential
 * from a password manager can throw "Illegal invocation" (github.com/dotnet/aspnetcore/issues/62916). So only its fields are read.
 */

let pending: AbortController | undefined;

/** Creates a passkey or signs with one. Rejects if the user cancels or the browser refuses. */
export async function askForPasskey(options: string, creates: boolean): Promise<string> {
  // A browser handles one request at a time.
  pending?.abort();
  pending = new AbortController();
  const { signal } = pending;
  const credential = (await (creates
    ? navigator.credentials.create({ publicKey: creationOptions(options), signal })
    : navigator.credentials.get({ publicKey: requestOptions(options), signal }))) as PublicKeyCredential | null;
  if (!credential) throw new Error("The browser returned no passkey.");
  const { id, rawId, type } = credential;
  const response = credential.response as AuthenticatorAttestationResponse & AuthenticatorAssertionResponse;
  const proof = creates
    ? { attestationObject: encode(response.attestationObject) }
    : {
        authenticatorData: encode(response.authenticatorData),
        signature: encode(response.signature),
        userHandle: response.userHandle ? encode(response.userHandle) : null,
      };
  return JSON.stringify({ id, rawId: encode(rawId), type, response: { clientDataJSON: encode(response.clientDataJSON), ...proof } });
}

function creationOptions(json: string): PublicKeyCredentialCreationOptions {
  const options = JSON.parse(json) as PublicKeyCredentialCreationOptionsJSON;
  const excludeCredentials = (options.excludeCredentials ?? []).map(withBinaryId);
  return { ...options, challenge: decode(options.challenge), user: withBinaryId(options.user), excludeCredentials } as PublicKeyCredentialCreationOptions;
}

function requestOptions(json: string): PublicKeyCredentialRequestOptions {
  const options = JSON.parse(json) as PublicKeyCredentialRequestOptionsJSON;
  const allowCredentials = (options.allowCredentials ?? []).map(withBinaryId);
  return { ...options, challenge: decode(options.challenge), allowCredentials } as PublicKeyCredentialRequestOptions;
}

function withBinaryId<T extends { id: string }>(item: T): Omit<T, "id"> & { id: ArrayBuffer } {
  return { ...item, id: decode(item.id) };
}

/** Reads base64url without padding. */
function decode(text: string): ArrayBuffer {
  return Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0)).buffer;
}

function encode(bytes: ArrayBuffer): string {
  return btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

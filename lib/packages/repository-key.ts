import { decodeText } from "../core/decode-text";
import { ConfigurationError } from "../core/errors";
import { SigningKey } from "../machine/machine-fragment";
import { Vendor } from "../machine/software/vendors";
import { checkValue } from "../settings/check-value";
import { readBinaryFile } from "../settings/user-file";
import { literal, text } from "../settings/value-types";
import { armor, isBinaryPublicKey } from "./binary-key";

const ARMORED_KEY = literal(
  text(
    /^-----BEGIN PGP PUBLIC KEY BLOCK-----$[^]*^-----END PGP PUBLIC KEY BLOCK-----$/m,
    "an ASCII-armored public key",
    "the output of `gpg --armor --export`, which starts with -----BEGIN PGP PUBLIC KEY BLOCK-----",
  ),
);

const KEY_URL = literal(text(/^https:\/\/[^\s/]+\/\S*$/, "an https URL", "https://mirror.example.com/key.asc"));

const FINGERPRINT = literal(
  text(/^ *([0-9A-Fa-f] *){40}$/, "40 hexadecimal digits each", "the fingerprint that `gpg --show-keys` prints"),
);

/** Options for a key that machines download. */
export interface RepositoryKeyOptions {
  /**
   * Fingerprints of the primary keys that can sign the repository, as printed by `gpg --show-keys`. Spaces are allowed.
   *
   * Machines trust only these keys and their subkeys. On a mismatch, the boot or update stops before it starts any service. They accept a
   * pinned key after its date, but not after its revocation.
   *
   * On Ubuntu before 22.04, CentOS, and RHEL, list every key in the key file. rpm keeps trusting earlier keys until you run `rpm -e
   * gpg-pubkey-ID`.
   *
   * @default - machines trust every key that the server sends
   */
  readonly fingerprints?: string[];
}

/**
 * The OpenPGP key that signs a package repository. Machines do not install packages if the signature of their repository is invalid.
 *
 * A key in the stack, or one with `fingerprints`, is pinned. Machines accept it even if it has expired.
 */
export class RepositoryKey {
  /**
   * A key as text. Machines need no other address than the repository's.
   *
   * @param armored the public key as ASCII-armored text, starting with `-----BEGIN PGP PUBLIC KEY BLOCK-----`
   */
  public static fromText(armored: string): RepositoryKey {
    armored = armored.replace(/^\uFEFF/, "");
    checkValue("RepositoryKey", { key: armored }, ARMORED_KEY);
    // apt does not find the key in text with Windows line breaks.
    const lines = armored.replace(/\r\n/g, "\n");
    return new RepositoryKey({ kind: "text", armored: lines.endsWith("\n") ? lines : `${lines}\n` });
  }

  /**
   * A key in a file on the computer that synthesizes the stack.
   *
   * @param path path of a file with the public key: binary (.gpg), or ASCII-armored in UTF-8, or in UTF-16 with a byte order mark
   */
  public static fromFile(path: string): RepositoryKey {
    const bytes = readBinaryFile("RepositoryKey", path);
    // Text around the key can have any encoding.
    const content = isBinaryPublicKey(bytes) ? armor(bytes) : decodeText(bytes);
    if (!ARMORED_KEY.accepts(content)) {
      // The file can be a secret key, so the error does not show it.
      throw new ConfigurationError("RepositoryKey", {
        what: `key must be a complete public OpenPGP key, binary or armored in UTF-8 or in UTF-16 with a byte order mark, but ${path} is something else`,
        fix: "use the output of `gpg --export`",
      });
    }
    return RepositoryKey.fromText(content);
  }

  /**
   * A key that every machine downloads when it boots.
   *
   * Machines download it again whenever their packages change. If that fails, a running machine keeps the old key. A pinned key comes through
   * the machines' `proxy`, and not through the proxy in `yum.conf`.
   *
   * @param url an https URL of the ASCII-armored public key
   * @param options the fingerprints that the key can have
   */
  public static fromUrl(url: string, options: RepositoryKeyOptions = {}): RepositoryKey {
    return new RepositoryKey(downloadedKey("RepositoryKey", url, options.fingerprints));
  }

  /**
   * A vendor's pinned key.
   * @internal
   */
  public static _of({ key, fingerprint }: Vendor): RepositoryKey {
    return RepositoryKey.fromUrl(key, { fingerprints: [fingerprint] });
  }

  private constructor(
    /** @internal */
    public readonly _key: SigningKey,
  ) {}
}

/**
 * Checks the address and the fingerprints of a key that machines download.
 *
 * @param prefix what precedes the names of the two properties in errors
 */
export function downloadedKey(path: string, url: string, pins: readonly string[] | undefined, prefix = ""): SigningKey {
  checkValue(path, { [`${prefix}url`]: url }, KEY_URL);
  if (pins?.length === 0) {
    throw new ConfigurationError(path, {
      what: `${prefix}fingerprints must not be empty`,
      fix: "add the fingerprint that `gpg --show-keys` prints",
    });
  }
  const fingerprints = pins?.map((fingerprint) => {
    checkValue(path, { [`${prefix}fingerprints`]: fingerprint }, FINGERPRINT);
    return fingerprint.replace(/ /g, "").toUpperCase();
  });
  return { kind: "url", url, fingerprints };
}

import { ConfigurationError } from "../core/errors";
import { readBinaryFile, readTextFile } from "../core/user-file";
import { SigningKey } from "../machine/machine-fragment";
import { checkValue } from "../settings/check-value";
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

/** The OpenPGP key that signs a package repository. Machines do not install packages if the signature of their repository is invalid. */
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
   * @param path path of a file with the public key: binary (.gpg), or ASCII-armored in UTF-8 or UTF-16
   */
  public static fromFile(path: string): RepositoryKey {
    const bytes = readBinaryFile("RepositoryKey", path);
    // Text around the key can have any encoding, so only UTF-16 is decoded strictly.
    const isUtf16 = bytes.includes(Buffer.from("BEGIN PGP", "utf16le"));
    const content = isBinaryPublicKey(bytes)
      ? armor(bytes)
      : isUtf16
        ? readTextFile("RepositoryKey", path)
        : new TextDecoder().decode(bytes);
    if (!ARMORED_KEY.accepts(content)) {
      // The file can be a secret key, so the error does not show it.
      throw new ConfigurationError("RepositoryKey", {
        what: `key must be a complete public OpenPGP key, armored or binary, but ${path} is something else`,
        fix: "use the output of `gpg --export`",
      });
    }
    return RepositoryKey.fromText(content);
  }

  /**
   * A key that every machine downloads when it boots. Machines trust the host because of its certificate.
   *
   * @param url an https URL of the ASCII-armored public key
   */
  public static fromUrl(url: string): RepositoryKey {
    checkValue("RepositoryKey", { url }, KEY_URL);
    return new RepositoryKey({ kind: "url", url });
  }

  private constructor(
    /** @internal */
    public readonly _key: SigningKey,
  ) {}
}

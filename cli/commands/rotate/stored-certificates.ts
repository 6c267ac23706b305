import { createPrivateKey, KeyObject, X509Certificate } from "node:crypto";
import type { GeneratedSecret } from "../../../lib/contracts/secrets/secret-list";
import { Failure } from "../../failure";
import {
  certificatesIn,
  checkAuthority,
  faultOf,
  isGeneratedAuthority,
  isSignedBy,
  KeyPair,
  newAuthority,
  newCertificate,
  newKey,
} from "../../secrets/certificates";
import { keyName, parameterNames, Secrets } from "../../secrets/generated";
import { ParameterStore } from "../../secrets/parameter-store";
import { mapConcurrently } from "../../subprocess/subprocess";
import { shortList } from "../../terminal/formats";

export type Store = Pick<ParameterStore, "read" | "write" | "remove">;

type Recipe = Extract<GeneratedSecret, { kind: "certificate" }>;

/** The limit of a standard parameter. */
const MAX_BYTES = 4096;

/** Systems Manager accepts three writes per second. */
const CONCURRENCY = 3;

/**
 * The CA and the certificates of a hardened cluster. The parameters are also the record of a new CA's progress:
 *
 * 1. `authority-next` and its key exist.
 * 2. `authority` has both certificates, the old one first. `authority-key` is still the old key.
 * 3. `authority` and its key are the new ones.
 * 4. `authority-next` and its key are deleted.
 */
export class StoredCertificates {
  public static async read(store: Store, secrets: Secrets, authority: string): Promise<StoredCertificates> {
    const next = `${authority}-next`;
    const names = parameterNames(secrets);
    const values = await store.read([...names, next, keyName(next, "authority")]);
    const missing = names.filter((name) => !values.has(name) && name !== keyName(authority, "authority"));
    if (missing.length > 0) {
      throw new Failure(`missing parameters: ${shortList(missing)}`, "run the command create-secrets first");
    }
    return new StoredCertificates(store, secrets, values, authority, next);
  }

  private constructor(
    private readonly store: Store,
    private readonly secrets: Secrets,
    private readonly values: Map<string, string>,
    public readonly authority: string,
    private readonly next: string,
  ) {}

  /** Names of the certificates. */
  public get all(): string[] {
    return [...this.secrets].filter(([, { kind }]) => kind === "certificate").map(([name]) => name);
  }

  /** Certificates that expire within a year, or that machines could not use. */
  public get due(): string[] {
    return this.all.filter((name) => {
      const pair = { certificate: this.value(name), key: this.value(keyName(name, "certificate")) };
      return faultOf(pair, this.recipe(name).names, this.value(this.authority)) !== undefined;
    });
  }

  public get authorityExpires(): Date {
    return new Date(new X509Certificate(this.value(this.authority)).validTo);
  }

  public get hasExpired(): boolean {
    return Number(this.authorityExpires) < Date.now();
  }

  /** Whether the change to a new CA has begun, and is not complete. */
  public get isChanging(): boolean {
    const [next] = certificatesIn(this.values.get(this.next) ?? "");
    return certificatesIn(this.value(this.authority)).includes(next);
  }

  public get trustsBoth(): boolean {
    return this.isChanging && certificatesIn(this.value(this.authority)).length > 1;
  }

  /** Certificates that the new CA has not signed yet. */
  public get old(): string[] {
    return this.all.filter((name) => !isSignedBy(this.value(name), this.value(this.next)));
  }

  /** Throws an error if `begin()` could not complete. */
  public checkNext(): void {
    const current = this.value(this.authority);
    const nextKey = keyName(this.next, "authority");
    if (!this.values.has(this.next)) {
      if (!isGeneratedAuthority(current)) {
        throw new Failure(`${this.authority} is your own CA`, `store the new one as ${this.next} and ${nextKey}`);
      }
      return;
    }
    checkOwnAuthority(this.pair(this.next), this.next, nextKey);
    const bytes = Buffer.byteLength(this.bundle());
    if (bytes > MAX_BYTES) {
      throw new Failure(
        `${this.authority} must have room for both CAs in ${MAX_BYTES} bytes, got ${bytes}`,
        "use a CA with a shorter key or fewer extensions",
      );
    }
  }

  /** Adds a new CA to the trusted ones. */
  public async begin(): Promise<void> {
    const key = keyName(this.next, "authority");
    if (!this.values.has(this.next)) {
      await this.write(key, this.values.get(key) ?? (await newKey()));
      await this.write(this.next, await newAuthority(this.value(key)));
    }
    await this.write(this.authority, this.bundle());
  }

  /** Renews certificates with the CA that signed them. */
  public async renew(names: readonly string[], withNewKeys: boolean): Promise<void> {
    const signer = (name: string) =>
      this.isChanging && (!this.trustsBoth || isSignedBy(this.value(name), this.value(this.next))) ? this.next : this.authority;
    await mapConcurrently(names, (name) => this.sign(name, signer(name), withNewKeys), CONCURRENCY);
  }

  /** Replaces certificates with certificates of the new CA. All of their clients must already trust that CA. */
  public async move(names: readonly string[]): Promise<void> {
    await mapConcurrently(names, (name) => this.sign(name, this.next, true), CONCURRENCY);
  }

  /** Removes the old CA and its key. */
  public async dropOld(): Promise<void> {
    const { certificate, key } = this.pair(this.next);
    await this.write(this.authority, certificate);
    await this.write(keyName(this.authority, "authority"), key);
  }

  public async finish(): Promise<void> {
    await this.store.remove([this.next, keyName(this.next, "authority")]);
    this.values.delete(this.next);
  }

  private async sign(name: string, authority: string, withNewKey: boolean): Promise<void> {
    const { names } = this.recipe(name);
    const keyParameter = keyName(name, "certificate");
    // The instances of a framework share a certificate, and forward requests only to a leader with the same key.
    const key = withNewKey && !names[0].startsWith("*") ? await newKey() : this.value(keyParameter);
    const certificate = await newCertificate(key, names, this.pair(authority));
    await this.write(keyParameter, key, name);
    await this.write(name, certificate, name);
  }

  /** The certificates of the old and the new CA, as one PEM text. */
  private bundle(): string {
    return `${[...new Set([this.authority, this.next].flatMap((name) => certificatesIn(this.value(name))))].join("\n")}\n`;
  }

  private pair(authority: string): KeyPair {
    return { certificate: this.value(authority), key: this.value(keyName(authority, "authority")) };
  }

  private recipe(name: string): Recipe {
    return this.secrets.get(name) as Recipe;
  }

  private value(name: string): string {
    const value = this.values.get(name);
    if (value === undefined) {
      throw new Failure(`${name} does not exist`, "store this parameter");
    }
    return value;
  }

  /** @param encryptedLike the parameter whose KMS key encrypts this one */
  private async write(name: string, value: string, encryptedLike = this.authority): Promise<void> {
    if (this.values.get(name) !== value) {
      await this.store.write(name, value, this.values.has(name), this.secrets.get(encryptedLike)?.kmsKeyArn);
      this.values.set(name, value);
    }
  }
}

/** Throws an error that names the parameter and its fault. */
function checkOwnAuthority({ certificate, key }: KeyPair, name: string, nameOfKey: string): void {
  const { length: count } = certificatesIn(certificate);
  if (count !== 1) {
    throw new Failure(`${name} must contain one certificate in PEM format, got ${count}`, "store only the CA's own certificate");
  }
  try {
    checkAuthority(certificate);
  } catch {
    throw new Failure(`${name} is no self-signed CA certificate, or has expired`, "store a valid root certificate");
  }
  let privateKey: KeyObject;
  try {
    privateKey = createPrivateKey(key);
  } catch {
    throw new Failure(`${nameOfKey} is no unencrypted private key in PEM format`, "store the output of `openssl pkey -in KEY`");
  }
  if (!new X509Certificate(certificate).checkPrivateKey(privateKey)) {
    throw new Failure(`${nameOfKey} does not belong to the certificate in ${name}`, "store its unencrypted key");
  }
}

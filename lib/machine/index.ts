export * from "./operating-system";
export { Secret, SecretFileProps, SecretParameterProps, SecretsManagerSecretProps } from "./secrets/secret";

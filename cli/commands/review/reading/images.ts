import { Value, Versions } from "./values";

/** The field of an application, a pod, or a job. */
const IMAGE_FIELD = /^(container\.docker\.image|containers\[\d+\]\.image\.id|docker\.image|ucr\.image\.id)$/;

/** The tag and the digest, if any. A registry's port is none, because a slash follows it. */
const VERSION = /(:\w[\w.-]*)?(@\w+:[\da-f]+)?$/;

/** @param key the value that has the field. That of a group is the ID of an application */
export function isImage(key: string, field: string): boolean {
  return IMAGE_FIELD.test(key.startsWith("/") ? field.slice(key.length + 1) : field);
}

const repositoryOf = ({ text }: Value) => text.replace(VERSION, "");

/** Both versions of an image as text that can be printed. Only a repository that can come from a different stack is hidden. */
export function printableImages({ before, after }: Versions): Versions {
  const local = [before, after].filter(({ exists, isForeign }) => exists && !isForeign).map(repositoryOf);
  const shown = (image: Value) => {
    const repository = repositoryOf(image);
    return image.exists && !local.includes(repository) ? `(hidden)${image.text.slice(repository.length)}` : image.raw;
  };
  return { before: new Value(shown(before)), after: new Value(shown(after)) };
}

export function hasSameRepository({ before, after }: Versions): boolean {
  return repositoryOf(before) === repositoryOf(after);
}

"use strict";
// Formatting that all generators share.

const WIDTH = 125;

/** An import statement, formatted as Prettier would: on one line if it fits. */
function importOf(names, from) {
  const line = `import { ${names.join(", ")} } from "${from}";`;
  return line.length <= WIDTH + 5 ? line : `import {\n${names.map((name) => `  ${name},\n`).join("")}} from "${from}";`;
}

function withHeader(directives, body) {
  const long = body.split("\n").length > 390 ? "/* eslint-disable max-lines */\n" : "";
  return `// Generated from catalogue.json by npm run generate: change that, not this.\n${long}${directives}${body}`;
}

/** Builds a doc comment from paragraphs. Tags come last, without blank lines between them. */
function comment(indent, paragraphs) {
  const lines = paragraphs.flatMap((paragraph, i) => {
    const gap = i > 0 && !(paragraph.startsWith("@") && paragraphs[i - 1].startsWith("@")) ? [""] : [];
    return [...gap, ...wrap(paragraph, WIDTH - indent.length)];
  });
  if (lines.length === 1) {
    return `${indent}/** ${lines[0]} */\n`;
  }
  return `${indent}/**\n${lines.map((line) => `${indent} * ${line}`.trimEnd()).join("\n")}\n${indent} */\n`;
}

function wrap(text, width) {
  const lines = [];
  for (const word of text.split(" ")) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > width) {
      lines.push(word);
    } else {
      lines[lines.length - 1] = `${last} ${word}`;
    }
  }
  return lines;
}

function sentence(words) {
  return `${words[0].toUpperCase()}${words.slice(1)}.`;
}

/** Spells out a version range: `>=1.5.14 <1.6.0 || >=1.6.590` becomes "in Marathon 1.5 since 1.5.14, and since 1.6.590". */
function rangeWords(name, range) {
  const clauses = range.split(" || ").map((clause, i) => {
    const program = i === 0 ? `${name} ` : "";
    const [, since] = />=(\S+)/.exec(clause) ?? [];
    const [, end] = /<(\d\S+)/.exec(clause) ?? [];
    const [major, minor] = (since ?? "0.0").split(".");
    if (end === `${major}.${Number(minor) + 1}.0`) {
      return `in ${program}${major}.${minor}${since.endsWith(".0") ? "" : ` since ${since}`}`;
    }
    const last = end === undefined ? [] : [`removed in ${since === undefined ? program : ""}${end}`];
    return [...(since === undefined ? [] : [`since ${program}${since}`]), ...last].join(", ");
  });
  return clauses.join(", and ");
}

function code(text) {
  return `\`${text}\``;
}

module.exports = { code, comment, importOf, rangeWords, sentence, withHeader };

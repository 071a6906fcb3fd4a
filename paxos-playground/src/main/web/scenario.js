// Scenarios as text, in the format of docs/scenarios.md, and as links.
"use strict";

const Scenario = {
  /**
   * Splits a text into a title, an introduction, and steps with one directive each. A comment
   * becomes the note of the step below it.
   */
  parse(text) {
    const scenario = { title: "", intro: [], steps: [] };
    const blocks = text.trim().split(/\n\s*\n/);
    let note = "";
    blocks.forEach((block, index) => {
      const lines = block.split("\n");
      const comments = lines.filter((line) => line.startsWith("#"));
      const paragraphs = comments.map((line) => line.slice(1).trim()).join("\n").split(/\n\n+/);
      const directives = lines.filter((line) => !line.startsWith("#"));
      const end = directives.indexOf("----");
      if (index === 0 && end < 0) {
        scenario.title = paragraphs[0].replace(/\n/g, " ");
        scenario.intro = paragraphs.slice(1).map((it) => it.replace(/\n/g, " "));
        return;
      }
      note = comments.length > 0 ? paragraphs.join(" ").replace(/\n/g, " ") : note;
      for (const line of directives.slice(0, end < 0 ? directives.length : end)) {
        scenario.steps.push({ line, note });
        note = "";
      }
    });
    return scenario;
  },

  /** Returns the text of a run, with the output of each step, as the build's tests read it. */
  format(title, steps, results) {
    const parts = title ? [Scenario.comment(title)] : [];
    steps.forEach((step, index) => {
      const result = results[index];
      if (!result) {
        return;
      }
      const note = step.note ? Scenario.comment(step.note) + "\n" : "";
      parts.push(note + [step.line, "----", ...result.output].join("\n"));
    });
    return parts.join("\n\n") + "\n";
  },

  comment(text) {
    const lines = ["#"];
    for (const word of text.split(/\s+/)) {
      if (lines[lines.length - 1].length + word.length > 98) {
        lines.push("#");
      }
      lines[lines.length - 1] += " " + word;
    }
    return lines.join("\n");
  },

  /** Returns the part of a link that holds these directives. */
  toHash(steps) {
    const words = (line) => line.split(/\s+/).map(encodeURIComponent).join("+");
    return "#run=" + steps.map((step) => words(step.line)).join(";");
  },

  /** Returns the scenario of a link, or null if the link holds none. */
  fromHash(hash) {
    if (!hash.startsWith("#run=")) {
      return null;
    }
    // Unlike decodeURIComponent, URLSearchParams accepts an escape sequence that was truncated.
    const decode = (text) => new URLSearchParams("line=" + text).get("line");
    const lines = hash.slice(5).split("&")[0].split(";").map(decode).map(Scenario.normalize).filter(Boolean);
    return lines.length === 0 ? null : { title: "A run from a link", intro: [], steps: lines.map((line) => ({ line, note: "" })) };
  },

  normalize(line) {
    return line.trim().replace(/\s+/g, " ");
  },
};

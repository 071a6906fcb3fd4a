// Scenarios as text, in the format of docs/contribute/scenarios.md, and as links.
"use strict";

const Scenario = {
  /**
   * Splits a text into a title, an introduction, and steps with one directive each. A comment
   * becomes the note of the step below it, unless it is one of the options "show:" and "highlight:".
   */
  parse(text) {
    const scenario = { title: "", intro: [], steps: [], isValuesOnly: false };
    const blocks = text.split(/\r*\n|\r/).map(Scenario.normalize).join("\n").trim().split(/\n\n+/);
    let note = "";
    blocks.forEach((block, index) => {
      const lines = block.split("\n").filter(Boolean);
      const comments = lines.filter((line) => line.startsWith("#")).map((line) => line.slice(1).trim());
      const option = (name) => comments.find((line) => line.startsWith(name + ": "))?.slice(name.length + 2);
      const paragraphs = comments.filter((line) => !/^(show|highlight): /.test(line)).join("\n").trim()
        .split(/\n\n+/).map((it) => it.replace(/\n/g, " "));
      const directives = lines.filter((line) => !line.startsWith("#"));
      const end = directives.indexOf("----");
      if (index === 0 && directives.length === 0) {
        [scenario.title, ...scenario.intro] = paragraphs;
        scenario.isValuesOnly = option("show") === "values only";
        return;
      }
      note = comments.length > 0 ? paragraphs.join(" ") : note;
      for (const line of directives.slice(0, end < 0 ? directives.length : end)) {
        scenario.steps.push({ line, note, highlight: option("highlight") });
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

  /** Returns a line with single spaces. To JavaScript a byte order mark is white space too. */
  normalize(line) {
    return line.trim().replace(/\s+/g, " ");
  },
};

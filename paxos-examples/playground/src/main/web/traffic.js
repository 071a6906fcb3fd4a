// Decides which messages a step shows, and which of them its text is about.
"use strict";

const Traffic = {
  /**
   * Returns the messages to draw for the shown step. Each has a "fate": "flying", or "arrived" or
   * "lost" if it is drawn only because the text is about it. A flying one has its "index" in the view.
   */
  of(run, isValuesOnly) {
    const view = run.shown;
    const step = run.steps[run.at - 1];
    const all = Traffic.all(view, step?.line.startsWith("cluster") ? Run.NOTHING : run.before);
    const isShown = (message) => !isValuesOnly || !Traffic.isRoutine(message, view);
    const shown = all.filter(isShown);
    const named = () => [shown, all].map((among) => Traffic.named(among, step.highlight)).find((it) => it.length > 0);
    const about = new Set(step?.highlight ? named() : Traffic.caused(shown, step, view));
    const isFirstCopy = (message) => all.find((it) => it.key === message.key && it.fate === message.fate) === message;
    return all
      .filter((message) => about.has(message) || (message.fate === "flying" && isShown(message)))
      .filter((message) => (message.fate === "flying" && !isValuesOnly) || isFirstCopy(message))
      .map((message) => ({ ...message, isAbout: about.has(message) }));
  },

  /** Returns the messages that are in flight after a step, and those that have arrived or were lost in it. */
  all(view, before) {
    const keyed = (message) => ({ ...message, key: `${message.from}->${message.to} ${message.kind} ${message.text}` });
    const printed = view.output.map((line) => /^(\d+)->(\d+) +(\w+) +(.*?)(?: {2}\((\w+)\))?$/.exec(line)).filter(Boolean)
      .map(([, from, to, kind, text, outcome]) => keyed({ from: Number(from), to: Number(to), kind, text, outcome }));
    const keys = (messages) => new Set(messages.map((message) => message.key));
    const lost = printed.filter((message) => message.outcome === "lost");
    const sent = keys(printed.filter((message) => message.outcome !== "lost"));
    const flying = view.messages.map(keyed);
    const notArrived = keys([...flying, ...lost]);
    return [
      ...flying.map((message, index) => ({ ...message, index, fate: "flying", isNew: sent.has(message.key) })),
      ...lost.map((message) => ({ ...message, fate: "lost", isNew: true })),
      ...[...before.messages.map(keyed), ...printed].filter((message) => !notArrived.has(message.key))
        .map((message) => ({ ...message, fate: "arrived", isNew: false })),
    ];
  },

  /** Returns the messages that have all words of one of the patterns, such as "1->3 Accept, ->2 Nack". */
  named(messages, patterns) {
    const has = (message, word) => word === "->" + message.to || message.key.split(" ").includes(word);
    return messages.filter((message) => patterns.split(",").some((it) => it.trim().split(" ").every((word) => has(message, word))));
  },

  /** Returns what a step has sent or, failing that, delivered. A step that runs a whole exchange is about no message. */
  caused(messages, step, view) {
    if (!step || /^(stabilize|elect|show)/.test(step.line)) {
      return [];
    }
    const sent = messages.filter((message) => message.isNew);
    const arrived = messages.filter((message) => message.fate === "arrived");
    const notable = (among) => among.filter((message) => !Traffic.isRoutine(message, view));
    return [notable(sent), notable(arrived), sent, arrived].find((among) => among.length > 0) || [];
  },

  /** Returns whether a message is a heartbeat, an announcement, or about a no-op. */
  isRoutine(message, view) {
    if (message.kind !== "Accept" && message.kind !== "Accepted") {
      return message.kind.startsWith("Heartbeat") || message.kind === "Chosen";
    }
    return message.text.includes("[noop]") || view.nodes.some((node) => node.entries.some((entry) =>
      entry.decree === "[noop]" && message.text === `ballot=${entry.ballot} slot=${entry.slot}`));
  },
};

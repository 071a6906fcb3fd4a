// One run: its steps, the state after each, and the position of the visitor.
"use strict";

/** The protocol: begin() and perform(directive). */
const paxos = exports;

class Run {
  constructor(scenario) {
    this.title = scenario.title;
    this.intro = scenario.intro;
    this.isValuesOnly = Boolean(scenario.isValuesOnly);
    this.steps = scenario.steps.slice();
    this.results = [];
    this.at = 0; // the number of steps that are shown as done
    paxos.begin();
  }

  /** Returns the result of the latest step that is shown, or an empty cluster. */
  get shown() {
    return this.at === 0 ? Run.NOTHING : this.results[this.at - 1];
  }

  get before() {
    return this.at < 2 ? Run.NOTHING : this.results[this.at - 2];
  }

  get isAtEnd() {
    return this.at === this.steps.length;
  }

  /** Returns the invariant that the shown step violates, with details, or undefined. */
  get violation() {
    return this.shown.output.find((line) => line.startsWith("violated "))?.slice("violated ".length);
  }

  /** Computes the next step without showing it, while the visitor reads. Returns an error message, or null. */
  prepareNext() {
    if (!this.isAtEnd && this.at === this.results.length) {
      const result = Run.execute(this.steps[this.at].line);
      if (result.error) {
        this.replay(); // a directive can change the cluster before it fails
        return result.error;
      }
      this.results.push(result);
    }
    return null;
  }

  /** Moves forward. Returns an error message, or null. */
  next() {
    const error = this.prepareNext();
    if (!error && !this.isAtEnd) {
      this.at++;
    }
    return error;
  }

  /** Moves to the position, or up to the first step that fails. Returns an error message, or null. */
  goTo(position) {
    const target = Math.min(position, this.steps.length);
    this.at = Math.min(this.at, target);
    let error = null;
    while (this.at < target && !error) {
      error = this.next();
    }
    return error;
  }

  /** Rebuilds the cluster from the steps that are shown as done. */
  replay() {
    this.results.length = this.at;
    paxos.begin();
    this.steps.slice(0, this.at).forEach((step) => paxos.perform(step.line));
  }

  /** Returns the result of a directive, or an object with the member "error". */
  static execute(line) {
    const ticks = /^(?:tick \S+ |stabilize .*ticks=)(\S+)/.exec(line);
    if (ticks && Number(ticks[1]) > Run.MAX_TICKS) {
      return { error: `this page runs at most ${Run.MAX_TICKS} ticks in one step` };
    }
    try {
      return JSON.parse(paxos.perform(line));
    } catch (e) {
      console.error(e);
      return { error: `"${line}" failed unexpectedly; check its arguments` };
    }
  }

  /** Replaces everything after the shown step by this directive. Returns an error, or null. */
  perform(line) {
    if (this.at < this.results.length) {
      this.replay();
    }
    const rest = this.steps.slice(this.at);
    this.steps.length = this.at;
    this.steps.push({ line, note: "" });
    const error = this.next();
    if (error) {
      this.steps.splice(this.at, 1, ...rest);
    }
    return error;
  }
}

Run.MAX_TICKS = 1000; // the page does not respond while a step runs
Run.NOTHING = { output: [], nodes: [], messages: [], members: [], quorums: [], cuts: [] };

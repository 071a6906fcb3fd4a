// Follows the requests of the client through a run.
"use strict";

const Client = {
  /** Returns the requests up to the shown step, each with its "text", its "node" and its "state". */
  requests(run) {
    let requests = [];
    run.steps.slice(0, run.at).forEach((step, index) => {
      const view = run.results[index];
      requests = step.line.startsWith("cluster") ? [] : [...requests, ...Client.madeBy(step.line, run.results[index - 1])];
      requests.filter((it) => it.state === "waiting").forEach((it) => { it.state = Client.state(it, view); });
    });
    return requests;
  },

  madeBy(line, before) {
    const [directive, id, ...words] = line.replace(/ (within|filled) \S+/g, "").split(" ");
    const request = { node: Number(id), state: "waiting" };
    if (directive === "change") {
      const node = Number(/ (\d+)(?: |$)/.exec(line)[1]);
      return [{ ...request, node, text: "voters " + /voters=(\S+)/.exec(line)[1], epoch: before.members.find((it) => it.id === node).epoch }];
    }
    return directive === "propose" ? words.map((text) => ({ ...request, text })) : [];
  },

  /** Returns what the step of this view has told a waiting client. */
  state(request, view) {
    const events = view.output.filter((line) => line.startsWith(request.node + " ")).map((line) => line.replace(/^\d+ +/, ""));
    if (view.nodes.find((node) => node.id === request.node).role === "down") {
      return "unsure";
    }
    if (request.epoch !== undefined) {
      const member = view.members.find((it) => it.id === request.node);
      const isRefused = events.some((line) => line.startsWith("membership change refused"));
      return isRefused ? "refused" : member.epoch > request.epoch && member.isSettled ? "done" : "waiting";
    }
    const answer = events.find((line) => /^(chosen|rejected|unknown) /.test(line)
        && /\[(.*)\]/.exec(line)[1].split(" ").includes(request.text));
    return { chosen: "done", rejected: "refused", unknown: "unsure" }[answer?.split(" ")[0]] || "waiting";
  },
};

// A cluster that runs by itself. It keeps no history, so it can run for any time.
"use strict";

const Free = {
  tickMillis: 250, // at normal speed
  deadlineTicks: 240,
  maxWaiting: 20,
  isOpen: false,
  frame: null,

  get isPlaying() {
    return Free.frame !== null;
  },

  get speed() {
    return 2 ** at("speed").value;
  },

  /** Shows a new cluster in place of the lessons, or the lessons again. */
  setOpen(isOpen) {
    Free.isOpen = isOpen;
    at("free-run").hidden = !isOpen;
    at("steps").hidden = isOpen;
    at("lessons").hidden = isOpen;
    setText("mode", isOpen ? "Back to the lessons" : "Let it run freely");
    if (isOpen) {
      Free.begin();
    } else {
      at("mode").href = "#free";
      Free.setPlaying(false);
      ["free-stage", "packets", "free-slots"].forEach((id) => at(id).replaceChildren());
    }
  },

  begin() {
    paxos.beginFree();
    Object.assign(Free, { selected: "", requests: [], proposed: 0, phase: 0, scales: {}, tabled: Run.NOTHING, hasFailed: false });
    setText("free-error", "");
    Free.showSpeed();
    Free.take(() => paxos.advanceFree(0));
    Free.setPlaying(!matchMedia("(prefers-reduced-motion: reduce)").matches);
  },

  setPlaying(isPlaying) {
    cancelAnimationFrame(Free.frame);
    let last = null;
    const onFrame = (now) => {
      Free.frame = requestAnimationFrame(onFrame);
      Free.pass(Math.min(now - (last ?? now), 250)); // a hidden tab gets no frames, and must not make up for them
      last = now;
    };
    Free.frame = isPlaying && !Free.hasFailed ? requestAnimationFrame(onFrame) : null;
    setText("free-play", Free.isPlaying ? "Pause" : "Play");
  },

  showSpeed() {
    const text = Free.speed < 1 ? `1/${1 / Free.speed}×` : Free.speed + "×";
    setText("speed-text", text);
    at("speed").setAttribute("aria-valuetext", text);
  },

  /** Lets the visitor's time pass. Between two ticks, the style sheet moves messages and timers by the phase. */
  pass(millis) {
    const passed = Free.phase + (millis * Free.speed) / Free.tickMillis;
    Free.phase = passed % 1;
    if (passed >= 1) {
      Free.take(() => paxos.advanceFree(Math.floor(passed)));
    }
    at("free-scene").style.setProperty("--phase", Free.phase);
  },

  /** Calls the protocol, and draws the state that it returns. */
  take(call) {
    if (Free.hasFailed) {
      return;
    }
    try {
      Free.state = JSON.parse(call());
    } catch (e) {
      console.error(e);
      Free.hasFailed = true;
      Free.setPlaying(false);
      setText("free-error", `The cluster has stopped: ${e.message}. Please report this, and choose “Start again”.`);
      return;
    }
    Free.waiting().forEach((it) => { it.state = Client.state(it, Free.state.view); });
    Free.requests = Free.requests.filter((it, index) => it.state === "waiting" || index >= Free.requests.length - 3);
    Free.draw();
  },

  waiting() {
    return Free.requests.filter((it) => it.state === "waiting");
  },

  perform(line) {
    if (!Free.hasFailed) {
      setText("free-error", "");
      Free.take(() => paxos.performFree(line));
    }
  },

  /** Proposes at the selected node, or else at the leader or any node that is up. */
  propose() {
    const node = Free.selectedNode() || Free.leader() || Free.state.view.nodes.find((it) => it.role !== "down");
    if (!node || node.role === "down") {
      setText("free-error", `${node ? `Node ${node.id} has` : "All nodes have"} crashed. Restart ${node ? "it" : "one"} first.`);
    } else if (Free.waiting().length >= Free.maxWaiting) {
      setText("free-error", `${Free.maxWaiting} requests are waiting. Let the cluster run until one is answered or times out.`);
    } else {
      const text = Values.nth(Free.proposed++);
      Free.requests.push({ node: node.id, text, state: "waiting" });
      Free.perform(`propose ${node.id} ${text} within ${Free.deadlineTicks}`);
    }
  },

  select(what) {
    Free.selected = Free.selected === what ? "" : what;
    Free.draw();
    if (Free.selected) {
      at("free-actions").querySelector("button").focus();
      at("free-actions").scrollIntoView({ block: "nearest" });
    } else {
      at("free-stage").querySelector(`[data-node="${what.split(" ")[1]}"]`).focus();
    }
  },

  selectedNode() {
    return Free.state.view.nodes.find((node) => Free.selected === "node " + node.id);
  },

  leader() {
    return Free.state.view.nodes.find((node) => Stage.role(Free.state.view, node) === "leader");
  },

  draw() {
    const { view } = Free.state;
    const restoreFocus = at("free-actions").contains(document.activeElement) ? saveFocus() : null;
    setText("free-status", Free.status(view));
    update(at("free-actions"), Free.actions(view));
    Stage.draw(at("free-stage"), { view, messages: [], requests: Free.requests, selected: Free.selected, footer: Free.timer }, Free.select);
    at("packets").replaceChildren(...Free.packets());
    // Drawing the table scrolls it, so it is left alone while it does not change.
    const logs = (it) => JSON.stringify(it.nodes.map((node) => [node.entries, node.chosenThrough, node.role === "down"]));
    if (logs(view) !== logs(Free.tabled)) {
      Slots.draw(at("free-slots"), view, Free.tabled, false);
      Free.tabled = view;
    }
    restoreFocus?.();
  },

  status(view) {
    const leader = Free.leader();
    const up = view.nodes.filter((node) => node.role !== "down").length;
    if (up < view.quorums[0].size) {
      return `No quorum: only ${up} of ${view.nodes.length} nodes ${up === 1 ? "is" : "are"} up.`;
    }
    return leader ? `Node ${leader.id} leads in ballot ${leader.leader}.` : "No node leads.";
  },

  /** The buttons keep their places while the cluster runs. */
  actions(view) {
    const action = (text, line) => make("button", { title: line, onclick: () => Free.perform(line) }, text);
    const propose = make("button", { class: "main", onclick: Free.propose }, "Propose a value");
    const node = Free.selectedNode();
    if (!node) {
      return [propose, action("Repair all links", "heal"), make("p", { class: "quiet" }, "Choose a node to crash it or cut its links.")];
    }
    return [
      make("h3", {}, "Node " + node.id),
      propose,
      node.role === "down" ? action("Restart", "restart " + node.id) : action("Crash", "crash " + node.id),
      ...linkActions(view, node).map((it) => action(...it)),
      make("button", { id: "free-deselect", title: "Back to the actions of the cluster (Esc)", onclick: () => Free.select(Free.selected) }, "Close"),
    ];
  },

  /** Draws the election timer of a node. All bars have one scale, so that the shortest ends first, unless a timer exceeds it. */
  timer(node) {
    const left = Free.state.timers.find((it) => it.id === node.id)?.ticksLeft ?? 0;
    const before = Free.scales[node.id];
    const scale = before && left <= before.left && left > 0 ? before.scale : Math.max(60, left);
    Free.scales[node.id] = { left, scale };
    return make("span", { class: "fact timer", "aria-hidden": "true", style: `--left:${left};--scale:${scale}` },
        make("span", {}, "timer"), make("b", {}, left > 0 ? left + (left === 1 ? " tick" : " ticks") : node.role === "candidate" ? "ran out" : "–"));
  },

  /** Draws the messages, which fly from the edge of one card to that of another, and keep to the right. */
  packets() {
    const cards = new Map([...at("free-stage").querySelectorAll(".node")].map((card) => [Number(card.dataset.node), card]));
    return Free.state.view.messages.map((message, index) => {
      const [from, to] = [cards.get(message.from), cards.get(message.to)];
      const [dx, dy] = [to.offsetLeft - from.offsetLeft, to.offsetTop - from.offsetTop];
      const hidden = Math.min(from.offsetWidth / Math.abs(dx), from.offsetHeight / Math.abs(dy)) / 2;
      const side = 7 / Math.hypot(dx, dy);
      const { age, ticks } = Free.state.flights[index];
      const style = `left:${from.offsetLeft + hidden * dx - side * dy}px;top:${from.offsetTop + hidden * dy + side * dx}px;`
          + `--dx:${(1 - 2 * hidden) * dx}px;--dy:${(1 - 2 * hidden) * dy}px;--age:${age};--ticks:${ticks}`;
      const kind = { Heartbeat: "beat", HeartbeatAck: "beat answer" }[message.kind];
      return make("span", { class: "packet " + (kind || ""), style }, ...(kind ? [] : Values.paint(Free.label(message))));
    });
  },

  label(message) {
    return message.kind === "PreVoteRequest" ? "Pre-vote?" : /granted=(\w+)/.exec(message.text)?.[1] || Stage.label(message);
  },
};
